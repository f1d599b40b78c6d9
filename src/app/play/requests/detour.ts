/** Whether the user has departed from the scenario, which decides the controls that the narration offers. */
import { remainingLines } from './script.ts';
import type { Controller } from '#app/play/stepping/controller.ts';

/** Whether the user has left a built-in scenario or a guide. In an exercise, their actions are the answer. */
export function hasLeftStory({ lab, narrated, guide: player }: Controller): boolean {
  if (player !== null) return player.hasStrayed || player.store.getState().phase === 'elsewhere';
  const { scenarioId, branch, cursor } = lab.store.getState();
  return narrated.kind === 'free' && scenarioId !== null && (branch.script[0]?.[0] ?? Infinity) < cursor;
}

export function canStopScript(controller: Controller): boolean {
  const state = controller.lab.store.getState();
  const hasActed = controller.narrated.kind === 'free' && (state.branch.script[0]?.[0] ?? Infinity) < state.cursor;
  return (hasActed || hasLeftStory(controller)) && controller.can.simulate && remainingLines(state).length > 0;
}
