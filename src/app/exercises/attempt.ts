/** One branch as an attempt at an exercise. The page and `lab grade` both check by this. */
import type { Branch } from '#app/run/branch.ts';
import { watchGoal } from '#checks/goals/evaluate.ts';
import { actionsBetween } from '#checks/goals/checked-run.ts';
import { obstaclesOf, type Obstacle } from '#checks/goals/obstacles.ts';
import { parseGoal } from '#checks/goals/syntax/parse.ts';
import { print } from '#model/text.ts';
import type { Scripted } from '#model/trace.ts';
import { lastSeq, type Exercise } from './exercise.ts';
import { addedLines, scenarioChange, type StartChange } from './start-change.ts';

export interface Standing {
  /** With another start nothing counts. */
  readonly changed: StartChange | null;
  /** The moment at which the branch reaches the goal. */
  readonly reached: number | null;
  /** Up to that moment, or else to the one that was asked for. */
  readonly actions: number;
  /** Why the goal cannot be reached from there, where that is certain. */
  readonly obstacle: Obstacle | null;
}

const UNTRIED: Standing = { changed: null, reached: null, actions: 0, obstacle: null };

/** How the attempt stands at a moment, the newest by default. The branch may grow between calls. */
export function watchAttempt(exercise: Exercise, branch: Branch): (cursor?: number) => Standing {
  const changed = scenarioChange(exercise, branch.scenario);
  if (changed !== null) return () => ({ ...UNTRIED, changed });
  const { start } = exercise;
  const from = lastSeq(start);
  const actionsSoFar = collectActions(branch, addedLines(start.scenario, branch.scenario));
  const run = { ...branch, script: actionsSoFar() };
  const past = (script: readonly Scripted[]) =>
    script
      .filter(([seq]) => seq < from)
      .map(([seq, at, choice]) => `${seq} ${at} ${print(choice)}`)
      .join('\n');
  const goal = exercise.goal === '' ? null : parseGoal(exercise.goal);
  const reaches = goal === null ? null : watchGoal(goal, run, from);
  const obstacles = (goal === null ? [] : obstaclesOf(goal)).map(([name, formula]) => ({
    name,
    comes: watchGoal(formula, run, from),
  }));
  return (cursor = lastSeq(branch)) => {
    if (past(actionsSoFar()) !== past(start.script)) return { ...UNTRIED, changed: 'past' };
    const reached = reaches?.() ?? null;
    const obstacle = reached === null ? obstacles.find(({ comes }) => comes(cursor) !== null) : undefined;
    return {
      changed: null,
      reached,
      actions: actionsBetween(run, from, reached ?? cursor).length,
      obstacle: obstacle?.name ?? null,
    };
  };
}

/** Choices made by hand, and the lines added to the plan as they are carried out: one list, which each call brings up to date. */
function collectActions({ moments, script, scenario }: Branch, added: ReadonlySet<number>): () => readonly Scripted[] {
  const actions: Scripted[] = [];
  let [seq, nextManual] = [0, 0];
  return () => {
    for (; seq < moments.length - 1; seq += 1) {
      const { planned } = moments[seq]!.world;
      const manual = script[nextManual]?.[0] === seq ? script[nextManual++] : undefined;
      if (added.has(planned) && moments[seq + 1]!.world.planned > planned)
        actions.push([seq, ...scenario.plan[planned]!]);
      else if (manual !== undefined) actions.push(manual);
    }
    return actions;
  };
}
