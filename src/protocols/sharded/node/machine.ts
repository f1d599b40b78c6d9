/** The groups' deterministic state machines, which apply one entry at a time. */
import { getOwn } from '#base/own.ts';
import type { Env, Plain } from '#model/protocol.ts';
import { execute } from '#protocols/shared/client/node/key-value.ts';
import { isTransaction, keysOf } from '#protocols/shared/transactions/node/operations.ts';
import { applyAdmin, controllerMachine } from './controller.ts';
import { CONTROLLER } from './layout.ts';
import { groupMachine, SHARD_COMMANDS } from './shards.ts';
import { commandOf } from './state.ts';
import type { ClientCommand, Event, GroupId, GroupMachine, Machine, Reply, ShardId } from './state.ts';
import { beginTransaction, TRANSACTION_COMMANDS } from './transactions.ts';
import { MachineDraft, type CommandHandlers } from './machine-draft.ts';

export function emptyMachine(env: Env, group: GroupId): Machine {
  return group === CONTROLLER ? controllerMachine(env) : groupMachine(env, group);
}

/** The keys of a command, in order. */
export function keysIn(command: ClientCommand): readonly string[] {
  return isTransaction(command) ? keysOf(command.ops) : [command.key];
}

/** Returns the refusal for a command whose first key is in this shard, or null if it can be served. */
export function refusalOf({ config, group, shards }: GroupMachine, shard: ShardId): Reply | null {
  if (config.owners[shard] !== group) return { status: 'wrongGroup', config: config.num };
  return shards[shard]?.state === 'serving' ? null : { status: 'busy', why: 'pulling' };
}

/** Client commands are executed once, and only if the shard is being served when the entry is applied. */
const STORE: CommandHandlers<'client'> = {
  client(work, asked) {
    const { client, seq, command } = asked;
    const keys = keysIn(command);
    const shard = work.shardOf(keys[0]!);
    const objection = work.on('check-owner-at-apply') ? refusalOf(work.machine, shard) : null;
    if (objection !== null) return work.answer(asked, objection);
    const here = work.shard(shard);
    if (here === null) return work.answer(asked, { status: 'wrongGroup', config: work.machine.config.num });
    const done = here.sessions[client];
    if (done !== undefined && seq <= done.seq && work.on('session-table')) {
      work.emit({ event: 'answered-again', client, seq, shard });
      return seq === done.seq ? work.answer(asked, done.answer) : undefined;
    }
    if (isTransaction(command)) return beginTransaction(work, asked, command.ops);
    if (getOwn(work.machine.locks, command.key) !== undefined)
      return work.answer(asked, { status: 'busy', why: 'locked' });
    const [data, result] = execute(here.data, command);
    work.setShard(shard, { ...here, data });
    work.remember(asked, command.key, { status: 'ok', result });
    work.executed(asked, keys);
  },
};

/** All entry handlers of a data group. */
const RULES = { ...STORE, ...SHARD_COMMANDS, ...TRANSACTION_COMMANDS };

/** Applies an entry. Returns the new state and the events that it caused. */
export function applied(env: Env, machine: Machine, entry: Plain, index: number): readonly [Machine, readonly Event[]] {
  const command = commandOf(entry);
  if (command.kind === 'admin' && machine.kind === 'controller') return applyAdmin(env, machine, command);
  if (command.kind === 'admin' || machine.kind === 'controller') return [machine, []];
  const work = new MachineDraft(env, machine, index);
  RULES[command.kind](work, command as never);
  return [work.machine, work.events];
}
