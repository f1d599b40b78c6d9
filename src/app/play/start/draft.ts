/** The rows that the user types, and the scenario or the problem that they give. */
import { resized } from './resize.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { errorSentence, sentence, type Sentence } from '#model/sentence.ts';
import type { DiskFields, Disks, StartCell, StartModel } from '#model/start.ts';
import type { Scenario } from '#model/trace.ts';
import { readRow, toHalfWidth, writeRow } from './row-text.ts';
import { startStrings } from './strings/en.ts';
import { reasonText } from './warning.ts';

/** The editor draws every cell. Longer logs need a file. */
export const MAX_TYPED_ENTRIES = 1000;

export interface Row {
  readonly text: string;
  /** The disk's other fields. Those that are missing are filled in. */
  readonly fields: DiskFields;
  readonly isStopped: boolean;
}

export interface StartContext {
  readonly plugin: ProtocolPlugin;
  readonly model: StartModel;
  readonly scenario: Scenario;
}

export interface RowProblem {
  readonly isContradiction: boolean;
  readonly text: Sentence;
  readonly cells: readonly StartCell[];
}

const without = (fields: DiskFields, names: readonly string[]): DiskFields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

export const rowOf = (text: string): Row => ({ text, fields: {}, isStopped: false });

export function withField(row: Row, name: string, typed: string): Row {
  const text = toHalfWidth(typed).trim();
  const value: Plain = /^\d{1,15}$/.test(text) ? Number(text) : /^[-–]$/.test(text) ? null : text;
  return { ...row, fields: text === '' ? without(row.fields, [name]) : { ...row.fields, [name]: value } };
}

/** Leaves out the values that filling-in restores, so that they follow later edits. */
export function rowsOf({ plugin, model, scenario }: StartContext): readonly Row[] {
  const env = envOf(plugin.protocol, scenario, scenario.servers[0]!);
  const diskOf = (all: Disks, id: NodeId) => (all[id] ?? {}) as DiskFields;
  const cellFields = Object.keys(model.toDisk([]));
  let disks = model.fill(scenario.disks, env);
  const isEditable = scenario.servers.every((id) => model.cellsOf(diskOf(disks, id), env).length <= MAX_TYPED_ENTRIES);
  for (const id of isEditable ? scenario.servers.toReversed() : [])
    for (const [name, value] of Object.entries(without(diskOf(disks, id), cellFields))) {
      if (typeof value !== 'number' && !model.fields.some((field) => field === name)) continue;
      const fewer = { ...disks, [id]: without(diskOf(disks, id), [name]) };
      if (diskOf(model.fill(fewer, env), id)[name] === value) disks = fewer;
    }
  return scenario.servers.map((id) => ({
    text: writeRow(model.kind, model.cellsOf(diskOf(disks, id), env)),
    fields: without(diskOf(disks, id), cellFields),
    isStopped: scenario.stopped?.includes(id) === true,
  }));
}

/** The scenario has no plan, and must not be run if there is a problem. */
export function readRows(
  { plugin, model, scenario: base }: StartContext,
  rows: readonly Row[],
): { readonly scenario: Scenario; readonly problem: RowProblem | null } {
  const { stopped: _, ...sized } = rows.length === base.servers.length ? base : resized(plugin, base, rows.length);
  const stopped = sized.servers.filter((_id, place) => rows[place]!.isStopped);
  const bare: Scenario = { ...sized, plan: [], disks: {}, ...(stopped.length > 0 && { stopped }) };
  const env = envOf(plugin.protocol, bare, bare.servers[0]!);
  const given: Record<NodeId, Plain> = {};
  for (const [place, id] of bare.servers.entries()) {
    const { text, fields } = rows[place]!;
    const cells = readRow(model.kind, text);
    const refuse = (at: number, why: Sentence) => ({
      scenario: bare,
      problem: { isContradiction: false, text: why, cells: [[id, at] as const] },
    });
    const errorIn = (disk: DiskFields): Sentence | null => {
      try {
        plugin.protocol.format(disk, { ...env, self: id });
        return null;
      } catch (error) {
        return errorSentence(error);
      }
    };
    if (cells.length > MAX_TYPED_ENTRIES)
      return refuse(
        -1,
        sentence((language) => startStrings[language].tooLong(MAX_TYPED_ENTRIES)),
      );
    const unread = cells.findIndex((cell) => model.epochOf(cell.id, env) === 0 || cell.value === '');
    if (unread >= 0) {
      const { from, to } = cells[unread]!;
      return refuse(
        unread,
        sentence((language) => startStrings[language].unreadable[model.kind](text.slice(from, to))),
      );
    }
    const disk = { ...fields, ...(cells.length > 0 && model.toDisk(cells)) };
    const error = errorIn(disk);
    if (error !== null) {
      const errorUpTo = (at: number) => errorIn({ ...fields, ...model.toDisk(cells.slice(0, at + 1)) });
      return refuse(
        cells.findIndex((_cell, at) => errorUpTo(at)?.en === error.en),
        error,
      );
    }
    if (Object.keys(disk).length > 0) given[id] = disk;
  }
  const disks = model.fill(given, env);
  const found = model.findContradiction(disks, env);
  return {
    scenario: { ...bare, disks },
    problem: found && {
      isContradiction: true,
      text: sentence((language) => reasonText(found, language)),
      cells: found.cells,
    },
  };
}
