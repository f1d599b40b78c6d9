/** Detects a file's kind from its text. Loaded on demand, because it depends on every parser. */
import { isBalancerConfig } from '#balancing/config/detect.ts';
import { isHistory } from '#checks/histories/read.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import { runsIn } from '#app/share/fence.ts';
import { linkInWebPage } from '#app/share/web-page.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { unopenableStrings } from './strings/en.ts';

/** `run` includes scenario files. `log` is any line-based text, for which the user can supply a regular expression. */
export type FileKind = 'run' | 'plan' | 'history' | 'trace' | 'log';

/** Returns null if the kind is not recognised. */
export function fileKindOf(text: string): FileKind | null {
  if (linkInWebPage(text) !== null || isRun(text)) return 'run';
  if (isHistory(text)) return 'history';
  if (traceKind(text) !== null) return 'trace';
  if (isPlan(text)) return 'plan';
  return /^\s*[^\s{[<].*[\r\n]\s*\S/.test(text) ? 'log' : null;
}

/**
 * Says what a text of no known kind is. Returns null if it may be a run or a scenario with a mistake, which the reader of
 * those can point to.
 */
export function explainUnopenable(text: string): TextError | null {
  const hasField = (name: string): boolean => text.includes(`"${name}"`);
  const say = (why: keyof typeof unopenableStrings.en) =>
    new TextError(sentence((language) => unopenableStrings[language][why]));
  if (text.trim() === '') return say('empty');
  if (hasField('histogram') && hasField('checksum')) return say('report');
  if (text.includes('"consensus-lab progress')) return say('progress');
  return /\b(?:consensusLab|protocol)\b["']?\s*:/.test(text) ? null : say('unknown');
}

/** Whether the text is an nginx or HAProxy configuration, which `fileKindOf` takes for a log or for nothing. */
export function isConfigFile(text: string): boolean {
  return isBalancerConfig(text) && (fileKindOf(text) ?? 'log') === 'log';
}

/** In a plan, the first line that is not blank, a comment or a code fence starts with a time and a word, or is a remark. */
function isPlan(text: string): boolean {
  const [first = ''] = /^[^\S\r\n]*(?!```|~~~)[^\s#].*/m.exec(text) ?? [];
  return /^\s*(?:\d+(?:\.\d+)?m?s\s+[a-z]|(?:start|end)\s+remark\b)/.test(first);
}

export const isRun = (text: string): boolean => runsIn(text).length > 0;
