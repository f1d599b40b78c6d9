/** Parts of sentences that the tables of multi-primary replication share. */
import { list } from '#translations/zh-Hans/zh-text.ts';

/** Beyond this many, keys are counted instead of listed. */
const MOST_LISTED = 4;

export const TYPES = { register: '寄存器', counter: '计数器', set: '集合' };

export const valueOrNone = (value: string | null): string => (value === null ? '空值' : `“${value}”`);

export const keyList = (keys: readonly string[]): string =>
  keys.length > MOST_LISTED ? `${keys.length} 个键` : list(keys);
