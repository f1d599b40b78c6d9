/** A run as a file for another program. Fetched when it is asked for: it brings every format. */
import type { Branch } from '#app/run/branch.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import { runOf } from './events.ts';
import { formatNamed, formatNames, lacksOf } from './formats.ts';

/** How files end; `.txt` if nothing else is known. */
const ENDINGS: { readonly [format: string]: string } = {
  ndjson: 'ndjson',
  mermaid: 'mmd',
  shiviz: 'log',
  edn: 'edn',
  json: 'history.json',
  itf: 'itf.json',
  'etcd-raft': 'ndjson',
};

/** ShiViz asks for the regular expression that reads its log: the one that stands in the log's first line. */
export { DEFAULT_EXPRESSION as SHIVIZ_EXPRESSION } from '#checks/traces/expressions.ts';

export interface ExportedFile {
  readonly name: string;
  readonly text: string;
  /** What the format cannot hold of the run, a sentence each. */
  readonly lacks: readonly string[];
}

/** The names of what this plugin's runs may become. */
export function exportNames(sources: readonly PluginSource[], protocol: string): readonly string[] {
  return formatNames(sources.find(({ name }) => name === protocol) ?? {});
}

/** The whole branch. null: there is no such format. Rejects if the format's code cannot be fetched. */
export async function exportRun(
  sources: readonly PluginSource[],
  { plugin, scenario, moments }: Branch,
  format: string,
  language: Language,
): Promise<ExportedFile | null> {
  const write = await formatNamed(sources.find(({ name }) => name === scenario.protocol) ?? {}, format);
  if (write === null) return null;
  const run = runOf(plugin, scenario, moments, language);
  const text = [...write(run)].map((line) => `${line}\n`).join('');
  const name = `${scenario.protocol}-${moments.length - 1}-events.${ENDINGS[format] ?? 'txt'}`;
  return { name, text, lacks: lacksOf(format, run) };
}
