import type { Lab } from '#app/lab.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { playOrWait } from '#app/play/compare/play-or-wait.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { PluginSource } from '#model/plugin.ts';

/** Restarts whatever is on screen without the user's actions, in a way that can be undone. */
export async function startAgain(lab: Lab, plugins: readonly PluginSource[]): Promise<void> {
  const { activity } = controllerOf(lab);
  if (activity.kind === 'exercise') return activity.player.restart();
  if (activity.kind === 'lesson') {
    const { lesson } = activity.player;
    const { openLesson } = await import('#app/learn/open/lesson.ts');
    return openLesson(lab, plugins, lesson, { hideWhy: lesson.hideWhy, canUndo: true });
  }
  const comparison = comparisonOf(lab).getState();
  if (comparison !== null) return comparison.restart().then(() => playOrWait(lab));
  const { plugin, branch, scenarioId, original } = lab.store.getState();
  const { origin, scenario } = branch;
  if (origin !== undefined) {
    const { openSecond } = await import('#app/tool-pages/load/open-second.ts');
    return openSecond(lab, plugin, { scenario, duration: origin.duration }, origin.world.now);
  }
  const preset = plugin.scenarios.find(({ id }) => id === scenarioId);
  if (preset === undefined) return lab.open(plugin, scenario, original, true).then(() => playOrWait(lab));
  // A guide's tasks discard the rest of the plan, and may change the rules on which its captions depend.
  const again = activity.kind === 'guide' ? preset.scenario : { ...scenario, plan: preset.scenario.plan };
  return beginScenario(lab, plugin, { ...preset, scenario: again });
}
