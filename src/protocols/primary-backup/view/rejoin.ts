/** How an operator makes a former primary, or a replica that has gone astray, follow the current primary. */
import { cutToColumns } from '#base/display-width.ts';
import type { ActionOffer } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';
import type { World } from '#model/world.ts';
import { commonIndex, entriesBetween, lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { Durable, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import { hasCommand } from '#protocols/primary-backup/text/operator.ts';
import { keyValueText } from '#protocols/shared/client/node/key-value.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';

const NAMED_WRITES = 2;
/** The label must fit on a phone. */
const WRITE_COLUMNS = 10;

export function rejoinOffers(server: ServerState, world: World<State, unknown, Durable>): readonly ActionOffer[] {
  const { role, env, policy, log, epoch, blocked, leaving } = server;
  const others = (ids: readonly NodeId[]) =>
    ids.filter((id) => id !== env.self).flatMap((id) => memoryOf(world.nodes[id]) ?? []);
  const [primary] = others(contactsOf(world, env.self, policy.members))
    .filter((one) => one.role === 'primary')
    .toSorted((a, b) => b.epoch - a.epoch);
  if (primary === undefined || leaving !== null) return [];
  const source = primary.env.self;
  const errant = errantWrites(server);
  const isAstray =
    blocked !== null || errant.length > 0 || (policy.failover === 'operator' && server.primary !== source);
  if (role === 'primary' ? epoch > primary.epoch : !isAstray) return [];
  const common = commonIndex(primary.log, log.history, lastIndex(log));
  const extra = entriesBetween(log, Math.max(common, log.base.index), lastIndex(log));
  const writes = [...errant, ...extra.flatMap(({ command }) => (command === null ? [] : keyValueText(command)))];
  const hasMore = writes.length > NAMED_WRITES || (writes.length > 0 && common < log.base.index);
  const about = [
    ...writes.slice(0, NAMED_WRITES).map((one) => cutToColumns(commandLabel(one), WRITE_COLUMNS)),
    ...(hasMore ? ['…'] : []),
  ].join(', ');
  return [{ kind: 'follow', about, operation: `${repairFor(server, primary, common)} ${source}` }];
}

/** The writes that a MySQL or MariaDB replica holds outside its log, as commands. */
export function errantWrites({ errant }: ServerState): readonly string[] {
  return Object.entries(errant?.rows ?? {}).map(([key, value]) =>
    value === null ? `delete ${key}` : `put ${key} ${value}`,
  );
}

/**
 * MongoDB rolls back and Redis resynchronises by itself. PostgreSQL needs pg_rewind, for which both logs must reach back to
 * `common`, the last entry that they share. MySQL and MariaDB lose their extra writes only to a new copy.
 */
function repairFor({ env, policy, log, errant, blocked }: ServerState, primary: ServerState, common: number): string {
  if (errant !== null || blocked === 'rewind-failed') return 'rebuild';
  if (common < primary.log.base.index && !policy.copiesAutomatically) return 'rebuild';
  if (policy.rejoin === 'rollback' || policy.rejoin === 'full-copy') return 'follow';
  if (hasCommand(env.config, 'rewind')) return common < log.base.index ? 'rebuild' : 'rewind';
  return common < lastIndex(log) || blocked !== null ? 'rebuild' : 'follow';
}
