/** Evaluates a branch as an attempt at an exercise. Used by both the page and `consensus-lab grade`. */
import { placesIn } from '#app/play/repeat/cast.ts';
import { removeNodes } from '#app/play/start/other-nodes.ts';
import { latestAt, upcoming, type Branch } from '#app/run/branch.ts';
import { watchGoal } from '#checks/goals/evaluate.ts';
import type { CheckedRun } from '#checks/checked-run.ts';
import { actionsBetween } from '#checks/goals/actions.ts';
import { obstaclesOf, type Obstacle } from '#checks/goals/obstacles.ts';
import { parseGoal } from '#checks/goals/syntax/parse.ts';
import { nodesOf, renameNodes } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Scripted } from '#model/trace.ts';
import { lastSeq, type Exercise } from './exercise.ts';
import { addedLines, hasOtherOptions, scenarioChange, startOf, withNodesOf, type StartChange } from './start-change.ts';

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
  const added = addedLines(withNodesOf(exercise, start.scenario, branch.scenario), branch.scenario);
  const actionsSoFar = collectActions(branch, added);
  const run = { ...branch, script: actionsSoFar() };
  const isVaried = hasOtherOptions(start, branch.scenario);
  const watchers = new Map<number, (cursor: number) => Standing>();
  return (cursor = lastSeq(branch)) => {
    const actions = actionsSoFar();
    const from = startByEvent(start, actions) ?? (isVaried ? startByTime(start, branch, actions) : null);
    if (from === null) return { ...UNTRIED, changed: 'past' };
    if (!watchers.has(from)) watchers.set(from, watchFrom(exercise, run, from));
    return watchers.get(from)!(cursor);
  };
}

/** The event at which the student took over, or null if the actions before it are not those of the start. */
function startByEvent(start: Branch, actions: readonly Scripted[]): number | null {
  const from = lastSeq(start);
  const past = (script: readonly Scripted[]) =>
    script
      .filter(([seq]) => seq < from)
      .map(([seq, at, choice]) => `${seq} ${at} ${print(choice)}`)
      .join('\n');
  return past(actions) === past(start.script) ? from : null;
}

/** Like `startByEvent`, for a run whose rules or settings lead to other events, messages and nodes. */
function startByTime(start: Branch, branch: Branch, actions: readonly Scripted[]): number | null {
  const { now } = start.moments.at(-1)!.world;
  if (branch.moments.at(-1)!.world.now < now && (upcoming(branch)?.[0] ?? Infinity) <= now) return null;
  const [given, [own]] = [actions.slice(0, start.script.length), actions.slice(start.script.length)];
  const places = placesIn(start, branch);
  const rename = (id: NodeId): NodeId => places?.get(id) ?? id;
  const taught = start.script.map(([seq, at, choice]): Scripted => [seq, at, renameNodes(choice, rename)]);
  const [were, are] = [start.scenario.servers.map(rename), branch.scenario.servers];
  const unshared = [...were, ...are].filter((id) => !were.includes(id) || !are.includes(id));
  const textOf = (choice: Choice): string =>
    'packet' in choice ? `${choice.type} ${nodesOf(choice).join()}` : print(removeNodes(choice, unshared));
  const describe = (script: readonly Scripted[]) =>
    script.map(([, at, choice]) => `${at} ${textOf(choice)}`).join('\n');
  if (describe(given) !== describe(taught) || (own !== undefined && own[1] < now)) return null;
  return Math.min(latestAt(branch, now), own?.[0] ?? Infinity);
}

function watchFrom(exercise: Exercise, run: CheckedRun, from: number): (cursor: number) => Standing {
  const goal = exercise.goal === '' ? null : parseGoal(exercise.goal);
  const reaches = goal === null ? null : watchGoal(goal, run, from);
  const obstacles = (goal === null ? [] : obstaclesOf(goal)).map(([name, formula]) => ({
    name,
    comes: watchGoal(formula, run, from),
  }));
  return (cursor) => {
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
