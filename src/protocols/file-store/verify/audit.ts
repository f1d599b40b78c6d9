/** The file store's audit: every file reads back as it was last uploaded, and can be uploaded again. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';
import { layoutOf, type Layout } from '#protocols/file-store/node/settings.ts';
import type { FileClientState, FileCommand } from '#protocols/file-store/node/state.ts';
import { leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { correctText, possibleEndings } from '#protocols/shared/kit/verify/final-values.ts';
import { repairLimit } from './calm.ts';
import { valueOf } from './spec.ts';

export function fileStoreAudit(run: AuditedRun): AuditPlan {
  const layout = layoutOf(run.env.config);
  const commands = run.operations.map(({ command }) => command as FileCommand);
  const mayCollide = (one: FileCommand) =>
    layout.hash === 'md5' && one.op === 'upload' && one.content.kind.startsWith('md5');
  const colliding = [...commands, ...queuedCommands(run)].filter(mayCollide).map(({ file }) => file);
  const files = commands.map(({ file }) => file).filter((file) => !colliding.includes(file));
  const writesOf = (file: string) =>
    run.operations.flatMap((operation, index) => {
      const [command, outcome] = [commands[index]!, operation.returned?.outcome];
      if (command.op === 'read' || command.file !== file || outcome === 'fail') return [];
      return [{ operation, replaces: true, value: valueOf(command), isCertain: outcome === 'ok' }];
    });
  return {
    patience: 10_000 + 2 * repairLimit(layout),
    servers: layout.metadataNodes,
    isRouted: true,
    tolerates: (down) =>
      leavesMajority(layout.metadataNodes, down) && layout.chunkServers.every((id) => !down.includes(id)),
    // The stored files may be lost if more servers were damaged than a chunk has parity parts.
    keys: [...new Set([unusedName(run), ...(damagedServers(run, layout).size > layout.code.parity ? [] : files)])],
    read: (file) => `read ${file}`,
    write: (file, value) => `upload ${file} text ${value}`,
    correctResult: (file, result) => correctText(possibleEndings(writesOf(file)), result),
  };
}

/** These take effect during the audit, after it has chosen its files. */
function queuedCommands({ env, world }: AuditedRun): readonly FileCommand[] {
  return env.clients
    .flatMap((id) => (world.nodes[id]!.state as FileClientState | null)?.queue ?? [])
    .map(({ command }) => command as FileCommand);
}

/** The name of a file that the run has not touched, and so cannot have damaged. */
function unusedName({ operations, began }: AuditedRun): string {
  const used = new Set(
    operations.flatMap(({ command, invoked }) => (invoked.seq <= began ? [(command as FileCommand).file] : [])),
  );
  let name = 'audit';
  for (let number = 2; used.has(name); number += 1) name = `audit${number}`;
  return name;
}

function damagedServers({ actions }: AuditedRun, { rackServers, rackOf }: Layout): ReadonlySet<NodeId> {
  return new Set(
    actions.flatMap((one) => {
      if (one.type === 'restart') return one.disk === undefined ? [] : [one.node];
      const verb = one.type === 'request' ? one.command.split(' ')[0] : undefined;
      if (one.type !== 'request' || !['corrupt', 'destroy', 'destroy-rack'].includes(verb!)) return [];
      return verb === 'destroy-rack' ? (rackServers[rackOf[one.node]!] ?? []) : [one.node];
    }),
  );
}
