/** The quorums that the settings require. The checker works them out itself instead of asking the servers. */
import type { Env, NodeId } from '#model/protocol.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';
import type { Phase, Roles } from '#protocols/paxos/node/roles.ts';
import { ruleOn } from '#protocols/paxos/node/rules.ts';
import { numberSetting } from '#protocols/paxos/node/settings.ts';

type Quorums = Pick<Roles, 'acceptors' | 'phase1' | 'phase2'>;

/** Without the rule `quorums-intersect`, the smaller quorums count, so that a run can show two chosen values. */
export function requiredQuorums(env: Env): Quorums {
  const named = splitList(env.config['acceptors']);
  const acceptors = named.length > 0 ? named : env.servers;
  const count = acceptors.length;
  const overlap = ruleOn(env, 'quorums-intersect');
  if (env.config['quorums'] === 'grid') {
    const width = numberSetting(env, 'gridColumns');
    const rows = acceptors.flatMap((_, at) => (at % width === 0 ? [acceptors.slice(at, at + width)] : []));
    const columns = rows[0]!.map((_, column) => acceptors.filter((_, at) => at % width === column));
    return { acceptors, phase1: rows, phase2: overlap ? columns : rows };
  }
  const majority = Math.max(1, Math.floor(count / 2) + Number(overlap));
  const sizeOf = (key: 'phase1' | 'phase2'): number =>
    env.config['quorums'] === 'custom' ? Math.min(count, numberSetting(env, key)) : majority;
  const phase2 = sizeOf('phase2');
  return { acceptors, phase1: Math.max(sizeOf('phase1'), overlap ? count + 1 - phase2 : 0), phase2 };
}

export function isTrueQuorum(
  { acceptors, phase1, phase2 }: Quorums,
  phase: Phase,
  has: (id: NodeId) => boolean,
): boolean {
  const need = phase === 1 ? phase1 : phase2;
  return typeof need === 'number' ? acceptors.filter(has).length >= need : need.some((group) => group.every(has));
}
