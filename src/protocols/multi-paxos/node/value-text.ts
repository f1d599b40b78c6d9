/**
 * Formats values as text, for example `put x 1`, `no-op`, `register c1` or `members n1,n2,n3`, with a key that
 * identifies each value.
 */
import { cachedPerObject } from '#base/maps.ts';
import { commandText } from '#protocols/shared/client/node/members.ts';
import type { NamedValue } from './notes.ts';
import type { Value } from './state.ts';

export const NO_OP: Value = { kind: 'no-op' };

/**
 * The key includes the sequence number, so two identical commands from a client differ, but copies of one command do
 * not.
 */
export const namedValue = cachedPerObject((value: Value): NamedValue => {
  const origin = value.kind === 'command' ? value.origin : undefined;
  const text = origin?.text ?? printed(value);
  const numbered = 'seq' in value && value.client !== null;
  return { value: text, key: numbered ? `${origin?.ballot ?? value.client}.${value.seq} ${text}` : text };
});

/** The sequence number in the key of a client's value. */
export function seqOfKey(key: string): number {
  return Number(/\.(\d+) /.exec(key)![1]);
}

function printed(value: Value): string {
  switch (value.kind) {
    case 'no-op':
      return 'no-op';
    case 'command':
      return commandText(value.command);
    case 'register':
      return `register ${value.client}`;
    case 'config':
      return `members ${value.members.join()}`;
  }
}

export function valueText(value: Value): string {
  return namedValue(value).value;
}

export function valueKey(value: Value): string {
  return namedValue(value).key;
}

export function sameValue(a: Value, b: Value): boolean {
  return a === b || valueKey(a) === valueKey(b);
}
