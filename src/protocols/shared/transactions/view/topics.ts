/** Chooses the transactions that the stage, the chart and the conclusion show, for both commit protocols. */
import type { Span } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';
import type { Narrated, Topics } from '#model/view.ts';
import type { NodeRecord, World } from '#model/world.ts';
import type { ClientDurable } from '#protocols/shared/client/node/client.ts';
import { blockersOf, lockHolders, NO_LOCKS, type LockTable } from '#protocols/shared/transactions/node/locks.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { operationOf } from '#protocols/shared/transactions/node/placement.ts';

/** How many charts share the main picture. */
const MAX_TOPICS = 3;

type Phase = Pick<Span, 'kind' | 'from'>;

/** How far a transaction has come. Lists of these are in the order in which the transactions began. */
export interface Progress {
  readonly tid: TransactionId;
  readonly began: Millis;
  /** When a server last entered a new phase. */
  readonly changed: Millis;
  /** When the first server voted yes, and when the first one had an outcome. They are Infinity until then. */
  readonly voted: Millis;
  readonly decided: Millis;
  readonly isSplit: boolean;
}

export function progressOf(tid: TransactionId, began: Millis, lanes: readonly (readonly Phase[])[]): Progress {
  // A server that restarts returns to its phase, which is no progress.
  const phases = lanes.flatMap((lane) =>
    lane.filter((phase) => phase.kind !== 'down' && phase === lane.find(({ kind }) => kind === phase.kind)),
  );
  const first = (wanted: Phase['kind']): Millis =>
    Math.min(...phases.filter(({ kind }) => kind === wanted).map(({ from }) => from));
  const outcomes = [first('committed'), first('aborted')];
  return {
    tid,
    began,
    changed: Math.max(began, ...phases.map(({ from }) => from)),
    voted: first('inDoubt'),
    decided: Math.min(...outcomes),
    isSplit: outcomes.every(Number.isFinite),
  };
}

/** The transaction in which a server last changed phase. It is shown unless the narration is about another. */
export function lastChanged(all: readonly Progress[]): Progress | undefined {
  return all.toSorted((a, b) => a.changed - b.changed).at(-1);
}

/** An earlier transaction that was in doubt before the last one began, and has moved on only since that one ended. */
export function findStraggler(all: readonly Progress[]): TransactionId | undefined {
  const last = all.at(-1);
  return lastChanged(all.filter(({ voted, changed }) => voted < last!.began && changed > last!.decided))?.tid;
}

export const locksAt = ({ state }: NodeRecord): LockTable =>
  (state as { readonly locks?: LockTable } | null)?.locks ?? NO_LOCKS;

/** How many requests a client has begun. It is 0 for a server. */
export const requestsBy = ({ durable }: NodeRecord): number =>
  (durable as Partial<ClientDurable> | null)?.operations ?? 0;

/** The transactions that the narration speaks of. `stuck` are those that hold up a server. */
function findNarrated(
  narrated: Narrated,
  { nodes }: World,
  all: readonly Progress[],
  stuck: Topics,
): readonly unknown[] {
  const last = all.at(-1)!;
  if (narrated === 'live') return [stuck[0], last.tid];
  if (narrated === 'conclusion') {
    const concurrent = all.findLast((one) => one !== last && one.decided > last.began && one.changed > last.began);
    return [stuck[0], all.findLast(({ isSplit }) => isSplit)?.tid, findStraggler(all), last.tid, concurrent?.tid];
  }
  return narrated.flatMap(({ node, params }) => {
    const client = (params['client'] as string | undefined) ?? node;
    const op = params['op'] ?? (nodes[client] && `${client}.${requestsBy(nodes[client])}`);
    return [params['tid'] ?? all.findLast((one) => operationOf(one) === op)?.tid, params['blockers']].flat();
  });
}

/**
 * The transaction that the narration is about comes first. It is followed by the one whose lock it awaits, those that
 * hold up a server, the others in the narration, other attempts at the same request, and any that hold or await a lock.
 */
export function chooseTopics(narrated: Narrated, world: World, all: readonly Progress[], stuck: Topics): Topics {
  const latest = lastChanged(all);
  if (latest === undefined) return [];
  const tids = all.map(({ tid }) => tid);
  const isKnown = (tid: unknown): tid is TransactionId => tids.includes(tid as TransactionId);
  const told = findNarrated(narrated, world, all, stuck).filter(isKnown);
  const main = told[0] ?? (latest.decided < Infinity ? stuck[0] : undefined) ?? latest.tid;
  const tables = Object.values(world.nodes).map(locksAt);
  const [holder] = tables.flatMap((table) => blockersOf(table, main));
  const attempts = tids.filter((tid) => operationOf({ tid }) === operationOf({ tid: main }));
  // In live Play, locks come and go too quickly to follow.
  const locking = narrated === 'live' ? [] : tables.flatMap(lockHolders);
  const topics = [main, holder, ...stuck, ...told, ...attempts, ...locking];
  return [...new Set(topics.filter(isKnown))].slice(0, MAX_TOPICS);
}
