/**
 * The history of a key's updates, and what a copy should contain according to it. This is a specification that does not
 * use the servers' merge code.
 */
import { addTo } from '#base/maps.ts';
import type { Env, Millis, NodeId, OpId } from '#model/protocol.ts';
import { cellsOf } from '#protocols/shared/conflicts/node/items.ts';
import { amountOf, commandText, TYPE_OF, type Write } from '#protocols/multi-primary/node/commands.ts';
import { hasElement, valueOf, valueText, winnerOf, type Copy } from '#protocols/multi-primary/node/copy.ts';
import { hasHybridClock } from '#protocols/multi-primary/node/settings.ts';
import { includes, maximum, type Vector } from '#protocols/multi-primary/node/vector.ts';

/** The updates of a key form a linked list, newest first. */
export interface Update {
  readonly op: OpId;
  readonly write: Write;
  readonly server: NodeId;
  /** The name under which the server counted it. */
  readonly actor: string;
  readonly timestamp: Millis;
  /** The version vector of the server's copy after this update. */
  readonly vector: Vector;
  readonly isAcknowledged: boolean;
  readonly previous: Update | null;
  /** This update and all earlier ones together: their numbers, the sum of their amounts, and whether all are a counter's. */
  readonly soFar: { readonly vector: Vector; readonly total: number; readonly isCounter: boolean };
}

/** Links an update to the key's previous one. */
export function appendUpdate(previous: Update | null, update: Omit<Update, 'previous' | 'soFar'>): Update {
  const { vector = {}, total = 0, isCounter = true } = previous?.soFar ?? {};
  const soFar = {
    vector: maximum(vector, update.vector),
    total: total + amountOf(update.write),
    isCounter: isCounter && TYPE_OF[update.write.op] === 'counter',
  };
  return { ...update, previous, soFar };
}

/** Returns the newest update that passes the test. */
export function findUpdate(newest: Update | null | undefined, test: (update: Update) => boolean): Update | undefined {
  for (let update = newest ?? null; update !== null; update = update.previous) if (test(update)) return update;
  return undefined;
}

/** Sums the updates that a vector counts. It stops where the vector counts all older ones. */
export function totalSeen(newest: Update | undefined, vector: Vector): number {
  let total = 0;
  for (let update = newest ?? null; update !== null; update = update.previous) {
    if (includes(vector, update.soFar.vector)) return total + update.soFar.total;
    if (hasSeen(vector, update)) total += amountOf(update.write);
  }
  return total;
}

export function hasSeen(vector: Vector, { actor, vector: own }: Update): boolean {
  return (vector[actor] ?? 0) >= own[actor]!;
}

/** Lists the updates that a vector counts, or all of them, newest first. */
export function listUpdates(newest: Update | undefined, vector?: Vector): readonly Update[] {
  const found: Update[] = [];
  for (let update = newest ?? null; update !== null; update = update.previous)
    if (vector === undefined || hasSeen(vector, update)) found.push(update);
  return found;
}

/** Like `listUpdates`, but stops where the updates so far have seen all older ones, which a register no longer needs. */
function listRecent(newest: Update | undefined, vector: Vector): readonly Update[] {
  const found: Update[] = [];
  let covered: Vector = {};
  for (let update = newest ?? null; update !== null && !includes(covered, vector); update = update.previous) {
    if (!hasSeen(vector, update)) continue;
    found.push(update);
    covered = maximum(covered, update.vector);
  }
  return found;
}

function totalOf(updates: readonly Update[]): number {
  return updates.reduce((total, { write }) => total + amountOf(write), 0);
}

/** Why a loss is allowed. These are also the kinds of exemption. */
export type Excuse = 'last-writer-wins' | 'wall-clock-timestamps' | 'type-conflict';

/** An update that a server has received, but that its copy does not reflect. */
export type Loss = {
  readonly node: NodeId;
  readonly key: string;
  readonly op: OpId;
  readonly command: string;
  /** The value of the copy. */
  readonly kept: string | null;
  /** For a counter, the sum of its updates. The other fields then describe the newest one. */
  readonly total: number | null;
  /** Under last-writer-wins, the timestamps of the lost write and of the one that was kept. */
  readonly timestamps: readonly [lost: Millis, kept: Millis] | null;
  readonly excuse: Excuse | null;
};

/** What an event did to its server's store. */
export interface Change {
  readonly keys: readonly string[];
  readonly accepted: Update | null;
  readonly losses: readonly Loss[];
}

export function findLosses(cluster: Pick<Env, 'config'>, node: NodeId, copy: Copy, newest?: Update): readonly Loss[] {
  if (copy.type === 'counter' && newest?.soFar.isCounter && totalSeen(newest, copy.vector) === valueOf(copy)) return [];
  const received = (copy.type === 'register' ? listRecent : listUpdates)(newest, copy.vector);
  const own = received.filter(({ write }) => TYPE_OF[write.op] === copy.type);
  const loss = ({ op, write }: Update, details: Partial<Loss> = {}): Loss => ({
    node,
    key: write.key,
    op,
    command: commandText(write),
    kept: valueText(copy),
    total: null,
    timestamps: null,
    excuse: null,
    ...details,
  });
  const otherTypes = received
    .filter(({ write }) => TYPE_OF[write.op] !== copy.type)
    .map((update) => loss(update, { excuse: 'type-conflict' }));
  if (copy.type === 'counter') {
    const total = totalOf(own);
    return total === valueOf(copy) || own.length === 0 ? otherTypes : [loss(own[0]!, { total }), ...otherTypes];
  }
  const current = withoutReplaced(own);
  const winner = winnerOf(copy);
  const missing = current.filter((update) => !isReflected(copy, update.write, current));
  const losses = missing.map((update) => {
    if (winner === undefined || winner.at < update.timestamp) return loss(update);
    const seenWinner = findUpdate(newest, (one) => hasSeen(update.vector, one) && winner.id.startsWith(`${one.op}@`));
    const excuse =
      seenWinner === undefined ? 'last-writer-wins' : hasHybridClock(cluster) ? null : 'wall-clock-timestamps';
    return loss(update, { excuse, timestamps: [update.timestamp, winner.at] });
  });
  return [...losses, ...otherTypes];
}

const elementOf = (write: Write): string | null => (write.op === 'add' || write.op === 'remove' ? write.value : null);

/** An update replaces the earlier ones that its server had received for the same register or the same element of a set. */
function withoutReplaced(updates: readonly Update[]): readonly Update[] {
  const current = new Map<string | null, Update[]>();
  return updates.filter((update) => {
    const element = elementOf(update.write);
    if (current.get(element)?.some(({ vector }) => includes(vector, update.vector))) return false;
    addTo(current, element, update);
    return true;
  });
}

/** In a set, an add takes precedence over a concurrent remove, which could only remove the adds that it had seen. */
function isReflected(copy: Copy, write: Write, current: readonly Update[]): boolean {
  if (copy.type === 'register') {
    const values = cellsOf(copy.item).map(({ value }) => value);
    return write.op === 'put' ? values.includes(write.value) : values.length === 0 || values.includes(null);
  }
  const element = elementOf(write)!;
  const isPresent = copy.type === 'set' && hasElement(copy, element);
  if (write.op === 'add') return isPresent;
  return !isPresent || current.some(({ write: other }) => other.op === 'add' && other.value === element);
}
