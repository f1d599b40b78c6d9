/**
 * A bank on top of any replicated log, to test an application other than the key-value store. It uses the smallest
 * possible server around a group. Every server proposes a command on a timer, even if it is not the leader, and reports
 * everything that it applies.
 */
import type { Application } from '#model/application.ts';
import type { Effect, Env, Plain, Protocol, Step } from '#model/protocol.ts';
import { Turn } from '#model/turn.ts';
import type { Group, Ready } from '#protocols/shared/kit/node/group.ts';

/** `frozen` is absent unless an account is frozen, to test top-level fields that come and go. */
export type Bank = {
  readonly balances: { readonly [account: string]: number };
  readonly commands: number;
  readonly frozen?: string;
};
export type BankEvent = { readonly emptied: string; readonly index: number };
/** `get` and `remove` are also key-value and administrative commands. The log must not treat them as such. */
export type BankCommand =
  | { readonly op: 'pay'; readonly from: string; readonly to: string; readonly amount: number }
  | { readonly op: 'get' | 'freeze' | 'remove'; readonly account: string };

const ACCOUNTS = ['a', 'b', 'c'];

export const bank: Application<Bank, BankEvent> = {
  initial: ({ config }) => ({
    balances: Object.fromEntries(ACCOUNTS.map((account) => [account, config['window'] as number])),
    commands: 0,
  }),
  apply(before, plain, index) {
    const command = plain as BankCommand;
    const state = { ...before, commands: before.commands + 1 };
    const { frozen, ...open } = state;
    if (command.op !== 'pay') {
      const next = { get: state, freeze: { ...state, frozen: command.account }, remove: open }[command.op];
      return { state: next, result: state.balances[command.account] ?? null, events: [] };
    }
    const { from, to, amount } = command;
    const left = state.balances[from]! - amount;
    if (left < 0 || frozen === from) return { state, result: false, events: [] };
    const balances = { ...state.balances, [from]: left, [to]: state.balances[to]! + amount };
    return { state: { ...state, balances }, result: true, events: left === 0 ? [{ emptied: from, index }] : [] };
  },
  text: (command) => `bank ${Object.values(command as BankCommand).join(' ')}`,
};

/** Commands repeat in a fixed cycle. */
function commandAt(n: number): BankCommand {
  const [from, to] = [ACCOUNTS[n % 3]!, ACCOUNTS[(n + 1 + (Math.floor(n / 7) % 2)) % 3]!];
  const op = (['get', 'freeze', 'remove'] as const)[n % 11];
  return op === undefined ? { op: 'pay', from, to, amount: 1 + (Math.floor(n / 5) % 2) } : { op, account: from };
}

export type BankState<G> = { readonly kind: 'server'; readonly env: Env; readonly log: G; readonly proposed: number };
export type BankMessage<M> = { readonly type: 'Log'; readonly message: M };
export type BankDisk<D> = { readonly kind: 'server'; readonly log: D };

export function bankOn<G, M, D>(
  group: Group<G, M, D, Bank, BankEvent>,
): Protocol<BankState<G>, BankMessage<M>, BankDisk<D>> {
  type Result = Step<BankState<G>, BankMessage<M>, BankDisk<D>>;
  const wrapped = (effect: Effect<M, D>): Result[1][number] => {
    if (effect.type === 'send') return { ...effect, message: { type: 'Log', message: effect.message } };
    return 'durable' in effect ? { ...effect, durable: { kind: 'server', log: effect.durable } } : effect;
  };
  const after = (state: Omit<BankState<G>, 'log'>, ready: Ready<G, M, D, BankEvent>, waits: boolean): Result => {
    const turn = new Turn<BankState<G>, never, never>({ ...state, log: ready.group }, 0);
    for (const one of ready.applied) turn.fact({ type: 'claims', claim: 'bank', with: { ...one } });
    if (waits) turn.setTimer('propose', 5, 40);
    const [next, effects] = turn.end();
    return [next, [...ready.effects.map(wrapped), ...effects]];
  };
  const { connections } = group;
  return {
    name: 'bank',
    // The opening balance deliberately shares its name with a setting that Raft and Multi-Paxos have but do not expose.
    settings: [...group.settings, { key: 'window', kind: 'number', value: 2, min: 1, max: 9, unit: '' }],
    boot: (env, disk, clock) =>
      after({ kind: 'server', env, proposed: 0 }, group.boot(env, disk?.log ?? null, clock), true),
    step(state, input) {
      const { log, proposed } = state;
      if (input.type !== 'timer' || input.timer !== 'propose') {
        const own = input.type === 'message' ? { ...input, message: input.message.message } : input;
        return after(state, group.step(log, own), false);
      }
      const ready = group.step(log, { type: 'propose', clock: input.clock, command: commandAt(proposed) });
      return after({ ...state, proposed: proposed + 1 }, ready, true);
    },
    leads: ({ log }) => (group.status(log).role === 'leader' ? group.status(log).epoch : null),
    format: (disk: Plain) => disk as unknown as BankDisk<D>,
    ...(connections && {
      connections: {
        ...connections,
        channel: ({ message }, { log }) => connections.channel(message, log),
        peers: ({ log }) => connections.peers(log),
      },
    }),
  };
}
