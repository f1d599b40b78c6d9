/** The contents of a shared run and the result of opening one, common to links and files. */
import { pluginNamed, tryShared } from '#app/plugins/plugins.ts';
import type { Origin } from './origin.ts';
import { relevantCorrections } from '#model/network-corrections.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { parse } from '#model/text.ts';
import type { Scenario, Scripted, Trace } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { correctionsAfter, NEWEST_FORMAT } from './format.ts';
import type { OmittedFixes, Provenance } from './provenance.ts';
import { assemble, problemIn, wholeNumber, type ScenarioParts } from './scenario.ts';
import type { LoadError } from './strings/load-error.ts';
import { detailed } from './strings/strings.ts';
import { completeStart } from './complete-start.ts';

/**
 * The fixes that a link or file runs without, because they are newer than its format. Returns null if the format
 * changes nothing. Rules and settings that the file names itself are its author's choice, and so are those of a built-
 * in scenario, which is saved in an older format if it switches off the newest fixes.
 */
function omittedFixes(
  plugin: ProtocolPlugin,
  { format, parts, length, isScenario }: ParsedRun,
  scenario: Scenario,
): OmittedFixes | null {
  const rules = plugin.rules.filter(({ id, since = 1 }) => since > format && parts.off?.includes(id) !== true);
  const applicable = plugin.presets?.settingsFor(scenario.config) ?? plugin.protocol.settings;
  const settings = applicable.flatMap(({ key, value, later }) =>
    later === undefined || later.since <= format || later.before === value || parts.settings?.[key] !== undefined
      ? []
      : [{ key, value: later.before, current: value }],
  );
  const missing = isScenario === true ? correctionsAfter(plugin.protocol, format) : [];
  const corrections = relevantCorrections(missing, false).length;
  if (rules.length + settings.length + corrections === 0) return null;
  const isBuiltIn = plugin.scenarios.some(
    ({ scenario: { plan, off, config } }) =>
      rules.every(({ id }) => off.includes(id)) &&
      settings.every(({ key, value }) => config[key] === value) &&
      JSON.stringify(plan) === JSON.stringify(scenario.plan),
  );
  if (isBuiltIn && corrections === 0) return null;
  return {
    format,
    newest: NEWEST_FORMAT,
    isScenario: length === 0,
    rules: rules.map(({ id }) => id),
    settings,
    corrections,
  };
}

/** A run and the user's position in it. */
export interface Shared {
  readonly trace: Trace;
  /** The number of the event on screen. */
  readonly position: number;
  /** The `signature` of the run's last world, or null if it is unknown. */
  readonly checksum: string | null;
  /** A free-text description. Only files have one. */
  readonly about?: string;
  readonly provenance?: Provenance;
  /** The checkpoint from which the trace counts its events. Links and files always count from the start. */
  readonly origin?: Origin | undefined;
}

/** What could be recovered, and the first error. If `shared` is null, nothing could be recovered. */
export type Opened =
  | {
      readonly plugin: ProtocolPlugin;
      readonly shared: Shared;
      readonly loadError: LoadError | null;
      readonly omittedFixes?: OmittedFixes;
    }
  | { readonly plugin: null; readonly shared: null; readonly loadError: LoadError };

/** One line of a script, before its choice is parsed. */
export type ScriptLine = readonly [seq: number, at: Millis, choice: string];

/** What a link or file contains, before it is checked. */
export interface ParsedRun {
  readonly format: number;
  readonly protocol: string;
  readonly parts: ScenarioParts;
  /** True for a scenario file, whose start is completed from format 6 on. A saved run starts exactly as it says. */
  readonly isScenario?: boolean;
  readonly script: readonly ScriptLine[];
  readonly length: number;
  readonly checksum: string | null;
  readonly position: number;
}

/** Puts the notes before those that the run already has. */
export function withStartNotes(shared: Shared, notes: readonly Sentence[]): Shared {
  if (notes.length === 0) return shared;
  const { provenance } = shared;
  return { ...shared, provenance: { ...provenance, startNotes: [...notes, ...(provenance?.startNotes ?? [])] } };
}

