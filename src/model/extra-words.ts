/** The error for a line that goes on after a complete action, with the lines that its author probably meant. */
import { PlanSyntaxError } from './plan-syntax-error.ts';
import type { Millis } from './protocol.ts';
import { millisIn } from './time-text.ts';

export class ExtraWordsError extends PlanSyntaxError {
  readonly action: string;
  readonly extra: string;

  /** `at` is null for a line without a time. */
  constructor(action: string, extra: string, at: Millis | null = null) {
    super((text) => text.extraWords(extra, correctLine(action, extra, at)));
    this.action = action;
    this.extra = extra;
  }
}

/** Calls `read`, and gives the line's time to the lines that its error suggests. */
export function withLineTime<T>(at: Millis | null, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ExtraWordsError ? new ExtraWordsError(error.action, error.extra, at) : error;
  }
}

type Rewrite = readonly [RegExp, string];

/** Each pattern matches an action followed by its extra words. */
const CORRECTIONS: readonly Rewrite[] = [
  [/^latency (\S+) (?:on |for |between )?(\w\S*[->][a-z]\S*)$/i, 'slow $2 $1'],
  [/^loss (\S+) (?:on |for |between )?(\w\S*[->][a-z]\S*)$/i, 'lossy $2 $1'],
  [/^heal (\w\S*[->][a-z]\S*)$/i, 'mend $1'],
  [/^heal ([a-z]+\d\S*)$/i, 'reconnect $1'],
  [/^reorder on (?:false|no|0|off)$/i, 'reorder off'],
];

/** The action that ends each fault. A server loses its role with the fault, so the repair cannot name that role. */
const REPAIRS: readonly Rewrite[] = [
  [/^crash (\S+).*/, 'restart $1'],
  [/^pause /, 'resume '],
  [/^cut /, 'mend '],
  [/^hold /, 'release '],
  [/^isolate /, 'reconnect '],
  [/^partition .*/, 'heal'],
  [/^((?:slow disk|slow|lossy) \S+) .*/, '$1 off'],
  [/^(loss|duplication) .*/, '$1 0%'],
];

const ROLE = /\b(?:leader|follower)\b/g;

function rewrite(text: string, rewrites: readonly Rewrite[]): string | undefined {
  const found = rewrites.find(([pattern]) => pattern.test(text));
  return found && text.replace(...found);
}

function repairOf(action: string): string | undefined {
  const repair = rewrite(action, REPAIRS);
  if (repair === undefined || repair.search(ROLE) < 0) return repair;
  if (repair.startsWith('restart ')) return repair.replace(ROLE, 'crashed');
  if (repair.startsWith('resume ')) return repair.replace(ROLE, 'paused');
  return repair.endsWith(' off') ? repair : 'heal';
}

function correctLine(action: string, extra: string, at: Millis | null): readonly string[] {
  const corrected = rewrite(`${action} ${extra}`, CORRECTIONS) ?? action;
  if (at === null) return [corrected];
  const [, preposition, word = ''] = /^(for|until) (\S+)$/.exec(extra) ?? [];
  const time = millisIn(word);
  const repair = repairOf(action);
  if (time !== null && repair !== undefined)
    return [`${at}ms ${action}`, `${preposition === 'for' ? at + time : time}ms ${repair}`];
  const nextLine = /^(?:[;,] |and |then )*([\d.]+m?s [a-z].*)$/.exec(extra)?.slice(1) ?? [];
  return [`${at}ms ${corrected}`, ...nextLine];
}
