/** Reads the options whose values are text, in each product's own syntax. */
import type { Millis, NodeId, Plain } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { TIME_UNITS_MS, unquote, withoutTrailer } from '#model/setting-value.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import type { Preset, Product } from './settings.ts';
import type { WriteConcern } from './state.ts';

/** What can be wrong with the settings. `strings/en-errors.ts` has the messages. */
export interface SettingProblems {
  foreignOption(key: string, preset: Preset, owners: readonly Preset[], product: Product): string;
  notADuration(key: string, value: string, names: SettingNames): string;
  notASize(key: string, value: string, names: SettingNames): string;
  notStandbyNames(value: string): string;
  unquotedStandby(name: string): string;
  notAStandby(name: string, members: readonly NodeId[]): string;
  notAWriteConcern(value: string): string;
  tooFewReplicas(key: string, value: string, needed: number, available: number, names: SettingNames): string;
  onlyMysqlContinues(names: SettingNames): string;
  monitorNeedsServers(names: SettingNames): string;
  leaseNeedsMonitor(names: SettingNames): string;
  electionNeedsFencing(names: SettingNames): string;
}

export const settingError = settingErrors<SettingProblems>();

/** Reads a PostgreSQL duration such as `200ms`, `60s` or `5min`. Returns null for 0, which disables a timeout. */
export function parseDuration(key: string, value: Plain): Millis | null {
  const [, amount, unit = 'ms'] =
    /^(\d{1,10}(?:\.\d+)?)\s*(us|ms|s|min|h|d)?$/.exec(unquote(value).toLowerCase()) ?? [];
  if (amount === undefined) throw settingError('notADuration', key, String(value));
  return Math.round(Number(amount) * TIME_UNITS_MS[unit]!) || null;
}

/** Reads a size such as `64kb` or `16MB`. As in Redis, `1k` is 1000 bytes and `1kb` is 1024. `unit` is that of a bare number. */
export function parseSize(key: string, value: Plain, unit = 1): number {
  const [, amount, prefix = '', binary] = /^(\d{1,12})\s*([kmgt]?)(i?b)?$/.exec(unquote(value).toLowerCase()) ?? [];
  if (amount === undefined) throw settingError('notASize', key, String(value));
  if (prefix === '') return Number(amount) * (binary === undefined ? unit : 1);
  return Number(amount) * (binary === undefined ? 1_000 : 1_024) ** ('kmgt'.indexOf(prefix) + 1);
}

/** Reads `FIRST 1 (n2, n3)`, `ANY 2 (*)`, `2 (n2, n3)`, `n2, n3` or an empty list. */
export function parseStandbyNames(
  value: Plain,
  members: readonly NodeId[],
): Pick<WriteConcern, 'replicas' | 'among' | 'pick'> {
  const text = unquote(value);
  if (text === '') return { replicas: 0, among: members, pick: 'any' };
  const [, method = 'first', count = '1', list = text] = /^(?:(first|any)\s+)?(\d+)\s*\((.*)\)$/i.exec(text) ?? [];
  const names = list.split(',').map((name) => unquote(name));
  if (Number(count) === 0 || !names.every((name) => /^([\w-]+|\*)$/.test(name)))
    throw settingError('notStandbyNames', text);
  const among = names.flatMap((name) => {
    if (name.includes('-') && !withoutTrailer(value).includes(`"${name}"`)) throw settingError('unquotedStandby', name);
    const matches = members.filter((id) => name === '*' || id.toLowerCase() === name.toLowerCase());
    if (matches.length === 0) throw settingError('notAStandby', name, members);
    return matches;
  });
  return {
    replicas: Number(count),
    among: [...new Set(among)],
    pick: method.toLowerCase() === 'any' ? 'any' : 'first',
  };
}

/** Reads MongoDB's `w`, which counts the primary too. */
export function parseW(value: Plain): number | 'majority' {
  const text = unquote(value);
  if (text === 'majority') return text;
  if (!/^[1-9]\d*$/.test(text)) throw settingError('notAWriteConcern', text);
  return Number(text);
}
