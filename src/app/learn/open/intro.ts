import type { Lab } from '#app/lab.ts';
import { IntroPlayer } from '#app/learn/guide/intro-player.ts';
import type { Language } from '#model/language.ts';
import { followLanguage } from './language.ts';

/** Plays the scenario on screen as the introduction. It has a screen of its own, which loads no controller. */
export async function startIntro(lab: Lab): Promise<IntroPlayer> {
  const { plugin, scenarioId, language } = lab.store.getState();
  const { id, until } = plugin.scenarios.find((one) => one.id === scenarioId)!;
  const make = async (wanted: Language) => (await plugin.guides!(id))[wanted][id]!;
  const player = new IntroPlayer(lab, await make(language), { until, ended: () => stopTranslating() });
  const translate = followLanguage(lab, language, make, (guide) => player.translate(guide));
  const stopTranslating = lab.store.subscribe(() => void translate());
  player.attach();
  await player.begin();
  return player;
}
