/** Simulates a copy of the run to find when a guide's next stops occur. */
import { goalTest, type GoalTest } from '#checks/goals/goals.ts';
import { simulate } from '#app/run/simulate.ts';
import type { Option, Question, Stop } from '#model/story/guide.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { cutAfter, extend, type Branch } from '#app/run/branch.ts';

export interface Arrival {
  /** The index of the stop. */
  readonly index: number;
  readonly seq: number;
  readonly at: Millis;
  /** The node that acts at this event. */
  readonly node: NodeId | null;
  /** A run that contains the event, which the run on screen may not have reached. */
  readonly branch: Branch;
}

export interface Forecast {
  readonly arrivals: readonly Arrival[];
  /** The first option that comes true and when, or null if none does. */
  readonly answer: { readonly option: number; readonly seq: number } | null;
}

/** The number of events between checks of the clock. */
const SLICE = 50;

/**
 * Finds the stops from `next` onwards that occur between `cursor` and virtual time `until`. Yields regularly, so that
 * the page stays responsive.
 */
export function* lookAhead(
  branch: Branch,
  cursor: number,
  { stops, next, question = null }: { stops: readonly Stop[]; next: number; question?: Question | null },
  until: Millis,
): Generator<undefined, Forecast> {
  const tests = stops.map(({ when }) => goalTest(when));
  const options = question?.options.map(optionTest) ?? [];
  const arrivals: Arrival[] = [];
  let answer: Forecast['answer'] = null;
  let [wanted, was] = [next, branch.moments[cursor]!.world];
  for (const [run, seq] of eventsAfter(branch, cursor)) {
    const moment = run.moments[seq]!;
    const { now } = moment.world;
    if (now > until || wanted >= stops.length) break;
    const at = { moment, was, checkState: run.checkStates[seq]! };
    const chosen: number =
      answer === null && wanted >= (question?.before ?? 0) ? options.findIndex((test) => test(at)) : -1;
    if (chosen >= 0) answer = { option: chosen, seq };
    const index = reached(stops, tests, wanted, (test) => test(at));
    if (index !== null) {
      arrivals.push({ index, seq, at: now, node: moment.node, branch: run });
      wanted = index + 1;
    }
    was = moment.world;
    if (seq % SLICE === 0) yield;
  }
  const otherwise = question?.options.findIndex(({ comes }) => comes === 'else') ?? -1;
  if (answer === null && otherwise >= 0 && wanted >= stops.length)
    answer = { option: otherwise, seq: arrivals.at(-1)?.seq ?? cursor };
  return { arrivals, answer };
}

function optionTest({ comes, between: [from, to] = [0, Infinity] }: Option): GoalTest {
  if (comes === 'else') return () => false;
  const test = goalTest(comes);
  return (at) => at.moment.world.now >= from && at.moment.world.now <= to && test(at);
}

/** Yields the moments after `cursor`: first the known ones, then newly simulated ones. */
function* eventsAfter(branch: Branch, cursor: number): Generator<readonly [Branch, seq: number]> {
  const { moments } = branch;
  for (let seq = cursor + 1; seq < moments.length; seq += 1) yield [branch, seq];
  const copy = cutAfter(branch, moments.length - 1);
  for (const moment of simulate(copy, copy.moments.at(-1)!.world)) {
    extend(copy, moment);
    yield [copy, copy.moments.length - 1];
  }
}

/** Returns the stop that was reached, which is the next one or a later one if those before it are optional. */
function reached(
  stops: readonly Stop[],
  tests: readonly GoalTest[],
  next: number,
  comes: (test: GoalTest) => boolean,
): number | null {
  for (let index = next; index < stops.length; index += 1) {
    if (comes(tests[index]!)) return index;
    if (stops[index]!.maybe !== true) return null;
  }
  return null;
}
