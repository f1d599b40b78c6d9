/** The commands of the load generator and of `withWork`. */
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Millis, Plain } from '#model/protocol.ts';
import type { CommandLanguage } from '#model/spec.ts';
import { millisIn } from '#model/time-text.ts';
import type { LoadCommand } from '#protocols/shared/load/node/generator-state.ts';
import { loadError } from '#protocols/shared/load/strings/errors.ts';

const FORMS = {
  load: ['load 60/s', 'load 200/s over 5s', 'load off'],
  burst: ['burst 500/s for 2s'],
  users: ['users 100 think 1s', 'users 1 at 100/s'],
  get: ['get /cart', 'get /cart from 10.0.0.7'],
  post: ['post /cart', 'post /cart from 10.0.0.7'],
  workload: ['workload 400ms', 'workload off'],
} as const;

type Verb = keyof typeof FORMS;

const SLOWDOWN = { min: 0.01, max: 1_000 } as const;

export const loadCommands: CommandLanguage = {
  parse: parseLoadCommand,
  print: (command) => printLoadCommand(command as LoadCommand),
  examples: ['get /', 'post /cart', 'load 60/s', 'burst 200/s for 1s', 'users 10 think 1s', 'load off'],
};

/** Throws a TextError that shows the valid forms. */
export function parseLoadCommand(text: string): LoadCommand<never> & Plain {
  const [verb = '', ...words] = text.trim().split(/\s+/);
  if (!Object.hasOwn(FORMS, verb)) throw loadError((strings) => strings.notACommand(verb, Object.keys(FORMS)));
  const command = words.length === 1 || words.length === 3 ? commandOf(verb as Verb, words) : null;
  if (command === null) throw loadError((strings) => strings.usage(FORMS[verb as Verb]));
  return command;
}

function commandOf(op: Verb, [first = '', keyword, last = '']: readonly string[]): LoadCommand<never> | null {
  const isShort = keyword === undefined;
  switch (op) {
    case 'load':
      if (!isShort && keyword !== 'over') return null;
      return { op, rate: first === 'off' ? 0 : parseRate(first), over: isShort ? 0 : parseTime(last) };
    case 'burst':
      return keyword === 'for' ? { op, rate: parseRate(first), for: parseTime(last) } : null;
    case 'users':
      if (keyword === 'at') return { op: 'paced', users: parseUsers(first), rate: parseRate(last) };
      if (!isShort && keyword !== 'think') return null;
      return { op, users: parseUsers(first), think: isShort ? null : parseTime(last) };
    case 'workload':
      return isShort ? { op, every: first === 'off' ? null : parseTime(first, 1) } : null;
    case 'get':
    case 'post':
      if (!first.startsWith('/') || (!isShort && keyword !== 'from')) return null;
      return { op, uri: first, source: isShort ? null : parseAddress(last) };
  }
}

function parseRate(word: string): number {
  if (!/^\d+(?:\.\d+)?(?:\/s)?$/.test(word)) throw loadError((strings) => strings.notARate(word));
  const rate = Number.parseFloat(word);
  if (rate > LOAD_LIMITS.rate) throw loadError((strings) => strings.rateTooHigh(word, LOAD_LIMITS.rate));
  return rate;
}

function parseUsers(word: string): number {
  if (/^\d+$/.test(word) && Number(word) <= LOAD_LIMITS.users) return Number(word);
  throw loadError((strings) => strings.notUsers(word, LOAD_LIMITS.users));
}

function parseTime(word: string, min: Millis = 0): Millis {
  const millis = millisIn(word);
  if (millis !== null && millis >= min && millis <= LOAD_LIMITS.durationMs) return millis;
  throw loadError((strings) => strings.notATime(word, min, LOAD_LIMITS.durationMs));
}

function parseAddress(word: string): string {
  const octets = word.split('.');
  if (octets.length === 4 && octets.every((octet) => /^\d{1,3}$/.test(octet) && Number(octet) < 256)) return word;
  throw loadError((strings) => strings.notAnAddress(word));
}

export function printLoadCommand(command: LoadCommand<unknown>): string {
  switch (command.op) {
    case 'load':
      return `load ${command.rate === 0 ? 'off' : `${command.rate}/s`}${command.over > 0 ? ` over ${command.over}ms` : ''}`;
    case 'burst':
      return `burst ${command.rate}/s for ${command.for}ms`;
    case 'users':
      return `users ${command.users}${command.think === null ? '' : ` think ${command.think}ms`}`;
    case 'paced':
      return `users ${command.users} at ${command.rate}/s`;
    case 'workload':
      return `workload ${command.every === null ? 'off' : `${command.every}ms`}`;
    case 'get':
    case 'post':
      return `${command.op} ${command.uri}${command.source === null ? '' : ` from ${command.source}`}`;
  }
}

/** Parses `slowdown 3` or `slowdown off`. Returns null for any other command. */
export function parseSlowdown(text: string): number | null {
  const [verb, word = '', extra] = text.trim().split(/\s+/);
  if (verb !== 'slowdown') return null;
  const factor = word === 'off' ? 1 : /^\d+(?:\.\d+)?x?$/.test(word) ? Number.parseFloat(word) : NaN;
  if (extra === undefined && factor >= SLOWDOWN.min && factor <= SLOWDOWN.max) return factor;
  throw loadError((strings) => strings.slowdownUsage(SLOWDOWN.min, SLOWDOWN.max));
}

/** For `Protocol.operates`. Use `parseSlowdown` for `Protocol.checkOperation`. */
export function isSlowdown(text: string): boolean {
  return /^\s*slowdown(?:\s|$)/.test(text);
}
