/** Finds what a run starts from: a protocol, a built-in scenario, a link or a file. */
import type { FormerCode } from '#app/share/current-code.ts';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { printAsTyped } from '#app/share/typed-plan.ts';
import { nearestName } from '#base/nearest-name.ts';
import { DEFAULT_UNTIL, usualParts } from '#library/run.ts';
import { partsOf } from '#library/scenario-parts.ts';
import { shortName } from '#model/own-name.ts';
import { AFTER_PLAN_MS } from '#model/plan-lines.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { BadInput, listedProtocols, pluginOf, pluginsOf, type Context } from './command.ts';
import { isLink, openInput, warnOfOldFormat, type Whole } from './input.ts';
import { isCodeFile } from './own-file.ts';
import { findPreset, presetAt, refuseScenario, type FoundPreset } from './presets.ts';
import { recordingIn, scenarioForNewRun, type Recording } from './recording.ts';
import { matchProtocol } from './synonyms.ts';
import { cli } from './strings/strings.ts';
import type { RunFlags } from './run-flags.ts';

/** The scenario that the flags modify: the default one, a preset, or one from a file. */
export interface Base {
  /** A built-in scenario, which is adapted to the nodes and settings that the flags give. */
  readonly builtIn?: Scenario;
  readonly plugin: ProtocolPlugin;
  readonly parts: ScenarioParts;
  readonly until: Millis;
  /** The link or file. The caller must keep its further runs, or warn of them. */
  readonly input?: Whole | undefined;
  /** A file's own scenario. */
  readonly opened?: Scenario;
  readonly formerCode?: FormerCode | undefined;
  readonly recording?: Recording | undefined;
  /** See `Whole.names`. */
  readonly names?: readonly string[] | undefined;
}

export async function baseOf(context: Context, flags: RunFlags, positionals: readonly string[]): Promise<Base> {
  const extra = positionals[flags.scenario === undefined ? 2 : 1];
  if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchForRun(extra));
  const [first, scenario = flags.scenario] = positionals;
  if (scenario !== undefined) return baseNamed(context, scenario, first);
  if (first === undefined) throw new BadInput(cli.wrong.noProtocol(listedProtocols(context)));
  if (!isCodeFile(first)) {
    if (isFileOrLink(first)) return baseNamed(context, first);
    const { name } = await matchProtocol(context.plugins, first);
    // Looking for a scenario loads every protocol, which a misspelt protocol should not wait for.
    const isProtocol = name !== undefined || nearestName(first, listedProtocols(context)) !== null;
    const found = isProtocol ? undefined : findPreset(await pluginsOf(context, undefined), first);
    if (found !== undefined) return baseOfPreset(found);
  }
  const plugin = await pluginOf(context, first);
  return { plugin, parts: usualParts(plugin), until: DEFAULT_UNTIL };
}

export function isFileOrLink(word: string): boolean {
  return isLink(word) || /[./\\]|^-$/.test(word);
}

function baseOfPreset({ plugin, preset }: FoundPreset): Base {
  return { plugin, builtIn: preset.scenario, parts: partsOf(preset.scenario), until: preset.until };
}

async function baseNamed(context: Context, name: string, protocol?: string): Promise<Base> {
  const plugins = protocol === undefined && isFileOrLink(name) ? [] : await pluginsOf(context, protocol);
  const found = findPreset(plugins, name) ?? (await presetAt(context, name));
  if (found === undefined && !isFileOrLink(name)) refuseScenario(plugins, name);
  const base = found === undefined ? await baseInFile(context, name, plugins[0]) : baseOfPreset(found);
  const its = base.plugin.protocol.name;
  if (protocol !== undefined && its !== plugins[0]!.protocol.name)
    throw new BadInput(cli.wrong.otherProtocol(name, shortName(its), protocol));
  return base;
}

async function baseInFile(context: Context, name: string, plugin: ProtocolPlugin | undefined): Promise<Base> {
  const opened = await openInput(context, name, plugin);
  if (opened.shared.measure !== undefined) context.warn(cli.ignored.loadTest);
  const recording = recordingIn(opened);
  if (recording === undefined) warnOfOldFormat(context, opened);
  return {
    plugin: opened.plugin,
    ...fieldsOfFile(opened.shared.trace.scenario),
    until: DEFAULT_UNTIL,
    recording,
    formerCode: opened.formerCode,
    names: opened.names,
    input: opened,
  };
}

function fieldsOfFile(opened: Scenario): Pick<Base, 'parts' | 'opened'> {
  return { parts: { ...partsOf(opened), plan: opened.plan.map(printAsTyped) }, opened };
}

/** A recording's plan runs with the current code, for at least as long as it did, and beyond its last action. */
export function baseForNewRun(base: Base): Base {
  const { recording } = base;
  if (recording === undefined) return base;
  const lastActionAt = recording.shared.trace.script.at(-1)?.[1] ?? 0;
  const until = Math.max(base.until, recording.matches ? recording.endsAt : 0, lastActionAt + AFTER_PLAN_MS);
  return { ...base, ...fieldsOfFile(scenarioForNewRun(recording)), until };
}
