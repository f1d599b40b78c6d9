/** Reads what `hosts/own/guest/step.ts` returns. The user's code runs beside it, so nothing in it is taken on trust. */
import * as v from 'valibot';
import type { Effect, Env, Plain } from '#model/protocol.ts';
import { descriptionErrors as errors } from '#protocols/own/strings/errors.ts';
import { EXPLAIN_NOTE, isExplaining, messageLabels, QUORUM_NOTE, ROUTINE_NOTE } from './explanations.ts';
import { isFields, type Disk, type Display, type Message } from './state.ts';

const MAX_TEXT_CHARS = 500;
const MAX_LABEL_CHARS = 20;

const Json = v.unknown() as v.GenericSchema<Plain>;
const Text = v.pipe(v.string(), v.maxLength(MAX_TEXT_CHARS));
const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const Term = v.nullable(Count);
const DisplayAnswer = v.strictObject({
  role: v.nullish(Text),
  term: v.nullish(Count),
  next: v.nullish(Text),
  badges: v.nullish(v.array(Text)),
});
const Summary = v.tuple([v.tuple([v.unknown(), v.unknown(), v.boolean()]), v.array(v.array(v.unknown()))]);
const Response = v.variant('status', [
  v.object({ status: v.literal('ok'), seq: Count, result: Json }),
  v.object({ status: v.literal('redirect'), seq: Count, leader: v.nullable(Text) }),
]);

/** The names that a step may use. */
export interface Names {
  readonly messages: readonly string[];
  readonly timers: readonly string[];
}

export interface StepAnswer {
  /** Null if the state has not changed. */
  readonly json: string | null;
  readonly leads: number | null;
  readonly display: Display;
  readonly usedClock: boolean;
  readonly effects: readonly Effect<Message, Disk>[];
}

/** Throws an Error, which crashes the server. */
export function readStep(answer: string, env: Env, names: Names): StepAnswer {
  const [json = '', summary = '', ...disks] = answer.split('\n');
  const parsed = parse(summary);
  if (!v.is(Summary, parsed) || (json !== '' && !holdsFields(json)) || !disks.every(holdsFields)) malformed();
  const [[leads, display, usedClock], effects] = parsed;
  if (!v.is(Term, leads)) throw new Error(errors.badLeads);
  if (!v.is(DisplayAnswer, display) || (display.next != null && !env.servers.includes(display.next)))
    throw new Error(errors.badDisplay);
  const all = effects.map((effect) => readEffect(effect, disks, env, names) ?? malformed());
  return {
    json: json === '' ? null : json,
    leads,
    display: Object.fromEntries(Object.entries(display).filter(([key, value]) => value !== null || key === 'next')),
    usedClock,
    // Explanations come last, so that they neither move the point of a crash nor describe what it prevented.
    effects: all.toSorted((a, b) => Number(isExplaining(a)) - Number(isExplaining(b))),
  };
}

/** Parsing every state here would be slow. One that is not JSON crashes the server in its next step. */
function holdsFields(text: string): boolean {
  return text.startsWith('{') && text.endsWith('}');
}

function malformed(): never {
  throw new Error(errors.malformed);
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return malformed();
  }
}

const isOneOf = (names: readonly string[], value: unknown): value is string => names.includes(value as string);

/** Returns null if the effect is malformed. */
function readEffect(
  [kind, first, second, third, label]: readonly unknown[],
  disks: readonly string[],
  { servers, clients }: Env,
  { messages, timers }: Names,
): Effect<Message, Disk> | null {
  switch (kind) {
    case 'send':
      if (!isOneOf(servers, first) || !isFields(second) || !isOneOf(messages, second['type'])) return null;
      if (typeof third === 'string' && third !== '')
        messageLabels.set(second as Message, third.slice(0, MAX_TEXT_CHARS));
      return { type: 'send', to: first, message: second as Message };
    case 'reply': {
      if (!isOneOf(clients, first)) throw new Error(errors.noClient(String(first).slice(0, 40)));
      const { success, output } = v.safeParse(Response, second);
      if (!success || (output.status === 'redirect' && output.leader !== null && !servers.includes(output.leader)))
        return null;
      return { type: 'send', to: first, message: { type: 'ClientReply', ...output } };
    }
    case 'setTimer':
      return isOneOf(timers, first) && v.is(Count, second) && v.is(Count, third) && second <= third
        ? { type: 'setTimer', timer: first, after: [second, third] }
        : null;
    case 'cancelTimer':
      return isOneOf(timers, first) ? { type: 'cancelTimer', timer: first } : null;
    case 'persist':
      return v.is(Count, first) && first < disks.length
        ? { type: 'persist', durable: { kind: 'server', json: disks[first]! } }
        : null;
    case 'decide':
      return v.is(Count, first) && second !== undefined
        ? { type: 'fact', fact: { type: 'decides', slot: first, value: second as Plain, epoch: 0 } }
        : null;
    case 'log':
      return v.is(Text, first) ? { type: 'note', note: 'log', with: { text: first } } : null;
    case 'explain':
      if (typeof first !== 'string' || !isFields(second)) return null;
      return first.trim() === ''
        ? { type: 'note', note: ROUTINE_NOTE, with: {} }
        : { type: 'note', note: EXPLAIN_NOTE, with: { sentence: first.trim(), values: second } };
    case 'quorum': {
      if (!Array.isArray(first) || !v.is(Count, second) || !v.is(Count, third) || third > servers.length) return null;
      const nodes = servers.filter((id) => first.includes(id));
      return {
        type: 'note',
        note: QUORUM_NOTE,
        with: {
          nodes,
          need: second,
          of: Math.max(third, nodes.length),
          ...(typeof label === 'string' && { label: label.slice(0, MAX_LABEL_CHARS) }),
        },
      };
    }
    default:
      return null;
  }
}
