/**
 * Random runs by their names: `raft/storm/12`, or `raft/scramble/3/pre-vote` with a rule off. They are made of the
 * settings, commands and scenarios that there were when the runs were saved, so that further ones change no seed here.
 */
import { randomVariant } from '#checks/fuzz/random-variant.ts';
import { variation } from '#checks/fuzz/variation.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { textOf } from './saved.ts';

interface Inputs {
  /** With their defaults. */
  readonly settings: { readonly [key: string]: Plain };
  readonly commands: readonly string[];
  /** Where each scenario ends, virtual ms. */
  readonly lessons: { readonly [id: string]: number };
}

const INPUTS = JSON.parse(textOf('random-inputs.json')) as { readonly [protocol: string]: Inputs };

/** The plugin as random runs knew it. `scenarios`: the saved ones by their names. */
export function withSavedScenarios(plugin: ProtocolPlugin, scenarios: ReadonlyMap<string, Scenario>): ProtocolPlugin {
  const { protocol } = plugin;
  const { settings, commands, lessons: presets } = INPUTS[protocol.name]!;
  return {
    ...plugin,
    protocol: {
      ...protocol,
      settings: Object.entries(settings).map(
        ([key, value]) => ({ ...protocol.settings.find((one) => one.key === key)!, value }) as Setting,
      ),
    },
    commands: { ...plugin.commands, examples: commands },
    scenarios: Object.entries(presets).map(([id, until]) => ({
      id,
      scenario: scenarios.get(`${protocol.name}/${id}`)!,
      until,
      violates: null,
    })),
  };
}

export async function generatedRun(plugin: ProtocolPlugin, name: string): Promise<RandomTest> {
  const [, generator, seed, rule] = name.split('/');
  const off = rule === undefined ? [] : [rule];
  switch (generator) {
    case 'storm':
      return (await plugin.randomTests())(Number(seed), off);
    case 'scramble':
      return randomVariant(plugin, Number(seed), off);
    case 'variation':
      return variation(plugin, Number(seed), off);
    default:
      throw new Error(`${name}: there is no generator ${generator}`);
  }
}