/** Marks a run that a search has found, unless all its settings have their defaults. */
export function asFinding(plugin: ProtocolPlugin, shared: Shared): Shared {
  const { config } = shared.trace.scenario;
  if (plugin.protocol.settings.every(({ key, value }) => (config[key] ?? value) === value)) return shared;
  return { ...shared, provenance: { ...shared.provenance, hasRandomSettings: true } };
}

export function notOpened(loadError: LoadError): Opened {
  return { plugin: null, shared: null, loadError };
}

/**
 * Builds a run from parsed input. If the scenario has errors, its valid parts are kept but the script is dropped,
 * because it was written for a different scenario. Otherwise the script is kept up to its first invalid line.
 */
export async function openParsed(
  plugins: readonly PluginSource[],
  said: ParsedRun,
  maxLength: number = LIMITS.moments,
): Promise<Opened> {
  const plugin = await pluginNamed(plugins, said.protocol);
  if ('kind' in plugin) return notOpened(plugin);
  const hasTypedDisks = said.isScenario === true && plugin.startModel !== undefined && said.parts.disks !== undefined;
  const start = hasTypedDisks
    ? await (await import('./file-start.ts')).readFileStart(plugin, said.parts, said.format)
    : null;
  if (start !== null && 'kind' in start) return notOpened(start);
  const { scenario: written, loadErrors } = assemble(plugin, start?.parts ?? said.parts, said.format);
  const scenario = said.isScenario && said.format >= 6 ? await completeStart(plugin, written) : written;
  const withNotes = (shared: Shared): Shared => withStartNotes(shared, start?.notes ?? []);
  const [first] = loadErrors;
  if (first !== undefined) {
    return {
      plugin,
      shared: withNotes({ trace: { version: 1, scenario, script: [], length: 0 }, position: 0, checksum: null }),
      loadError: first,
    };
  }
  const { script, loadError } = read(plugin, said.script);
  const found: LoadError[] = loadError === null ? [] : [loadError];
  const cut = loadError === null ? Infinity : (script.at(-1)?.[0] ?? -1) + 1;
  const length = Math.min(cut, wholeNumber(found, 'length', said.length, [0, maxLength], 0));
  const position = wholeNumber(found, 'position', said.position, [0, maxLength], length);
  const trace: Trace = { version: 1, scenario, script, length };
  const stuck = await tryShared(plugins, trace);
  if (stuck !== null) return notOpened(stuck);
  const fixes = omittedFixes(plugin, said, scenario);
  return {
    plugin,
    shared: withNotes({
      trace,
      position: Math.min(position, length),
      checksum: found.length > 0 ? null : said.checksum,
    }),
    loadError: found[0] ?? null,
    ...(fixes === null ? {} : { omittedFixes: fixes }),
  };
}

function read(
  plugin: ProtocolPlugin,
  lines: readonly ScriptLine[],
): { readonly script: readonly Scripted[]; readonly loadError: LoadError | null } {
  const script: Scripted[] = [];
  for (const [index, [seq, at, text]] of lines.entries()) {
    const [lastSeq, lastAt] = script.at(-1) ?? [-1, 0];
    const detail = problemIn(() => {
      if (!Number.isSafeInteger(seq) || seq <= lastSeq) return detailed((strings) => strings.outOfOrder(seq, lastSeq));
      if (!Number.isSafeInteger(at) || at < lastAt) return detailed((strings) => strings.backInTime(at));
      const choice = parse(text);
      if ('keepsCuts' in choice) return detailed((strings) => strings.onlyInPlan);
      if (choice.type === 'request' && plugin.protocol.operates?.(choice.command) !== true)
        plugin.commands.parse(choice.command);
      script.push([seq, at, choice]);
      return null;
    });
    if (detail !== null) return { script, loadError: { kind: 'bad-choice', line: index + 1, detail } };
  }
  return { script, loadError: null };
}
