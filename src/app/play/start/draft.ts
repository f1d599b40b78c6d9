/** The rows that the user types, and the scenario or the problem that they give. */
import { withClusterSize } from './cluster-size.ts';
import { resizeLayout, withLayout } from './layout.ts';
import { resized } from './resize.ts';
import { envOf } from '#kernel/initial-world.ts';
import { isOwnCluster, type ProtocolPlugin } from '#model/plugin.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import { errorSentence, sentence, type Sentence } from '#model/sentence.ts';
import {
  PREFIX_FIELDS,
  type DiskFields,
  type Disks,
  type StartCell,
  type StartModel,
  type TypedCell,
} from '#model/start.ts';
import type { Scenario } from '#model/trace.ts';
import { isEmptyRow, readRow, toHalfWidth, writeRow } from './row-text.ts';
import { tableSentence } from '#app/share/strings/en-table.ts';
import { startStrings } from './strings/en.ts';
import { reasonText } from './warning.ts';

/** The editor draws every cell. Longer logs need a file. */
export const MAX_TYPED_ENTRIES = 1000;

export interface Row {
  readonly text: string;
  /** The disk's other fields. Those that are missing are filled in. */
  readonly fields: DiskFields;
  readonly isStopped: boolean;
  /** The index of the first cell, if the row is only the end of a Raft log. */
  readonly firstIndex?: number;
  /** See `leftOutFacts`. */
  readonly facts?: readonly string[] | undefined;
}

export interface StartContext {
  readonly plugin: ProtocolPlugin;
  readonly model: StartModel;
  readonly scenario: Scenario;
  /** Typing must not wait for a search. */
  readonly isTyping?: boolean;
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
  const value: Plain = /^\d{1,15}$/.test(text) ? Number(text) : isEmptyRow(text) ? null : text;
  return { ...row, fields: text === '' ? without(row.fields, [name]) : { ...row.fields, [name]: value } };
}

/** Leaves out the values that filling-in restores, so that they follow later edits. */
export function rowsOf({ plugin, model, scenario }: StartContext): readonly Row[] {
  const env = envOf(plugin.protocol, scenario, scenario.servers[0]!);
  const diskOf = (all: Disks, id: NodeId) => (all[id] ?? {}) as DiskFields;
  const cellFields = Object.keys(model.toDisk([]));
  let disks = model.fill(scenario.disks, env);
  const isEditable = scenario.servers.every((id) => model.cellsOf(diskOf(disks, id), env).length <= MAX_TYPED_ENTRIES);
  const bare = Object.fromEntries(Object.keys(disks).map((id) => [id, without(diskOf(disks, id), model.fields)]));
  const expanded = isEditable ? model.expand(bare, env).disks : {};
  const isRestored = (id: NodeId) =>
    model.fields.every((name) => diskOf(expanded, id)[name] === diskOf(disks, id)[name]);
  if (scenario.servers.every(isRestored)) disks = bare;
  for (const id of isEditable ? scenario.servers.toReversed() : [])
    for (const [name, value] of Object.entries(without(diskOf(disks, id), cellFields))) {
      if (PREFIX_FIELDS.includes(name)) continue;
      if (typeof value !== 'number' && !model.fields.some((field) => field === name)) continue;
      const fewer = { ...disks, [id]: without(diskOf(disks, id), [name]) };
      if (diskOf(model.fill(fewer, env), id)[name] === value) disks = fewer;
    }
  const rows = scenario.servers.map((id, place) => ({
    text: writeRow(model.kind, model.cellsOf(diskOf(disks, id), env)),
    fields: without(diskOf(disks, id), cellFields),
    isStopped: scenario.stopped?.includes(id) === true,
    facts: scenario.leftOutFacts?.[place],
  }));
  return asTails(model, rows, env) ?? rows;
}

/** The rows without their snapshots, or null unless those are exactly the prefix that the lab would assume. */
function asTails(model: StartModel, rows: readonly Row[], env: Env): readonly Row[] | null {
  if (rows.some(({ fields }) => fields['snapshot'] == null)) return null;
  const tails = rows.map((row): Row => {
    const { index } = row.fields['snapshot'] as { readonly index?: number };
    return {
      ...row,
      fields: without(row.fields, PREFIX_FIELDS),
      ...(index !== undefined && { firstIndex: index + 1 }),
    };
  });
  const { disks } = model.expand(toDisks(model, tails, env), env, true);
  const prefixOf = (disk: Plain = {}): string =>
    JSON.stringify(PREFIX_FIELDS.map((name) => (disk as DiskFields)[name]));
  return env.servers.every((id, place) => prefixOf(disks[id]) === prefixOf(rows[place]!.fields)) ? tails : null;
}

function toDisks(model: StartModel, rows: readonly Row[], { servers }: Env): Disks {
  const disks = rows.map(({ text, fields, firstIndex }, place) => {
    const cells = readRow(model.kind, text);
    return [servers[place]!, { ...fields, ...(cells.length > 0 && model.toDisk(cells, firstIndex)) }] as const;
  });
  return Object.fromEntries(disks.filter(([, disk]) => Object.keys(disk).length > 0));
}

