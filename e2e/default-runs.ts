/** The scenarios that a new user sees first, and the events at which their picture and explanation need the most room. */
import { viewOf } from '#app/plugins/plugin-view.ts';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { encodeLink } from '#app/share/codec.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, type ScenarioPreset } from '#model/scenario-preset.ts';

/** A subject's stories or, if it has none, the scenario with which it opens. */
export function firstScenariosOf(plugin: ProtocolPlugin): readonly ScenarioPreset[] {
  const stories = plugin.scenarios.filter(({ isStory }) => isStory);
  return stories.length > 0 ? stories : [openingScenario(plugin)];
}

export interface DefaultRun {
  /** The link, including its `#`. It opens at the last event. */
  readonly link: string;
  readonly length: number;
  /** The events that need the most room, in ascending order. */
  readonly fullest: readonly number[];
}

export async function defaultRunOf(plugin: ProtocolPlugin, preset: ScenarioPreset): Promise<DefaultRun> {
  const branch = play(plugin, preset);
  const { scenario, moments, checkStates } = branch;
  const view = viewOf(plugin, 'en');
  const pictures = moments.map((moment, seq) => mainPanelOf(view, view.panels(moment, checkStates[seq]!.observed)));
  const sentences = pictures.map((panel) => (panel !== undefined && 'lines' in panel ? panel.lines : ''));
  const notes = moments.map(({ effects, node }) =>
    effects.map((effect) =>
      effect.type === 'note' ? plugin.strings.en.notes[effect.note]?.(effect.with, node ?? '', []) : null,
    ),
  );
  const length = moments.length - 1;
  const trace = { version: 1, scenario, script: [], length } as const;
  const { fragment } = await encodeLink(plugin, { trace, position: length, checksum: null });
  const fullest = new Set([pictures, sentences, notes].map(indexOfLongest));
  return { link: `#${fragment}`, length, fullest: [...fullest].toSorted((a, b) => a - b) };
}

function play(plugin: ProtocolPlugin, { scenario, until }: ScenarioPreset): Branch {
  const branch = firstBranch(plugin, scenario);
  const schedule = clockScheduler(scenario);
  for (;;) {
    const { world } = branch.moments.at(-1)!;
    const next = schedule(world);
    if (next === null || next[0] > until) return branch;
    extend(branch, apply(plugin.protocol, scenario, world, next[1], next[0]));
  }
}

function indexOfLongest(values: readonly unknown[]): number {
  const lengths = values.map((value) => JSON.stringify(value ?? '').length);
  return lengths.lastIndexOf(Math.max(...lengths));
}
