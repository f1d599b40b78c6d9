/** Finds how long each fault of a plan was in force, from the marks of a run. */
import type { Choice } from '#model/choice.ts';
import { conditionsSetBy, isNormal, keyOf, type Condition, type LastingKind } from '#model/faults.ts';
import type { LinkId } from '#model/ids.ts';
import type { Mark } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';

/** Harm that begins later than this after a line of the plan is not blamed on it. */
export const ONSET_MS = 3_000;
const LOAD_COMMAND = /^\s*(?:load|burst|users|paced|workload)\b/;

export interface FaultPeriod {
  readonly choice: Choice;
  readonly from: Millis;
  /** It is Infinity if no later line has ended the fault. */
  to: Millis;
  /** The node responds to some requests with an error. */
  readonly failsRequests?: boolean;
}

/** These rarely harm a service for as long as they last, so a period would blame them for too much. */
const WITHOUT_PERIOD: ReadonlySet<LastingKind> = new Set(['clock', 'reorder', 'hold']);

/** The commands with which a server simulates a fault of its own. It forgets them when it crashes. */
const FAULT_COMMANDS = ['slowdown', 'disk', 'fail'];

/** Something that a line affects, such as `slow a>b`, and whether it is faulty afterwards. */
type Change = readonly [key: string, isFault: boolean];

/** The marks do not say which latency is the usual one, so every new latency begins a period. */
function isFault(one: Condition): boolean {
  return one.kind === 'latency' || (one.value !== 0 && !isNormal(one, DEFAULT_NETWORK));
}

function changesOf(choice: Choice, links: readonly LinkId[]): readonly Change[] {
  if (choice.type === 'request') {
    const [verb = '', value = ''] = choice.command.trim().split(/\s+/);
    const normal = verb === 'fail' ? /^(?:off|0%?)$/ : /^(?:off|1x?)$/;
    return FAULT_COMMANDS.includes(verb) ? [[`${verb} ${choice.node}`, !normal.test(value)]] : [];
  }
  const conditions = conditionsSetBy(choice, links).filter(({ kind }) => !WITHOUT_PERIOD.has(kind));
  const changes = conditions.map((one): Change => [keyOf(one), isFault(one)]);
  if (choice.type !== 'crash' && choice.type !== 'restart') return changes;
  return [...changes, ...FAULT_COMMANDS.map((verb): Change => [`${verb} ${choice.node}`, false])];
}

/** A fault is in force until later lines have repaired or replaced everything that it affects. */
export function faultPeriods(marks: readonly Mark[]): readonly Readonly<FaultPeriod>[] {
  const periods: FaultPeriod[] = [];
  const current = new Map<string, FaultPeriod>();
  const links = new Set<LinkId>();
  for (const mark of marks) {
    if (mark.kind !== 'plan' || mark.skipped) continue;
    const { choice } = mark;
    for (const { kind, target } of conditionsSetBy(choice))
      if (kind === 'cut' || kind === 'holdLink') links.add(target);
    const changes = changesOf(choice, [...links]);
    const before = new Set(current.values());
    const failsRequests = choice.type === 'request' && /^\s*fail\b/.test(choice.command);
    const period = { choice, from: mark.at, to: Infinity, failsRequests };
    for (const [key, isFaulty] of changes)
      if (isFaulty) current.set(key, period);
      else current.delete(key);
    if (changes.some(([, isFaulty]) => isFaulty)) periods.push(period);
    for (const remaining of current.values()) before.delete(remaining);
    for (const ended of before) ended.to = mark.at;
  }
  return periods;
}

/** The lines that can do harm although nothing repairs them, such as a burst of load or an operator's command. */
export function otherChanges(marks: readonly Mark[], clients: readonly NodeId[]): readonly FaultPeriod[] {
  return marks.flatMap((mark) => {
    if (mark.kind !== 'plan' || mark.skipped || mark.at === 0 || changesOf(mark.choice, []).length > 0) return [];
    const { choice, at } = mark;
    const isChange =
      choice.type === 'request'
        ? !clients.includes(choice.node) || LOAD_COMMAND.test(choice.command)
        : choice.type === 'reset' || choice.type === 'clock';
    return isChange ? { choice, from: at, to: at + ONSET_MS } : [];
  });
}
