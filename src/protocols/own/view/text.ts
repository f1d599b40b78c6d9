/** Formats the values in a user's states and messages. */
import type { Plain } from '#model/protocol.ts';
import { isFields } from '#protocols/own/node/state.ts';
import { isKeyValue, keyValueText } from '#protocols/shared/client/node/key-value.ts';

export type Request = { readonly client: string; readonly seq: number; readonly command: Plain };

export function isRequest(value: unknown): value is Request {
  return (
    isFields(value) && typeof value['client'] === 'string' && typeof value['seq'] === 'number' && 'command' in value
  );
}

export function commandText(command: Plain): string {
  return typeof command === 'string' ? command : keyValueText(command);
}

function shorten(_key: string, part: unknown): unknown {
  return isRequest(part) && Object.keys(part).length === 3
    ? `${commandText(part.command)} (${part.client}.${part.seq})`
    : part;
}

/** Formats a value as JSON, except that a client's request is shortened to the form `put x 1 (c1.2)`. */
export function textOf(value: Plain | undefined): string {
  const short = shorten('', value);
  return typeof short === 'string' ? short : JSON.stringify(value ?? null, shorten);
}

/** Like `textOf`, but without quotes and with spaces, so that a table can wrap it. */
export function readableText(value: Plain | undefined): string {
  const short = shorten('', value) as Plain;
  if (Array.isArray(short)) return `[${short.map(readableText).join(', ')}]`;
  if (isFields(short))
    return `{${Object.entries(short)
      .map(([key, part]) => `${key}: ${readableText(part)}`)
      .join(', ')}}`;
  return short === '' ? '""' : String(short ?? null);
}

export function truncate(text: string, chars: number): string {
  return text.length > chars ? `${text.slice(0, chars - 1)}…` : text;
}

/** The commands of the clients' requests in a value, at any depth. A request that occurs again is left out. */
export function commandsIn(value: Plain | undefined, seen = new Set<string>()): readonly Plain[] {
  if (typeof value !== 'object' || value === null) return [];
  if (isRequest(value)) {
    const id = `${value.client}.${value.seq}`;
    return seen.has(id) ? [] : (seen.add(id), [value.command]);
  }
  return isKeyValue(value) && typeof value.key === 'string'
    ? [value]
    : Object.values(value).flatMap((part) => commandsIn(part, seen));
}
