/** Phrases that the commit protocols share. */
import { list, quoteChinese, zh } from '#translations/zh-Hans/zh-text.ts';

export const DECISIONS = { commit: '提交', abort: '中止' };

export const DONE = { commit: '已提交', abort: '已中止' };

export const keys = (names: readonly string[]): string => (names.length === 0 ? '0 个键' : zh`键 ${list(names)}`);

export const valueFound = (value: string | null): string =>
  value === null ? '这个键没有值' : zh`当前值是 ${quoteChinese(value)}`;

/** Ends a sentence, after a verb such as "waits for". */
export const queued = (names: readonly string[], blockers: readonly string[]): string =>
  zh`${keys(names)}${blockers.length === 0 ? '' : zh`，排在 ${list(blockers)} 之后`}`;
