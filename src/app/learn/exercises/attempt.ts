/** Evaluates a branch as an attempt at an exercise. Used by both the page and `consensus-lab grade`. */
import type { Branch } from '#app/run/branch.ts';
import { watchGoal } from '#checks/goals/evaluate.ts';
import { actionsBetween } from '#checks/goals/checked-run.ts';
import { obstaclesOf, type Obstacle } from '#checks/goals/obstacles.ts';
import { parseGoal } from '#checks/goals/syntax/parse.ts';
import { print } from '#model/text.ts';
import type { Scripted } from '#model/trace.ts';
import { lastSeq, type Exercise } from './exercise.ts';
import { addedLines, scenarioChange, startOf, type StartChange } from './start-change.ts';

export interface Standing {
  /** How the starting run was changed, if it was. Any change invalidates the attempt. */
  readonly changed: StartChange | null;
  /** The moment at which the branch reaches the goal. */
  readonly reached: number | null;
  /** The number of actions up to that moment, or up to the requested one if the goal is not reached. */
  readonly actions: number;
  /** Why the goal can no longer be reached, if that is certain. */
  readonly obstacle: Obstacle | null;
}

const UNTRIED: Standing = { changed: null, reached: null, actions: 0, obstacle: null };

/**
 * Returns a function that evaluates the attempt at a moment, by default the latest. The branch may grow between calls.
 */
export function watchAttempt(exercise: Exercise, branch: Branch): (cursor?: number) => Standing {
  const changed = scenarioChange(exercise, branch.scenario);
  if (changed !== null) return () => ({ ...UNTRIED, changed });
  const start = startOf(exercise, branch.scenario);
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

/**
 * Returns a function that lists the manual choices and the added plan lines executed so far. Each call updates the same
 * list.
 */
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
