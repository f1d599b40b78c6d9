/** The formats in which a run leaves the lab. */
import { edn, historyLacks, json } from './history.ts';
import { itf, itfLacks } from './itf.ts';
import { mermaid } from './mermaid.ts';
import { ndjson } from './ndjson.ts';
import { shiviz } from './shiviz.ts';
import { text } from './text.ts';
import { escapeControls } from '#base/escape-controls.ts';
import type { PluginSource } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Format, Run } from './events.ts';

export const formats = {
  ndjson: fixed(ndjson),
  text: legible(text),
  mermaid: legible(mermaid),
  shiviz: legible(fixed(shiviz)),
  edn,
  json,
  itf: fixed(itf),
} as const satisfies {
  readonly [name: string]: Format;
};

/** Values may hold anything, and these formats write them as they are: into terminals, too. */
function legible(format: Format): Format {
  return function* (run) {
    for (const line of format(run)) yield escapeControls(line);
  };
}

/** Of formats that programs read: the same, whatever language the page speaks. */
function fixed(format: Format): Format {
  return (run) => format({ ...run, language: FIXED_LANGUAGE });
}

/** What a format cannot hold of a run and does not say in its own text, a sentence each. */
const LACKS: { readonly [format: string]: (run: Run) => readonly string[] } = {
  edn: historyLacks,
  json: historyLacks,
  itf: itfLacks,
};

export function lacksOf(format: string, run: Run): readonly string[] {
  return LACKS[format]?.(run) ?? [];
}

export type FormatName = keyof typeof formats;

/** Those of every run, and those that other tools know for this protocol alone. */
export function formatNames({ formats: own }: Pick<PluginSource, 'formats'>): readonly string[] {
  return [...Object.keys(formats), ...Object.keys(own ?? {})];
}

/** null: runs of that protocol have no such format. Rejects if its code cannot be fetched. */
export async function formatNamed(
  { formats: own }: Pick<PluginSource, 'formats'>,
  name: string,
): Promise<Format | null> {
  if (Object.hasOwn(formats, name)) return formats[name as FormatName];
  const format = await own?.[name]?.();
  if (format === undefined) return null;
  return function* ({ scenario, events }) {
    if (events.length > 0)
      yield* format(
        scenario,
        events[0]!.was,
        events.map(({ moment }) => moment),
      );
  };
}
