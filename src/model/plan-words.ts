/**
 * Rewrites the page's words for an action, such as `isolate n1`, in the grammar of `text.ts`. Scenarios and links contain
 * only the result.
 */
import { parseAlias } from './choice.ts';
import { PlanSyntaxError } from './plan-syntax-error.ts';
import {
  isVerb,
  KEEPING_CUTS,
  readingWithoutExtraWords,
  TO_LARGEST_SIDE,
  unknownActionError,
  withoutComment,
} from './text.ts';
import type { Scenario } from './trace.ts';

type Nodes = Pick<Scenario, 'servers' | 'clients'>;

/** A power failure loses all unsynced writes, and no node has this many. */
const ALL_WRITES = 1_000_000;

/** Several phrases can apply in turn. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/^kill /, 'crash '],
  [/^back up (?:the disk of )?/, 'backup '],
  [/^power[ -]failure (?:on |at )?(\S+)$/, `crash $1 lose ${ALL_WRITES}`],
  [/^(restart \S+) from disk$/, '$1'],
  [/^(restart \S+) with an empty disk$/, '$1 empty'],
  [/^(restart \S+) from the backup$/, '$1 from backup'],
  [/^(?:restore|reconnect) (?:the link )?(?=.*(?:[–→>]|-\D))/, 'mend '],
  [/^((?:cut|mend) \S+?) ?– ?(\S+)(?: both ways)?$/, '$1-$2'],
  [/^((?:cut|mend) \S+?) ?→ ?(\S+)(?: only)?$/, '$1>$2'],
  [/^time[ -]?out (\S+)(?: now)?$/, 'fire $1 election'],
  [/^promote (\S+)$/, 'request $1 promote'],
  [/^(?:make|let) (\S+) (vote no|(?:un)?lock \S+)$/, 'request $1 $2'],
];

/** The groups are the command's arguments and then the server, which is optional. */
const REQUESTS = {
  put: /^write ([^\s=]+) ?= ?(\S+)(?: (?:on|at|to) (?:the )?(\S+))?$/,
  get: /^read (\S+)(?: (?:from|on|at) (?:the )?(\S+))?$/,
  propose: /^propose (\S+)(?: (?:on|at|to) (?:the )?(\S+))?$/,
};

/** The first word of each phrase that is not also a verb of the plan, with an example. */
const USAGES: ReadonlyMap<string, string> = new Map(
  [
    'write x = 1 on n2',
    'read x from n2',
    'propose tea on n1',
    'kill n2',
    'back up n2',
    'power failure n2',
    'power-failure n2',
    'restore n1-n2',
    'time out n2',
    'time-out n2',
    'timeout n2',
    'promote n2',
    'make n2 vote no',
    'let c1 lock a',
  ].map((usage) => [usage.split(' ')[0]!, usage]),
);

/** The words that the error for an unknown action suggests, besides the plan's own. */
const PAGE_VERBS = ['isolate', 'reconnect', 'restore', 'write', 'read', 'propose', 'promote', 'timeout', 'kill'];

/** Whether the word begins one of the page's phrases. */
export const beginsPhrase = (word: string): boolean => USAGES.has(word.toLowerCase());

/** Whether a valid line, with or without its time, is a request that names no client. */
export const impliesClient = (line: string): boolean => /^\s*(?:\d\S*\s+)?(?:write|read|propose)\s/i.test(line);

/** Whether a valid line looks like several requests, as `write x=1, y=2` does, although it is read as one. */
export const joinsRequests = (line: string): boolean =>
  impliesClient(line) && /,\s+\S|=.*[,;].*=|\bread\s+\S+,\S/i.test(withoutComment(line));

