/**
 * The key-value store that is replicated, and what clients were promised of it. Nodes apply it, the checker
 * checks by it: one function for both.
 */
import { getOwn } from '#base/own.ts';
import type { Application } from '#model/application.ts';
import type { Spec } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { opOf } from '#protocols/kit/node/command.ts';

/** How a read is made safe, or not: through the log, by a round of heartbeats, by a lease, by a barrier before it (ZAB), or not at all. */
export type ReadMode = 'log' | 'read-index' | 'lease' | 'sync' | 'local';

/** Those of a replicated log with a leader. */
export const READ_MODES = ['log', 'read-index', 'lease', 'local'] as const satisfies readonly ReadMode[];

/** A type, not an interface, so that it is Plain. `read` is said only when it differs from the scenario's setting. */
export type KeyValueCommand =
  | { readonly op: 'get'; readonly key: string; readonly read?: ReadMode }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'cas'; readonly key: string; readonly old: string; readonly new: string }
  | { readonly op: 'delete'; readonly key: string };

export type Store = { readonly [key: string]: string };

/** Executes a command. get: the value or null; put, append: null; cas: whether it swapped; delete: whether it was there. */
export function execute(store: Store, command: KeyValueCommand): readonly [next: Store, result: Plain] {
  const was = getOwn(store, command.key) ?? null;
  switch (command.op) {
    case 'get':
      return [store, was];
    case 'put':
      return [{ ...store, [command.key]: command.value }, null];
    case 'append':
      return [{ ...store, [command.key]: (was ?? '') + command.value }, null];
    case 'cas':
      return was === command.old ? [{ ...store, [command.key]: command.new }, true] : [store, false];
    case 'delete': {
      const { [command.key]: _, ...others } = store;
      return was === null ? [store, false] : [others, true];
    }
  }
}

/** Any other command (of an administrator) leaves the store as it is and answers null. */
export const spec: Spec = {
  initial: {},
  apply: (state, command) => (isKeyValue(command) ? execute(state as Store, command) : [state, null]),
  touches: (command) => (isKeyValue(command) ? [command.key] : []),
  reads: (command) => !mutates(command),
  store: 'key-value',
};

/** What Raft, Multi-Paxos and ZAB replicate unless they are given another application. */
export const keyValueStore: Application<Store, unknown> = {
  initial: () => ({}),
  apply(store, command) {
    const [state, result] = isKeyValue(command) ? execute(store, command) : [store, null];
    return { state, result, events: [] };
  },
};

/** The store's commands, and the sign that stands for each in a cell. */
const SIGNS: { readonly [op in KeyValueCommand['op']]: string } = {
  get: '?',
  put: '←',
  append: '+',
  cas: '⇄',
  delete: '⌫',
};

export const KEY_VALUE_OPS: readonly string[] = Object.keys(SIGNS);

export function isKeyValue(command: Plain): command is KeyValueCommand {
  return KEY_VALUE_OPS.includes(opOf(command));
}

/** How this command wants to be read, or null if it is no read. */
export function readMode(command: Plain, config: { readonly [key: string]: Plain }): ReadMode | null {
  if (!isKeyValue(command) || command.op !== 'get') return null;
  return command.read ?? (config['reads'] as ReadMode | undefined) ?? 'log';
}

/** True if executing it twice may differ from executing it once. */
export function mutates(command: Plain): boolean {
  return isKeyValue(command) && command.op !== 'get';
}

/** A command as it is typed: its fields stand in that order. */
export function keyValueText(command: Plain): string {
  return isKeyValue(command) ? Object.values(command).join(' ') : JSON.stringify(command);
}

/** `x←1`: short enough for a cell. */
export function keyValueLabel(command: KeyValueCommand): string {
  const value = 'value' in command ? command.value : command.op === 'cas' ? command.new : '';
  return `${command.key}${SIGNS[command.op]}${value}`;
}
