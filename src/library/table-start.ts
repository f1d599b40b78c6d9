/** Opens a table of logs or votes, as the editor accepts it, as the start of a run. */
import { readRows } from '#app/play/start/draft.ts';
import { writeRow } from '#app/play/start/row-text.ts';
import { readTable } from '#app/play/start/table/read-table.ts';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { assemble } from '#app/share/scenario.ts';
import type { Shared } from '#app/share/shared.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { MAX_INITIAL_ENTRIES, type DiskFields } from '#model/start.ts';
import { BadInput } from './bad-input.ts';
import { badInputOf, LANGUAGE, readText, strings } from './input.ts';

export interface TableStart {
  readonly plugin: ProtocolPlugin;
  readonly shared: Shared;
  /** What the table calls each server. */
  readonly names: readonly string[];
}

const MAX_TABLE_LENGTH = 3_000_000;
const SHOWN_ENTRIES = 20;

/** Throws BadInput that begins with `where`. Like a scenario file, a table of an impossible state opens. */
export async function openTable(
  sources: readonly PluginSource[],
  protocol: string,
  text: string,
  where: string,
): Promise<TableStart> {
  const plugin = await pluginNamed(sources, protocol);
  if ('kind' in plugin) throw badInputOf(plugin);
  const model = await plugin.startModel!();
  if (text.length > MAX_TABLE_LENGTH) throw new BadInput(`${where}: ${strings.longTable(MAX_TABLE_LENGTH)}`);
  const table = readText(() => readTable(model.kind, text), where);
  const context = { plugin, model, scenario: assemble(plugin, { servers: table.rows.length }).scenario };
  const { scenario, problem, assumed } = readRows(context, table.rows, MAX_INITIAL_ENTRIES);
  if (problem?.isContradiction === false) {
    const { line } = table.sources[scenario.servers.indexOf(problem.cells[0]![0])]!;
    throw new BadInput(`${where}:${line}: ${problem.text[LANGUAGE]}`);
  }
  const provenance = { startNotes: [...table.notes, ...assumed] };
  return {
    plugin,
    shared: { trace: { version: 1, scenario, script: [], length: 0 }, position: 0, checksum: null, provenance },
    names: table.sources.map(({ name }) => name),
  };
}

/** If the lab had to interpret a file: what it read, assumed and left out, and then one line per server. */
export async function describeStart(
  plugin: ProtocolPlugin,
  { trace: { scenario }, provenance }: Shared,
): Promise<readonly string[]> {
  const notes = provenance?.startNotes;
  if (notes === undefined) return [];
  if (plugin.startModel === undefined || Object.keys(scenario.disks).length === 0)
    return notes.map((note) => note[LANGUAGE]);
  const model = await plugin.startModel();
  const servers = scenario.servers.map((id) => {
    const disk = (scenario.disks[id] ?? {}) as DiskFields;
    const cells = model.cellsOf(disk, envOf(plugin.protocol, scenario, id));
    const isCut = cells.length > SHOWN_ENTRIES || disk['snapshot'] !== undefined;
    const fields = [...model.fields, 'votedFor'].flatMap((name) =>
      disk[name] == null ? [] : [`${name} ${disk[name] as string}`],
    );
    if (scenario.stopped?.includes(id) === true) fields.push(strings.stopped);
    const row = `${isCut ? '… ' : ''}${writeRow(model.kind, cells.slice(-SHOWN_ENTRIES))}`;
    return `  ${id}${fields.length === 0 ? '' : ` (${fields.join(', ')})`}: ${row || '-'}`;
  });
  return [...notes.map((note) => note[LANGUAGE]), strings.startOf(plugin.strings[LANGUAGE].name), ...servers];
}
