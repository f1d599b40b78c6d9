/** The state machine that the copies of a shard replicate. An entry of the log is a batch of commands. */
import { withField } from '#base/copies.ts';
import { lookUp } from '#base/persistent-map.ts';
import { firstValue, valueAt, withoutValue, withValue } from '#base/sorted-map.ts';
import type { Application, Transition } from '#model/application.ts';
import type { Draft, Env } from '#model/protocol.ts';
import { checkFile, executeOnChunk } from './chunks.ts';
import { handOver, install, refusalFor } from './handover.ts';
import { acquire, release } from './locks.ts';
import { EMPTY_MACHINE, NEW_SESSION, nextVersion, type Batch, type Machine, type ShardEvent } from './machine-state.ts';
import { ruleOn } from './notes.ts';
import { addCheckpoint, recover } from './recovery.ts';
import { storeConfig } from './settings.ts';
import { applyChange } from './tables.ts';
import type { Command, Item, Outcome, Put, Result } from './wire.ts';

const EXPIRED: Outcome = { status: 'expired' };

export function read(machine: Machine, shard: number, key: string, env: Env): Outcome {
  return refusalFor(machine, shard, key, env) ?? { status: 'ok', item: lookUp(machine.items, key) ?? null };
}

function write(machine: Draft<Machine>, command: Put, batch: Batch, env: Env): Outcome {
  const { key, client, number, generation } = command;
  const isHolder = release(machine, command);
  const session = machine.sessions[client] ?? NEW_SESSION;
  if (ruleOn(env, 'apply-once')) {
    if (number < session.oldest) return EXPIRED;
    const receipt = valueAt(session.receipts, number);
    if (receipt !== undefined) return receipt.outcome;
  }
  if (!isHolder && storeConfig(env).locks === 'fenced' && ruleOn(env, 'check-fencing-token'))
    return { status: 'fenced' };
  if (generation !== undefined && generation !== machine.generation) return { status: 'restored' };
  const outcome = storeItem(machine, command, batch, env);
  const oldest = Math.max(session.oldest, command.oldest);
  let receipts = withValue(session.receipts, number, { number, key, outcome });
  for (let first = firstValue(receipts); first !== undefined && first.number < oldest; first = firstValue(receipts))
    receipts = withoutValue(receipts, first.number);
  machine.sessions = withField(machine.sessions, client, { oldest, receipts });
  return outcome;
}

function storeItem(machine: Draft<Machine>, { key, value, lock, chunks }: Put, batch: Batch, env: Env): Result {
  const old = lock === undefined && chunks === undefined ? undefined : lookUp(machine.items, key);
  let item: Item = { value, version: nextVersion(machine, batch), shard: batch.shard, tenure: batch.tenure };
  if (lock !== undefined) item = { ...item, update: { read: lock.read, replaced: old?.version ?? 0 } };
  if (chunks !== undefined) item = { ...item, chunks };
  applyChange(machine, { version: item.version, entries: [[key, item]] }, env);
  if (old?.chunks === undefined) return { status: 'ok', item };
  return { status: 'ok', item, replaced: { holder: old.value, chunks: old.chunks, generation: machine.generation } };
}

function execute(machine: Draft<Machine>, command: Command, batch: Batch, env: Env, events: ShardEvent[]): Outcome {
  const { shard } = batch;
  switch (command.op) {
    case 'get':
      return read(machine, shard, command.key, env);
    case 'put':
      return refusalFor(machine, shard, command.key, env) ?? write(machine, command, batch, env);
    case 'lock':
      return refusalFor(machine, shard, command.key, env) ?? acquire(machine, command, batch, env);
    case 'put-chunk':
    case 'get-chunk':
    case 'release-chunk':
      return refusalFor(machine, shard, command.key, env) ?? executeOnChunk(machine, command, batch, env);
    case 'check-file':
      return refusalFor(machine, shard, command.key, env) ?? checkFile(machine, command);
    case 'hand-over':
      return handOver(machine, shard, command.move);
    case 'install':
      return install(machine, shard, command);
    default:
      return recover(machine, command, batch, env, events);
  }
}

/** Listing the fields is faster than a spread. */
function draftOf(machine: Machine): Draft<Machine> {
  const { items, chunks, sessions, leases, version, history, move, awaited, parcels } = machine;
  const { journal, trimmed, isBackingUp, task, generation } = machine;
  // oxfmt-ignore
  return { items, chunks, sessions, leases, version, history, move, awaited, parcels, journal, trimmed, isBackingUp, task, generation };
}

function applyBatch(before: Machine, batch: Batch, env: Env): Transition<Machine, ShardEvent> {
  const machine = draftOf(before);
  const events: ShardEvent[] = [];
  if (batch.fork !== undefined && !(batch.tenure in before.history))
    addCheckpoint(machine, batch.shard, batch.fork.since, env);
  const result = batch.commands.map((command) => execute(machine, command, batch, env, events));
  if (machine.version !== before.version) machine.history = withField(machine.history, batch.tenure, machine.version);
  return { state: machine, result, events };
}

/**
 * Copies that run in one thread apply the same batch object to the same state object, so they share the result. This
 * saves time and memory, and cannot be observed, because applying a batch is a pure function.
 */
const latest = new Map<number, Applied[]>();
type Applied = { readonly before: Machine; readonly batch: Batch; readonly after: Transition<Machine, ShardEvent> };
/** Followers are usually this close to their leader. */
const SHARED_BATCHES = 8;

function applyShared(before: Machine, batch: Batch, env: Env): Transition<Machine, ShardEvent> {
  const known = latest.get(batch.shard) ?? [];
  const same = known.findLast((one) => one.batch === batch && one.before === before);
  if (same !== undefined) return same.after;
  const after = applyBatch(before, batch, env);
  if (known.push({ before, batch, after }) > SHARED_BATCHES) known.shift();
  latest.set(batch.shard, known);
  return after;
}

/** The result of a batch has one `Outcome` per command. */
export const shardApplication: Application<Machine, ShardEvent> = {
  initial: () => EMPTY_MACHINE,
  apply: (machine, batch, _index, env) => applyShared(machine, batch as Batch, env),
  text: (batch) => (batch as Batch).name,
};
