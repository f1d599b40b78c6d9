/**
 * Can it go on for ever without progress? The question to a plugin in a small cluster, and the answer as a run that
 * can be replayed.
 */
import { StateGraph } from '#checks/explore/graph.ts';
import { lasso, runWithoutGoal, type Lasso } from '#checks/explore/liveness.ts';
import { Successors, type Path } from '#checks/explore/space.ts';
import { play } from '#kernel/replay.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setup } from '#model/search-config.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { LivenessSpace } from './liveness-space.ts';
import { CHOICE_INTERVAL, Replay } from './trace.ts';
import { decompose } from './worlds.ts';

export interface LivenessQuestion {
  readonly setup: Setup;
  /** Properties of the kind `sometimes`: one of them should be seen. */
  readonly goals: readonly string[];
  /** Timers fire at any moment, not only when nothing else is left to happen. */
  readonly early: boolean;
  /** States that are held at the most. */
  readonly states: number;
}

/**
 * reached: in every run that is fair. lasso: not in one that goes round for ever, or ends. unreached: not within PATIENCE
 * steps of a scheduler that takes what has waited for longest. unknown: not found either way among the states that were held.
 */
export interface LivenessAnswer {
  /** What was asked for. */
  readonly goals: readonly string[];
  readonly verdict: 'reached' | 'lasso' | 'unreached' | 'unknown';
  /** States that were held. */
  readonly states: number;
  /** What happens, step by step. A lasso without a loop: nothing is left that must happen. */
  readonly stem: readonly string[];
  readonly loop: readonly string[];
  /** The stem, and the loop twice. */
  readonly trace: Trace | null;
}

/** Steps that a fair scheduler is given. */
const STEP_LIMIT = 500;

/** What should be seen in the end, as the plugin says it: its own goals, or the last property of the kind `sometimes`. */
export function goalsOf({ properties, search }: ProtocolPlugin): readonly string[] {
  return (
    search.goals ??
    properties
      .filter(({ kind }) => kind === 'sometimes')
      .slice(-1)
      .map(({ name }) => name)
  );
}

/** The answer, proven by a replay where there is a run. */
export function checkLiveness(
  plugin: ProtocolPlugin,
  { setup, goals, early, states }: LivenessQuestion,
): LivenessAnswer {
  const space = new LivenessSpace(plugin, setup, goals, early);
  const graph = new StateGraph(space, states, (verdict) => verdict > 0);
  const answer = (
    verdict: LivenessAnswer['verdict'],
    run: Lasso | null,
    trace: Trace | null = null,
  ): LivenessAnswer => ({
    goals,
    verdict,
    states: graph.size,
    trace,
    stem: run === null ? [] : actionsOf(space, run.stem),
    loop: run === null ? [] : actionsOf(space, run.loop),
  });
  const found = lasso(graph);
  if (found === null) return answer('reached', null);
  if (found !== 'unknown') {
    const trace = traceOf(plugin, space, found);
    return trace === null ? answer('unknown', null) : answer('lasso', found, trace);
  }
  const run = runWithoutGoal(graph, STEP_LIMIT);
  if (run === null || run === 'unknown') return answer('unknown', null);
  const lonely: Lasso = { stem: run, loop: { states: run.states.slice(-space.width), actions: [] } };
  const trace = traceOf(plugin, space, lonely);
  return trace === null ? answer('unknown', null) : answer('unreached', lonely, trace);
}

function actionsOf(space: LivenessSpace, { states, actions }: Path): readonly string[] {
  return actions.map((action, i) => space.describe(states, i * space.width, action));
}

/** The run in a real world; null: it is not what the search says, for the loop does not come again, or the goal does. */
function traceOf(plugin: ProtocolPlugin, space: LivenessSpace, { stem, loop }: Lasso): Trace | null {
  const again = secondRound(space, loop);
  if (again === null) return null;
  const actions = [...stem.actions, ...loop.actions, ...again];
  const shadow = new Replay(space);
  const choices = actions.map((action) => shadow.take(action));
  const { nodes, scenario } = space.cluster;
  const rounds = [0, 1, 2].map((round) => stem.actions.length + round * loop.actions.length);
  for (const pace of [CHOICE_INTERVAL, 0]) {
    const script = choices.map((choice: Choice, i): Scripted => [nodes.length + i, (i + 1) * pace, choice]);
    const trace: Trace = { version: 1, scenario, script, length: nodes.length + script.length };
    if (isProven(plugin, space, trace, actions, rounds)) return trace;
  }
  return null;
}

/** The actions that lead once more through the shapes of a loop, from its end. */
function secondRound(space: LivenessSpace, { states, actions }: Path): readonly number[] | null {
  const { width } = space;
  let state = states.slice(actions.length * width);
  const out = new Successors(width);
  const again: number[] = [];
  for (let i = 1; i <= actions.length; i++) {
    out.clear();
    space.expand(state, 0, out);
    const shape = space.shape(states, i * width);
    const way = [...Array(out.count).keys()].find(
      (one) => out.verdicts[one] === 0 && space.shape(out.words, one * width) === shape,
    );
    if (way === undefined) return null;
    again.push(out.actions[way]!);
    state = out.words.slice(way * width, (way + 1) * width);
  }
  return again;
}

/** Replayed by the kernel: no goal is seen, and after each of the `rounds` things have the same shape. */
function isProven(
  plugin: ProtocolPlugin,
  space: LivenessSpace,
  { scenario, script, length }: Trace,
  actions: readonly number[],
  rounds: readonly number[],
): boolean {
  const { nodes } = space.cluster;
  const state = new Int32Array(space.width);
  const shapes = new Set<number>();
  let observed = plugin.observer.initial(scenario);
  let still = space.plugin.observer.initial(scenario);
  let rest = space.faults.begin;
  let was: World | null = null;
  for (const moment of play(plugin.protocol, scenario, scriptScheduler(script, clockScheduler(scenario)), length)) {
    if (was !== null) {
      const before = was;
      observed = plugin.observer.observe(observed, moment, before);
      still = space.verdicts.observe(still, moment, before);
      if (space.plugin.properties.some((property) => property.check(moment, before, observed) !== null)) return false;
    }
    was = moment.world;
    const taken = was.seq - nodes.length;
    if (taken > 0) rest = space.spent(rest, actions[taken - 1]!);
    if (!rounds.includes(taken)) continue;
    decompose(space, was, still, rest, state, 0);
    shapes.add(space.shape(state, 0));
  }
  return was?.seq === length && shapes.size === 1;
}
