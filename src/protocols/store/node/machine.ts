/** The state machine that the copies of a shard replicate. An entry of the log is a batch of commands. */
import { withField } from '#base/copies.ts';
import { EMPTY_MAP, lookUp, withEntry, type PersistentMap } from '#base/persistent-map.ts';
import { EMPTY_SORTED, firstValue, valueAt, withoutValue, withValue, type SortedMap } from '#base/sorted-map.ts';
import type { Application, Transition } from '#model/application.ts';
import { ruleOn, type Draft, type Env, type Millis } from '#model/protocol.ts';
import type { History, StoreRule } from './notes.ts';
import type { Command, Item, Outcome, Put } from './wire.ts';

const APPLY_ONCE: StoreRule = 'apply-once';
/** Versions follow the leader's clock, so that a new leader does not reuse those of writes that it has missed. */
const VERSIONS_PER_MS = 100;

export type Batch = {
  readonly shard: number;
  /** Names one period in which one node was the leader. `number` counts its batches. */
  readonly tenure: string;
  readonly number: number;
  /** The leader's clock. */
  readonly now: Millis;
  readonly commands: readonly Command[];
};

export type Receipt = { readonly number: number; readonly key: string; readonly item: Item };

/** The results of the writes that one client may still retry, by request number. It has ended all before `oldest`. */
export type Session = { readonly oldest: number; readonly receipts: SortedMap<Receipt> };

export interface Machine {
  readonly items: PersistentMap<Item>;
  /** By the client's index. */
  readonly sessions: { readonly [client: string]: Session };
  readonly version: number;
  readonly history: History;
}

const EMPTY: Machine = { items: EMPTY_MAP, sessions: {}, version: 0, history: {} };
const NEW_SESSION: Session = { oldest: 0, receipts: EMPTY_SORTED };
const EXPIRED: Outcome = { status: 'expired' };

export function read(machine: Machine, key: string): Outcome {
  return { status: 'ok', item: lookUp(machine.items, key) ?? null };
}

function write(machine: Draft<Machine>, command: Put, batch: Batch, env: Env): Outcome {
  const { key, value, client, number } = command;
  const session = machine.sessions[client] ?? NEW_SESSION;
  if (ruleOn(env, APPLY_ONCE)) {
    if (number < session.oldest) return EXPIRED;
    const receipt = valueAt(session.receipts, number);
    if (receipt !== undefined) return { status: 'ok', item: receipt.item };
  }
  machine.version = Math.max(machine.version + 1, Math.floor(batch.now) * VERSIONS_PER_MS);
  const item: Item = { value, version: machine.version, shard: batch.shard, tenure: batch.tenure };
  machine.items = withEntry(machine.items, key, item);
  const oldest = Math.max(session.oldest, command.oldest);
  let receipts = withValue(session.receipts, number, { number, key, item });
  for (let first = firstValue(receipts); first !== undefined && first.number < oldest; first = firstValue(receipts))
    receipts = withoutValue(receipts, first.number);
  machine.sessions = withField(machine.sessions, String(client), { oldest, receipts });
  return { status: 'ok', item };
}

function execute(machine: Draft<Machine>, command: Command, batch: Batch, env: Env): Outcome {
  switch (command.op) {
    case 'get':
      return read(machine, command.key);
    case 'put':
      return write(machine, command, batch, env);
  }
}

function applyBatch(before: Machine, batch: Batch, env: Env): Transition<Machine, never> {
  const machine: Draft<Machine> = { ...before };
  const result = batch.commands.map((command) => execute(machine, command, batch, env));
  if (machine.version !== before.version) machine.history = withField(machine.history, batch.tenure, machine.version);
  return { state: machine, result, events: [] };
}

/**
 * Copies that run in one thread apply the same batch object to the same state object, so they share the result. This
 * saves time and memory, and cannot be observed, because applying a batch is a pure function.
 */
const latest = new Map<number, readonly Applied[]>();
type Applied = { readonly before: Machine; readonly batch: Batch; readonly after: Transition<Machine, never> };
/** Followers are usually this close to their leader. */
const SHARED_BATCHES = 8;

function applyShared(before: Machine, batch: Batch, env: Env): Transition<Machine, never> {
  const known = latest.get(batch.shard) ?? [];
  const same = known.find((one) => one.batch === batch && one.before === before);
  if (same !== undefined) return same.after;
  const after = applyBatch(before, batch, env);
  latest.set(batch.shard, [{ before, batch, after }, ...known.slice(0, SHARED_BATCHES - 1)]);
  return after;
}

/** The result of a batch has one `Outcome` per command. */
export const shardApplication: Application<Machine, never> = {
  initial: () => EMPTY,
  apply: (machine, batch, _index, env) => applyShared(machine, batch as Batch, env),
  text: (batch) => `batch ${(batch as Batch).tenure}#${(batch as Batch).number}`,
};
