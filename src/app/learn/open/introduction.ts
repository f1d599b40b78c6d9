/** The introduction: a guide to the first story that plays by itself. */
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { playRounds } from '#app/play/stepping/play-rounds.ts';
import { CLOSED } from '#app/screen/drawers.ts';
import { rememberUnfinishedVisit, rememberVisit } from '#app/screen/visit.ts';
import { INTRODUCTION, type Guide } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { lead } from './guide.ts';

/** With reduced motion, it waits for Next round. */
export async function startIntroduction(lab: Lab): Promise<void> {
  const controller = controllerOf(lab);
  const { plugin } = lab.store.getState();
  const { scenario, id, until } = openingScenario(plugin);
  // It is read round by round, even by those who otherwise watch events.
  lab.screen.drawers.setState(CLOSED);
  lab.screen.playRate.setState(1, true);
  const loading = { kind: 'loading', isIntroduction: true } as const;
  const player = await controller.whileLoading(async () => {
    // With a copy, the story counts as another run, and gets its own entry in the browser's history.
    await lab.open(plugin, { ...scenario }, id);
    if (controller.activity !== loading) return null;
    return lead(lab, (language) => loadGuide(plugin, language), { until, showsSetUp: true, isIntroduction: true });
  }, loading);
  if (player === null || !isWatched(lab)) return rememberVisit();
  recordVisit(lab);
  player.store.subscribe(({ phase, step }, before) => {
    const isTaskDone = before.phase === 'task' && phase === 'going' && step === before.step;
    // The stores are still notifying their subscribers.
    if (isTaskDone && controller.isAnimated) queueMicrotask(() => playRounds(controller, true, { restsFirst: true }));
  });
  if (controller.isAnimated) playRounds(controller, true);
}

async function loadGuide(plugin: ProtocolPlugin, language: Language): Promise<Guide> {
  return (await plugin.guides!(INTRODUCTION))[language][INTRODUCTION]!;
}

function isWatched(lab: Lab): boolean {
  return controllerOf(lab).isIntroducing && lab.store.getState().page === null;
}

/** The visit is unfinished until the visitor reaches the end or leaves, in whatever way. */
function recordVisit(lab: Lab): void {
  rememberUnfinishedVisit();
  const stop = controllerOf(lab).subscribe(() => {
    if (isWatched(lab)) return;
    stop();
    rememberVisit();
  });
}
