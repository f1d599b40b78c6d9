/** Finds built-in scenarios by name or by their address in the page, and plays a scenario for commands that need a run. */
import { repairLink } from '#app/share/link-repair.ts';
import type { Shared } from '#app/share/shared.ts';
import { parseScenarioAddress } from '#app/site/address/site-address.ts';
import { matchName } from '#base/names.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil, scriptScheduler } from '#kernel/schedule.ts';
import { withSuggestion } from '#library/input.ts';
import { isOwnPlugin } from '#model/own-tests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { presetNamed, type ScenarioPreset } from '#model/scenario-preset.ts';
import { presetUnderName } from '#model/preset-versions.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import { LIMITS, type World } from '#model/world.ts';
import { BadInput, pluginOf, type Context } from './command.ts';
import { isMissing } from './file-text.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

export interface FoundPreset {
  readonly plugin: ProtocolPlugin;
  readonly preset: ScenarioPreset;
}

/** Throws BadInput if several of the plugins have a scenario of this name. */
export function findPreset(plugins: readonly ProtocolPlugin[], typed: string): FoundPreset | undefined {
  const known = plugins.flatMap(({ scenarios }) => scenarios.flatMap(({ id, also = [] }) => [id, ...also]));
  const titles = plugins.filter(isOwnPlugin).flatMap(({ strings }) => Object.entries(strings.en.scenarios));
  const titled = titles.find(([, { title }]) => !known.includes(typed) && title.toLowerCase() === typed.toLowerCase());
  const name = titled?.[0] ?? matchName(typed, [...new Set(known)]);
  const found = plugins.flatMap((plugin) => {
    const preset = presetNamed(plugin, name);
    return preset === undefined ? [] : [{ plugin, preset: presetUnderName(preset, name) }];
  });
  const protocols = found.map(({ preset }) => preset.scenario.protocol);
  if (protocols.length > 1) throw new BadInput(cli.wrong.severalScenarios(name, protocols));
  const problem = found[0]?.preset.problem;
  if (problem !== undefined) throw new BadInput(problem[LANGUAGE]);
  return found[0];
}

export function refuseScenario(plugins: readonly ProtocolPlugin[], name: string): never {
  const offered = plugins.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));
  throw new BadInput(withSuggestion(cli.wrong.unknownScenario(name, offered), name, offered));
}

/** Opens an address such as `#/raft/figure-7`, or `raft/figure-7` if there is no such file. */
export async function presetAt(context: Context, word: string): Promise<FoundPreset | undefined> {
  const isAddress = /^#|https?:\/\//.test(word) || (/#\/|^[\w-]+\/[\w-]+$/.test(word) && isMissing(context, word));
  const address = isAddress ? parseScenarioAddress(repairLink(word), context.plugins) : null;
  if (address === null) return undefined;
  const plugins = [await pluginOf(context, address.protocol)];
  return findPreset(plugins, address.scenario) ?? refuseScenario(plugins, address.scenario);
}

/** The run opens at its end, which is `world`. */
export function playScenario(
  { protocol }: ProtocolPlugin,
  scenario: Scenario,
  until: Millis,
  events: number = LIMITS.moments,
  actions: readonly Scripted[] = [],
): { readonly shared: Shared; readonly world: World } {
  const script = actions.filter(([seq, at]) => seq < events && at <= until);
  const scheduler = scriptScheduler(script, clockSchedulerUntil(scenario, until));
  let world!: World;
  for (const moment of play(protocol, scenario, scheduler, events)) world = moment.world;
  const length = world.seq;
  return { shared: { trace: { version: 1, scenario, script, length }, position: length, checksum: null }, world };
}
