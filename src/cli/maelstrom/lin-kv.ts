/**
 * Maelstrom's linearizable key-value store (lin-kv) in the words of a plugin: `read`, `write` and `cas` become commands
 * of its language, and what came of them the answer. Keys and values are JSON of any kind; the store keeps their text.
 */
import type { Outcome, Plain } from '#model/protocol.ts';
import { cli } from '#cli/strings/strings.ts';
import { ERROR, type Body, type ErrorBody } from './messages.ts';

/** Commands one after the other; the result of the last is the answer. */
export interface StoreRequest {
  readonly commands: readonly string[];
  /** The last command must be answered by the server that answered the one before it. */
  readonly sameServer: boolean;
  answer(outcome: Outcome, result: Plain): Body | ErrorBody;
  /** What must be asked before it can be answered; null: nothing. */
  next?(outcome: Outcome, result: Plain): StoreRequest | null;
}

/** No value's text, so that nothing is ever swapped. */
const NO_VALUE = '-';

/**
 * What a request asks; an error body if it makes no sense; null if it is none of the store's.
 *
 * `barrier`: reads alone prove nothing, so each follows a command that goes through the log and changes nothing. It is
 * decided after all that was answered before the read began, and the server that answers it has delivered it; what that
 * server holds then or later is new enough.
 *
 * `present`: keys that are known to be there, of which there will be more; no request takes one away.
 */
export function storeRequestOf(
  body: Body,
  barrier: boolean,
  present: Set<string> = new Set(),
): StoreRequest | ErrorBody | null {
  const fields = FIELDS[body.type as keyof typeof FIELDS] as readonly string[] | undefined;
  if (fields === undefined || !Object.hasOwn(FIELDS, body.type)) return null;
  const missing = fields.find((field) => body[field] === undefined);
  if (missing !== undefined) return error('malformedRequest', cli.node.without(body.type, missing));
  const [key = '', ...values] = fields.map((field) => textOf(body[field]!));
  const found = <T>(answer: T, isThere: boolean): T => {
    if (isThere) present.add(key);
    return answer;
  };
  switch (body.type as keyof typeof FIELDS) {
    case 'read': {
      const get = `get ${key}`;
      return {
        commands: barrier ? [`cas ${key} ${NO_VALUE} ${NO_VALUE}`, get] : [get],
        sameServer: barrier,
        answer: (outcome, result) => found(answerRead(outcome, result), outcome === 'ok' && result !== null),
      };
    }
    case 'write':
      return {
        commands: [`put ${key} ${values[0]}`],
        sameServer: false,
        answer: (outcome) => found(outcome === 'ok' ? { type: 'write_ok' } : unserved(outcome), outcome === 'ok'),
      };
    case 'cas': {
      if (body['create_if_not_exists'] === true) return error('notSupported', cli.node.createIfNotExists);
      return {
        commands: [`cas ${key} ${values.join(' ')}`],
        sameServer: false,
        answer: (outcome, result) => found(answerCas(outcome, result), outcome === 'ok' && result === true),
        next: (outcome, result) =>
          outcome !== 'ok' || result === true || present.has(key) ? null : whetherThere(body, barrier, present),
      };
    }
  }
}

const FIELDS = { read: ['key'], write: ['key', 'value'], cas: ['key', 'from', 'to'] } as const;

export function error(code: keyof typeof ERROR, text: string): ErrorBody {
  return { type: 'error', code: ERROR[code], text };
}

function answerRead(outcome: Outcome, result: Plain): Body | ErrorBody {
  if (outcome !== 'ok') return unserved(outcome);
  return result === null
    ? error('keyDoesNotExist', cli.node.noKey)
    : { type: 'read_ok', value: JSON.parse(result as string) as Plain };
}

/** Why nothing was swapped: the store does not say whether the key was there, and a read does. */
function whetherThere({ key }: Body, barrier: boolean, present: Set<string>): StoreRequest {
  const read = storeRequestOf({ type: 'read', key: key! }, barrier, present) as StoreRequest;
  return {
    ...read,
    answer: (outcome, result) =>
      outcome === 'ok' && result === null ? read.answer(outcome, result) : answerCas('ok', false),
  };
}

function answerCas(outcome: Outcome, result: Plain): Body | ErrorBody {
  if (outcome !== 'ok') return unserved(outcome);
  return result === true ? { type: 'cas_ok' } : error('preconditionFailed', cli.node.otherValue);
}

function unserved(outcome: 'fail' | 'unknown'): ErrorBody {
  return outcome === 'fail' ? error('temporarilyUnavailable', cli.node.notServed) : error('timeout', cli.node.noAnswer);
}

/** One word of a command: JSON, in which spaces stand in strings alone and can be written otherwise. */
function textOf(value: Plain): string {
  return JSON.stringify(value).replaceAll(/\s/g, (space) => `\\u${space.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
