/**
 * The conclusions that a run had reached before later actions. Whoever watches it again stops at them, as its author did.
 * They are derived from the run, so a link need not record them, and they are not rounds.
 */
import { readingTime } from '#app/learn/guide/pace.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { conclusionsOf } from '#app/narration/rounds/stops.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { startsOfActions } from '#app/run/user-actions.ts';
import { cachedPerObject } from '#base/maps.ts';
import { joinSentences } from '#base/prose.ts';
import type { Ending, Round } from '#model/story/story.ts';
import type { Moment } from '#model/world.ts';
import { MOST_LINES } from './line-limit.ts';
import type { Modes } from './modes.ts';
import { trafficIn } from './traffic.ts';

/** `to` is the event that it describes. */
export interface EarlierConclusion extends Pick<Round, 'to' | 'at'> {
  readonly ending: Ending;
  /** The real ms that its reader needs. */
  readonly timeToRead: () => number;
}

/** By the event of the action that followed. Proving that no round would have come takes a long look ahead. */
const endingsOf = cachedPerObject((_: Reading) => new WeakMap<Moment, Ending | null>());

/** The event after which the next action was taken, if that is `seq` or later. */
function nextAction(branch: Branch, seq: number): number | undefined {
  const script = branch.script.filter(([at]) => at < branch.moments.length - 1);
  return startsOfActions(branch, script).find(([at]) => at >= seq)?.[0];
}

/** Like `Reading.ending`, but it ignores the actions that follow event `seq`. */
export function endingAt(reading: Reading, branch: Branch, seq: number): Ending | null {
  const action = nextAction(branch, seq);
  const round = reading.after(branch, seq);
  if (action === undefined || round === null) return reading.ending(branch, seq);
  if (round.to <= action) return null;
  const [endings, key] = [endingsOf(reading), branch.moments[action + 1]!];
  if (!endings.has(key)) endings.set(key, reading.copy().ending(cutAfter(branch, action), seq));
  return endings.get(key) ?? null;
}

/** The conclusion that lies between event `from` and the round that ends at event `to`, if the run had settled there. */
export async function conclusionBetween(
  modes: Modes,
  reading: Reading,
  from: number,
  to: number,
): Promise<EarlierConclusion | null> {
  const { branch } = modes.lab.store.getState();
  const action = modes.isFreePlay && modes.hasActionFrom(from) ? nextAction(branch, from) : undefined;
  if (action === undefined || action >= to || trafficIn(branch.moments[action]!.world).length > 0) return null;
  const last = reading.latest(branch, action)?.round.to;
  if (last === undefined || last > from) return null;
  // A guide's task or summary takes the place of the conclusion.
  if (modes.guide?.marks.on(branch).some(({ moment }) => moment.world.seq >= last)) return null;
  const ending = endingAt(reading, branch, from);
  if (ending === null) return null;
  const conclusions = await conclusionsOf(reading);
  const played = cutAfter(branch, action);
  const settled = conclusions.settle(played, last);
  if (settled > action) return null;
  const event = Math.max(from, settled);
  const timeToRead = (): number => {
    const { conclusion } = conclusions.at(branch, event, ending);
    return readingTime(joinSentences([conclusion, ...conclusion.facts.slice(0, MOST_LINES)].map(({ text }) => text)));
  };
  return { to: event, at: branch.moments[event]!.world.now, ending, timeToRead };
}
