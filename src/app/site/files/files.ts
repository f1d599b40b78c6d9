/** Detects a file's kind from its text. Loaded on demand, because it depends on every parser. */
import { isBalancerConfig } from '#balancing/config/detect.ts';
import { isHistory } from '#checks/histories/read.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import { runsIn } from '#app/share/fence.ts';
import { linkInWebPage } from '#app/share/web-page.ts';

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
