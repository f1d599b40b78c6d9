/** Reads a scenario's settings by their names and kinds. */
import type { Env, Setting } from '#model/protocol.ts';

type Config = Pick<Env, 'config'>;

export function settingsOf<const L extends readonly Setting[]>(_list: L) {
  type Named<K extends Setting['kind']> = Extract<L[number], { readonly kind: K }>['key'];
  return {
    /** A setting that is a number. */
    numberSetting: ({ config }: Config, key: Named<'number'>): number => config[key] as number,
    /** A setting that is a switch. */
    booleanSetting: ({ config }: Config, key: Named<'switch'>): boolean => config[key] === true,
  };
}

/** What a text setting lists, with commas or spaces between; empty: it says nothing. */
export function splitList(text: unknown): readonly string[] {
  return String(text ?? '')
    .split(/[\s,]+/)
    .filter((word) => word !== '');
}
