/** Steps through a built-in scenario with the page's own Next round, and records what each press shows. */
import type { Lab } from '#app/lab.ts';
import { foldingOf } from '#app/play/stepping/folding.ts';
import { foldBefore } from '#app/play/stepping/presses.ts';
import { roundAt, runWithStop } from '#app/play/stepping/round-at.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { assert } from '#base/assert.ts';
import { goalTest } from '#checks/goals/goals.ts';
import type { Goal } from '#model/story/guide.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Round } from '#model/story/story.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';

const MAX_PRESSES = 50;

export interface Press {
  readonly round: Round;
  /** The sentence on screen. */
  readonly text: string;
  /** The rounds that the press passed through. */
  readonly folded: readonly Round[];
}

/**
 * A written guide's opening caption counts as a press. The list ends before a task or the conclusion, at the scenario's end,
 * or with the first press for which `isLast` is true.
 */
export async function pressesOf(
  plugin: ProtocolPlugin,
  id: string,
  isLast: (press: Press) => boolean = () => false,
): Promise<readonly Press[]> {
  const preset = presetOf(plugin, id);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  const player = controllerOf(lab).guide;
  const reading = await readingOf(lab.store.getState().branch, 'en');
  const presses: Press[] = [];
  for (let isShown = (player?.rank ?? 0) > 0; presses.length === 0 || !isLast(presses.at(-1)!); isShown = false) {
    if (!isShown) await nextRound(controllerOf(lab), { isAnimated: false });
    const { branch, cursor, problem } = lab.store.getState();
    if (problem !== null) throw new Error(problem.detail);
    if (controllerOf(lab).isConcluded || (player?.waits ?? branch.moments[cursor]!.world.now > preset.until)) break;
    const round = roundAt(reading, branch, cursor, runWithStop(controllerOf(lab), branch, cursor))?.round;
    if (round === undefined) continue;
    const text = player?.captionAt(cursor)?.say || round.text;
    presses.push({ round, text, folded: foldBefore(foldingOf(controllerOf(lab), reading), cursor) });
  }
  lab.dispose();
  return presses;
}

/** Presses Next round, or Show me at a guide's task. */
export async function pressOn(lab: Lab): Promise<void> {
  const player = controllerOf(lab).guide;
  await player?.ready();
  await (player?.store.getState().phase === 'task'
    ? player.showHow()
    : nextRound(controllerOf(lab), { isAnimated: false }));
  await player?.ready();
}

/** The event at which the page first stops once the scenario's main event has happened. */
export async function stopOfMainEvent(plugin: ProtocolPlugin, id: string): Promise<number> {
  return stopAfter(plugin, id, [(await plugin.roundTable!()).en.mainEvents![id]!].flat());
}

/** The event at which the page first stops once these goals have come true in order. */
export async function stopAfter(plugin: ProtocolPlugin, id: string, events: readonly Goal[]): Promise<number> {
  const preset = presetOf(plugin, id);
  const goals = events.map(goalTest);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  for (let presses = 0, seq = 1; goals.length > 0; presses++) {
    assert(presses < MAX_PRESSES, `${id} does not reach its main event`);
    await pressOn(lab);
    const { branch, cursor } = lab.store.getState();
    for (; seq <= cursor; seq++) {
      const step = {
        moment: branch.moments[seq]!,
        was: branch.moments[seq - 1]!.world,
        checkState: branch.checkStates[seq]!,
      };
      while (goals[0]?.(step)) goals.shift();
    }
  }
  const { cursor } = lab.store.getState();
  lab.dispose();
  return cursor;
}