const invalid = (cell: StartCell, text: Sentence): RowProblem => ({ isContradiction: false, text, cells: [cell] });

function findUnreadable(model: StartModel, { text, fields }: Row, env: Env, limit: number): RowProblem | null {
  const cells = readRow(model.kind, text);
  if (cells.length > limit)
    return invalid(
      [env.self, -1],
      sentence((language) => startStrings[language].tooLong(limit)),
    );
  const isSecondPromise = ({ id, value }: TypedCell): boolean =>
    value === '' && model.epochOf(id, env) !== model.epochOf(`${(fields['promised'] ?? id) as string}`, env);
  const at = cells.findIndex((cell) => model.epochOf(cell.id, env) === 0 || isSecondPromise(cell));
  if (at < 0) return null;
  const typed = text.slice(cells[at]!.from, cells[at]!.to);
  return invalid(
    [env.self, at],
    sentence((language) => startStrings[language].unreadable[model.kind](typed)),
  );
}

function findInvalid({ plugin, model }: StartContext, text: string, disk: DiskFields, env: Env): RowProblem | null {
  const errorIn = (fields: DiskFields): Sentence | null => {
    try {
      plugin.protocol.format(fields, env);
      return null;
    } catch (error) {
      return errorSentence(error);
    }
  };
  const error = errorIn(disk);
  if (error === null) return null;
  const cells = readRow(model.kind, text).slice(0, MAX_TYPED_ENTRIES);
  const errorUpTo = (at: number) => errorIn({ ...disk, ...model.toDisk(cells.slice(0, at + 1)) });
  return invalid([env.self, cells.findIndex((_cell, at) => errorUpTo(at)?.en === error.en)], error);
}

/** Exams often write a log as 1123, which is also a valid single term. */
function hintAtSpaces({ kind }: StartModel, rows: readonly Row[]): readonly Sentence[] {
  const logs = kind === 'logs' ? rows.map(({ text }) => readRow(kind, text)) : [];
  const joined = logs.flat().find(({ id, value }) => value === undefined && /^[1-9]{2,}$/.test(id));
  const isSuspect = joined !== undefined && logs.every(({ length }) => length <= 1);
  return isSuspect ? [tableSentence(['joinedTerms', joined.id, joined.id.split('').join(' ')])] : [];
}

export interface ReadStart {
  /** It has no plan, and has disks only if every row is valid. */
  readonly scenario: Scenario;
  readonly problem: RowProblem | null;
  readonly assumed: readonly Sentence[];
}

function withServerCount(plugin: ProtocolPlugin, scenario: Scenario, count: number): Scenario {
  if (count === scenario.servers.length) return scenario;
  if (scenario.sites) return withLayout(plugin, scenario, resizeLayout(scenario, count));
  return isOwnCluster(plugin, scenario)
    ? withClusterSize(plugin, scenario, count, { total: count })
    : resized(plugin, scenario, count);
}

/** `limit` is the most entries in a row. */
export function readRows(context: StartContext, rows: readonly Row[], limit = MAX_TYPED_ENTRIES): ReadStart {
  const { plugin, model, scenario: base } = context;
  const { stopped: _, leftOutFacts: __, ...sized } = withServerCount(plugin, base, rows.length);
  const stopped = sized.servers.filter((_id, place) => rows[place]!.isStopped);
  const bare: Scenario = { ...sized, plan: [], disks: {}, ...(stopped.length > 0 && { stopped }) };
  const env = envOf(plugin.protocol, bare, bare.servers[0]!);
  const findInRows = (find: (row: Row, own: Env) => RowProblem | null): RowProblem | undefined =>
    bare.servers.flatMap((self, place) => find(rows[place]!, { ...env, self }) ?? [])[0];
  const unreadable = findInRows((row, own) => findUnreadable(model, row, own, limit));
  if (unreadable !== undefined) return { scenario: bare, problem: unreadable, assumed: [] };
  const { disks: given, assumed, unplaced } = model.expand(toDisks(model, rows, env), env, context.isTyping);
  const problem = unplaced
    ? invalid([unplaced[0], 0], tableSentence(['unplaced', ...unplaced]))
    : findInRows(({ text }, own) => findInvalid(context, text, (given[own.self] ?? {}) as DiskFields, own));
  if (problem !== undefined) return { scenario: bare, problem, assumed: [] };
  const disks = model.fill(given, env);
  const found = model.findContradiction(disks, env);
  const scenario = { ...bare, disks, leftOutFacts: rows.map(({ facts = [] }) => facts) };
  const promisers = bare.servers.filter(
    (_id, place) => model.kind === 'votes' && readRow('votes', rows[place]!.text)[0]?.value === '',
  );
  return {
    scenario,
    assumed: [
      ...(promisers.length > 0 ? [tableSentence(['promises', promisers])] : []),
      ...hintAtSpaces(model, rows),
      ...assumed.map(tableSentence),
    ],
    problem: found && {
      isContradiction: true,
      text: sentence((language) => reasonText(found, language)),
      cells: found.cells,
    },
  };
}
