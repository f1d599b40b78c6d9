/** Requests as people type them: `broadcast 5`, `cas 1 2 3`, `final read`, or a whole body as JSON. */
import { getOwn } from '#base/own.ts';
import type { CommandLanguage } from '#model/exhibit.ts';
import type { Plain } from '#model/protocol.ts';
import { isRecord, parseJson, printJson } from '#protocols/attached/node/json.ts';
import type { Request } from '#protocols/attached/node/requests.ts';
import { attachedComplaint } from '#protocols/attached/words/words.ts';

const FIELDS: { readonly [type: string]: readonly string[] } = {
  echo: ['echo'],
  generate: [],
  broadcast: ['message'],
  read: ['key'],
  write: ['key', 'value'],
  cas: ['key', 'from', 'to'],
};

export function parseRequest(text: string): Request {
  const [first = '', ...words] = text.trim().split(/\s+/);
  if (first === 'final') return { ...parseRequest(words.join(' ')), final: true };
  const body = valueOf(text);
  if (isRecord(body)) return { body };
  const fields = getOwn(FIELDS, first);
  if (fields === undefined || words.length > fields.length) throw attachedComplaint(({ usage }) => usage);
  return { body: { type: first, ...Object.fromEntries(words.map((word, at) => [fields[at]!, valueOf(word)])) } };
}

function valueOf(word: string): Plain {
  try {
    return parseJson(word);
  } catch {
    return word;
  }
}

export const attachedCommands: CommandLanguage = {
  parse: parseRequest,
  print(command) {
    const { body, final } = command as Request;
    const words = Object.values(body).map((value) => (typeof value === 'string' ? value : printJson(value)));
    return [...(final === true ? ['final'] : []), ...words].join(' ');
  },
  examples: ['broadcast 1', 'read'],
};
