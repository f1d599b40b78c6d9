/** The state machine that the copies of a shard replicate. An entry of the log is a batch of commands. */
import { withField } from '#base/copies.ts';
import { lookUp, withEntry } from '#base/persistent-map.ts';
import { firstValue, valueAt, withoutValue, withValue } from '#base/sorted-map.ts';
import type { Application, Transition } from '#model/application.ts';
import { ruleOn, type Draft, type Env } from '#model/protocol.ts';
import { backUp, handOver, install, refusalFor, restore } from './handover.ts';
import { acquire, release } from './locks.ts';
import { EMPTY_MACHINE, NEW_SESSION, nextVersion, type Batch, type Machine, type Restored } from './machine-state.ts';
import type { StoreRule } from './notes.ts';
import { storeConfig } from './settings.ts';
import type { Command, Item, Outcome, Put } from './wire.ts';

const APPLY_ONCE: StoreRule = 'apply-once';
const EXPIRED: Outcome = { status: 'expired' };

export function read(machine: Machine, shard: number, key: string, env: Env): Outcome {
  return refusalFor(machine, shard, key, env) ?? { status: 'ok', item: lookUp(machine.items, key) ?? null };
}

function write(machine: Draft<Machine>, command: Put, batch: Batch, env: Env): Outcome {
  const { key, value, client, number, lock } = command;
  const isHolder = release(machine, command);
  const session = machine.sessions[client] ?? NEW_SESSION;
  if (ruleOn(env, APPLY_ONCE)) {
    if (number < session.oldest) return EXPIRED;
    const receipt = valueAt(session.receipts, number);
    if (receipt !== undefined) return { status: 'ok', item: receipt.item };
  }
  if (!isHolder && storeConfig(env).locks === 'fenced') return { status: 'fenced' };
  let item: Item = { value, version: nextVersion(machine, batch), shard: batch.shard, tenure: batch.tenure };
  if (lock !== undefined)
    item = { ...item, update: { read: lock.read, replaced: lookUp(machine.items, key)?.version ?? 0 } };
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
      return read(machine, batch.shard, command.key, env);
    case 'put':
      return refusalFor(machine, batch.shard, command.key, env) ?? write(machine, command, batch, env);
    case 'lock':
      return refusalFor(machine, batch.shard, command.key, env) ?? acquire(machine, command, batch, env);
    case 'hand-over':
      return handOver(machine, batch.shard, command.move);
    case 'backup':
      return backUp(machine);
    case 'restore':
      return restore(machine, command);
    case 'install':
      return install(machine, batch.shard, command);
  }
}

function applyBatch(before: Machine, batch: Batch, env: Env): Transition<Machine, Restored> {
  const { items, sessions, leases, version, history, move, awaited, parcels, restored } = before;
  const machine: Draft<Machine> = { items, sessions, leases, version, history, move, awaited, parcels, restored };
  const result = batch.commands.map((command) => execute(machine, command, batch, env));
  if (machine.version !== before.version) machine.history = withField(machine.history, batch.tenure, machine.version);
  return { state: machine, result, events: machine.restored === restored ? [] : [machine.restored!] };
}

/**
 * Copies that run in one thread apply the same batch object to the same state object, so they share the result. This
 * saves time and memory, and cannot be observed, because applying a batch is a pure function.
 */
const latest = new Map<number, readonly Applied[]>();
type Applied = { readonly before: Machine; readonly batch: Batch; readonly after: Transition<Machine, Restored> };
/** Followers are usually this close to their leader. */
const SHARED_BATCHES = 8;

function applyShared(before: Machine, batch: Batch, env: Env): Transition<Machine, Restored> {
  const known = latest.get(batch.shard) ?? [];
  const same = known.find((one) => one.batch === batch && one.before === before);
  if (same !== undefined) return same.after;
  const after = applyBatch(before, batch, env);
  latest.set(batch.shard, [{ before, batch, after }, ...known.slice(0, SHARED_BATCHES - 1)]);
  return after;
}

/** The result of a batch has one `Outcome` per command. */
export const shardApplication: Application<Machine, Restored> = {
  initial: () => EMPTY_MACHINE,
  apply: (machine, batch, _index, env) => applyShared(machine, batch as Batch, env),
  text: (batch) => (batch as Batch).name,
};
