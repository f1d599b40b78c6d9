/** Which servers stay down during an audit, and which ones it asks. */
import type { Rng } from '#base/rng.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';

/** The retired servers and, in an outage, as many others as the subject tolerates. Those that are down come first. */
export function chooseDown(
  { retired = [], tolerates }: AuditPlan,
  hasOutage: boolean,
  { env, world }: AuditedRun,
  rng: Rng,
): readonly NodeId[] {
  if (!hasOutage || tolerates === undefined) return retired;
  const rank = (id: NodeId) => rng.below(100) + (world.nodes[id]!.status === 'down' ? 0 : 100);
  const ranked = env.servers.map((id) => [id, rank(id)] as const).sort(([, a], [, b]) => a - b);
  return ranked.reduce(
    (down, [id]) => (down.includes(id) || !tolerates([...down, id]) ? down : [...down, id]),
    retired,
  );
}

export function serversToAsk(
  { servers, primaries = servers }: AuditPlan,
  down: readonly NodeId[],
  all: boolean,
): readonly NodeId[] {
  const listed = all ? servers : primaries;
  const running = listed.filter((id) => !down.includes(id));
  // If the cluster names only servers that should be off, the requests to them make the audit fail.
  return running.length > 0 ? running : listed;
}
