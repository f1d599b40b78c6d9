/** What the picture and the rounds need to know about a run's past. It is no part of a server's state. */
import type { NodeId } from '#model/protocol.ts';
import type { Tally } from '#model/story/story.ts';
import type { Moment, World } from '#model/world.ts';
import { isReached, talliesIn } from '#protocols/own/node/explanations.ts';
import type { Durable, Message, State } from '#protocols/own/node/state.ts';
import { isInterference } from '#protocols/shared/kit/interference.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';

export interface StorySoFar {
  /** The number of requests, faults and repairs. */
  readonly inputs: number;
  /** The timers that servers set when they first start. */
  readonly startTimers: readonly string[];
  /** Each server's count, until it has enough, restarts, or changes its role or term. */
  readonly tallies: { readonly [server: NodeId]: Tally | undefined };
}

type OwnMoment = Moment<State, Message, Durable>;
type OwnWorld = World<State, Message, Durable>;

function tallyAfter(known: Tally | undefined, { node, effects, world }: OwnMoment, was: OwnWorld): Tally | undefined {
  const latest = talliesIn(effects).at(-1);
  if (latest !== undefined) return isReached(latest) ? undefined : latest;
  if (known === undefined) return undefined;
  const [before, after] = [was, world].map(({ nodes }) => memoryOf(nodes[node!])?.display);
  return before && after && before.role === after.role && before.term === after.term ? known : undefined;
}

export function observeStory(known: StorySoFar, moment: OwnMoment, was: OwnWorld): StorySoFar {
  const { choice, node, effects } = moment;
  const isInput = isInterference(choice) || effects.some(({ type }) => type === 'invoke');
  let next = isInput ? { ...known, inputs: known.inputs + 1 } : known;
  if (node === null) return next;
  if (was.nodes[node]!.boots === 0)
    next = { ...next, startTimers: [...next.startTimers, ...Object.keys(moment.world.nodes[node]!.timers)] };
  const tally = tallyAfter(known.tallies[node], moment, was);
  return tally === known.tallies[node] ? next : { ...next, tallies: { ...known.tallies, [node]: tally } };
}
