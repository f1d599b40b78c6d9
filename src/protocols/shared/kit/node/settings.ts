/** Typed accessors for a scenario's settings. */
import type { Env, Setting } from '#model/protocol.ts';

type Config = Pick<Env, 'config'>;

export function settingsOf<const L extends readonly Setting[]>(_list: L) {
  type Named<K extends Setting['kind']> = Extract<L[number], { readonly kind: K }>['key'];
  return {
    numberSetting: ({ config }: Config, key: Named<'number'>): number => config[key] as number,
    booleanSetting: ({ config }: Config, key: Named<'switch'>): boolean => config[key] === true,
  };
}

/** Splits a text setting on commas and spaces. An empty setting gives an empty list. */
export function splitList(text: unknown): readonly string[] {
  return String(text ?? '')
    .split(/[\s,]+/)
    .filter((word) => word !== '');
}

/**
 * An fsync covers only what was written before it began, or in that millisecond. In saved runs of the formats before 5,
 * it also covers what is written while it runs.
 */
export const STRICT_FSYNC = {
  key: 'strictFsync',
  kind: 'switch',
  value: true,
  later: { since: 5, before: false },
  forOldRuns: true,
} as const satisfies Setting;
