/**
 * The replicated key-value store and its sequential specification. The nodes and the checker use the same function to
 * execute commands.
 */
import { EMPTY_TABLE, valueAt, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import type { Application } from '#model/application.ts';
import type { Spec } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';

/**
 * How a read is served: through the log, after a heartbeat round, under a lease, after a sync barrier (ZAB), or locally
 * without any check.
 */
export type ReadMode = 'log' | 'read-index' | 'lease' | 'sync' | 'local';

/** The read modes of a leader-based replicated log. */
export const READ_MODES = ['log', 'read-index', 'lease', 'local'] as const satisfies readonly ReadMode[];

/**
 * A type rather than an interface, so that it is assignable to `Plain`. `read` is present only when it overrides the
 * scenario's setting.
 */
export type KeyValueCommand =
  | { readonly op: 'get'; readonly key: string; readonly read?: ReadMode }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'cas'; readonly key: string; readonly old: string; readonly new: string }
  | { readonly op: 'delete'; readonly key: string };

/** The form in which users and the specification see a store. Servers keep theirs in a `KeyTable`. */
export type Store = { readonly [key: string]: string };

/**
 * What a command writes to a key that has the value `was`: a value, null to delete it, or undefined for nothing. The
 * result is the value or null for get, null for put and append, whether it swapped for cas, and whether the key existed
 * for delete.
 */
function evaluate(
  was: string | null,
  command: KeyValueCommand,
): readonly [written: string | null | undefined, result: Plain] {
  switch (command.op) {
    case 'get':
      return [undefined, was];
    case 'put':
      return [command.value, null];
    case 'append':
      return [(was ?? '') + command.value, null];
    case 'cas':
      return was === command.old ? [command.new, true] : [undefined, false];
    case 'delete':
      return was === null ? [undefined, false] : [null, true];
  }
}

export function execute(
  store: KeyTable<string>,
  command: KeyValueCommand,
): readonly [next: KeyTable<string>, result: Plain] {
  const { key } = command;
  const [written, result] = evaluate(valueAt(store, key) ?? null, command);
  if (written === undefined) return [store, result];
  return [written === null ? withoutValue(store, key) : withValue(store, key, written), result];
}

/** Like `execute`, but a write copies the whole store. */
export function executeOnObject(store: Store, command: KeyValueCommand): readonly [next: Store, result: Plain] {
  const { key } = command;
  const [written, result] = evaluate(getOwn(store, key) ?? null, command);
  if (written === undefined) return [store, result];
  if (written !== null) return [{ ...store, [key]: written }, result];
  const { [key]: _, ...others } = store;
  return [others, result];
}

/** Admin commands leave the store unchanged and return null. */
export const spec: Spec = {
  initial: {},
  apply: (state, command) => (isKeyValue(command) ? executeOnObject(state as Store, command) : [state, null]),
  touches: (command) => (isKeyValue(command) ? [command.key] : []),
  reads: (command) => !mutates(command),
  store: 'key-value',
};

/** The default application that Raft, Multi-Paxos and ZAB replicate. */
export const keyValueStore: Application<KeyTable<string>, unknown> = {
  initial: () => EMPTY_TABLE,
  apply(store, command) {
    const [state, result] = isKeyValue(command) ? execute(store, command) : [store, null];
    return { state, result, events: [] };
  },
};

/** The symbol for each command in a log cell. */
const SIGNS: { readonly [op in KeyValueCommand['op']]: string } = {
  get: '?',
  put: ' = ',
  append: '+',
  cas: '⇄',
  delete: '⌫',
};

export const KEY_VALUE_OPS: readonly string[] = Object.keys(SIGNS);

export function isKeyValue(command: Plain): command is KeyValueCommand {
  return KEY_VALUE_OPS.includes(opOf(command));
}

/** Returns the command's read mode, or null if it is not a read. */
export function readMode(command: Plain, config: { readonly [key: string]: Plain }): ReadMode | null {
  if (!isKeyValue(command) || command.op !== 'get') return null;
  return command.read ?? (config['reads'] as ReadMode | undefined) ?? 'log';
}

/** True if executing it twice may differ from executing it once. */
export function mutates(command: Plain): boolean {
  return isKeyValue(command) && command.op !== 'get';
}

/** Formats a command as the user types it, without a protocol's own `options`. This relies on the order of the fields. */
export function keyValueText(command: Plain): string {
  if (!isKeyValue(command)) return JSON.stringify(command);
  const words = Object.values(command);
  return ('options' in command ? words.slice(0, -1) : words).join(' ');
}

/** Formats a command compactly for a log cell, for example `x = 1`. */
export function keyValueLabel(command: KeyValueCommand): string {
  const value = 'value' in command ? command.value : command.op === 'cas' ? command.new : '';
  return `${command.key}${SIGNS[command.op]}${value}`;
}
