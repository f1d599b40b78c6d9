/** English violation messages that the replicated logs share. */
import type { Plain } from '#model/protocol.ts';
import type { WrongValue } from '#protocols/shared/client/verify/reference-store.ts';

const quoted = (value: Plain): string =>
  value === null ? 'no value' : typeof value === 'string' ? `“${value}”` : JSON.stringify(value);

export const wrongValue = ({ node, op, key, value, expected }: WrongValue): string =>
  op === null
    ? `${node} has ${quoted(value)} for ${key}, but the commands that it has applied result in ${quoted(expected)}.`
    : `${node} returns ${quoted(value)} for ${key} to read ${op}, but the committed commands result in ${quoted(expected)}.`;

export const changedTooLate = (node: string, client: string, seq: number, value: string): string =>
  `${node} applies “${value}” for ${client}’s command ${seq}, although ${client} has already received the outcome of that command.`;