/** The ways to read a line, in order. In `put x #1` the # is data, so it begins a comment only if that is not valid. */
export const listReadings = (line: string): readonly string[] => [
  line,
  line.replace(/\s#\s.*$/s, ''),
  withoutComment(line),
];

const ROLE =
  /(?<=[ ,|>-])(?:the )?(?:(leader|coordinator|primary|master)|(follower|participant|replica|(?<!from |from the )backup(?!:)))\b/g;

/**
 * Returns any other line as it is. Throws a TextError if it is not clear what the words mean. Without `keepsCuts`,
 * `isolate` and `reconnect` also undo other cuts, as they do up to format 12.
 */
export function translatePlanLine(line: string, nodes: Nodes, keepsCuts = true): string {
  const [time, first = '', ...rest] = withoutComment(line).trim().replaceAll(/,\s+/g, ',').split(/\s+/);
  if (!/^\d/.test(time!) || /^(?:request|say|client)$/i.test(first)) return line;
  const action = [first.toLowerCase(), ...rest].join(' ');
  const result = translateRequest(action, nodes) ?? translateFault(action, nodes, keepsCuts);
  const verb = result.split(' ')[0]!;
  const usage = USAGES.get(verb);
  if (usage !== undefined) throw new PlanSyntaxError((text) => text.usage(first, usage));
  // The parser has better messages for a unit after the time, and it reads full-width letters.
  if (!isVerb(verb) && /^[a-z]{3,}$/.test(verb)) throw unknownActionError(first, PAGE_VERBS);
  if (result === [first, ...rest].join(' ')) return line;
  const reading = readingWithoutExtraWords(`${time} ${result}`);
  if (reading === null) return `${time} ${result}`;
  // In the plan's own words, extra ones only get a warning.
  if (isVerb(first)) return line;
  throw new PlanSyntaxError((text) => text.extraWords(reading.slice(reading.indexOf(' ') + 1)));
}

function withAliases(text: string, { servers, clients }: Nodes): string {
  return text.replace(ROLE, (whole, leader?: string, follower?: string) => {
    if ([...servers, ...clients].some((id) => id.split('-')[0] === (leader ?? follower))) return whole;
    return leader === undefined ? 'follower' : 'leader';
  });
}

function translateRequest(action: string, nodes: Nodes): string | null {
  for (const [command, pattern] of Object.entries(REQUESTS)) {
    const words = pattern.exec(action)?.slice(1);
    if (words === undefined) continue;
    const server = words.pop();
    const target = server === undefined ? '' : withAliases(`>${server}`, nodes);
    return `request ${nodes.clients[0] ?? 'c1'}${target} ${command} ${words.join(' ')}`;
  }
  return null;
}

function translateFault(typed: string, nodes: Nodes, keepsCuts: boolean): string {
  // A timer or a lock can be named like a role.
  const named = /^(?:fire|let) /.test(typed)
    ? typed.replace(/^\S+ \S+/, (start) => withAliases(start, nodes))
    : withAliases(typed, nodes);
  const action = PHRASES.reduce((text, [pattern, result]) => text.replace(pattern, result), named);
  const [verb = '', list = ''] = action.split(' ');
  const everybody = [...nodes.servers, ...nodes.clients];
  const chosen = list.split(',');
  const isRepair = verb === 'reconnect' || (/^(?:restart|resume)$/.test(verb) && list !== typed.split(' ')[1]);
  if (isRepair && chosen.some((id) => parseAlias(id) !== null && !everybody.includes(id))) {
    const instead = { restart: 'restart crashed', resume: 'resume paused' }[verb] ?? 'heal';
    throw new PlanSyntaxError((text) => text.formerRole(instead));
  }
  if (verb !== 'isolate' && verb !== 'reconnect') return action;
  if (!/^\w+ \S+(?: (?:from|to) all nodes)?$/.test(action))
    throw new PlanSyntaxError((text) => (list === '' ? text.missing.node : text.extraWords(`${verb} ${list}`)));
  const others = (ids: readonly string[]): readonly string[] => everybody.filter((id) => !ids.includes(id));
  if (verb === 'isolate')
    return `partition ${[...chosen, others(chosen).join()].filter(Boolean).join(' | ')}${keepsCuts ? KEEPING_CUTS : ''}`;
  return keepsCuts
    ? `mend ${list}${TO_LARGEST_SIDE}`
    : `mend ${chosen.flatMap((id) => others([id]).map((other) => `${id}-${other}`)).join()}`;
}

/** For lines whose errors are reported elsewhere. */
export function translateIfClear(line: string, nodes: Nodes): string {
  try {
    return translatePlanLine(line, nodes);
  } catch {
    return line;
  }
}
