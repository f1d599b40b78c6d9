/** Plays and tells the scenarios of a user's protocol. */
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import type { Language } from '#model/language.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { traceUntil } from '#model/trace.ts';
import { playUntil } from '#testing/languages/run-texts.ts';

const MAX_EVENTS = 5_000;

export async function tellOwnRun(
  plugin: OwnPlugin,
  { scenario, until }: Pick<ScenarioPreset, 'scenario' | 'until'>,
  language: Language = 'en',
) {
  const branch = playUntil(plugin, scenario, until, MAX_EVENTS);
  const told = await tellRun(plugin, traceUntil(scenario, [], branch.moments.length - 1), language);
  const stage = (await plugin.stageView!())[language];
  const sent = branch.moments.flatMap(({ effects }) => effects.filter((effect) => effect.type === 'send'));
  return {
    branch,
    told,
    texts: told.rounds.map(({ text }) => text),
    labels: sent.map(({ message }) => stage.message(message)?.text),
    /** What the stage shows of a server after an event, which is the last one by default. */
    shown: (id: string, seq = -1) =>
      stage.server(branch.moments.at(seq)!.world.nodes[id]!, id, branch.checkStates.at(seq)!.observed),
  };
}
