/**
 * Converts between the places of a run and their written form, such as `event 57`. These functions simulate the branch
 * as far as they need, so it must not be the one on screen.
 */
import { MOST_EVENTS_AHEAD, type Reading } from '#app/narration/rounds/reading.ts';
import { conclusionsOf, endOfStart, readingOf } from '#app/narration/rounds/stops.ts';
import type { Place, Remark } from '#app/play/handout.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { parseWhere } from '#app/share/remark-lines.ts';
import { cachedPerObject } from '#base/maps.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { AFTER_PLAN_MS } from '#model/plan-lines.ts';
import type { Round } from '#model/story/story.ts';

/** A run that has more rounds than this after an event counts as endless, as it is under traffic. */
export const MAX_ROUNDS = 300;

/** It is fixed when first asked for, so that a link cannot make the page simulate without end. */
export const lastEventOf = cachedPerObject((branch: Branch) => branch.moments.length - 1 + MOST_EVENTS_AHEAD);

export function whereOf(place: Place | null): string {
  if (place === null) return 'unplaced';
  return { start: 'start', round: `event ${place.to}`, conclusion: `conclusion ${place.to}` }[place.kind];
}

/** Increases in reading order. */
export function rankOf({ kind, to }: Place): number {
  return { start: 0, round: to, conclusion: to + 0.5 }[kind];
}

export function inReadingOrder(remarks: readonly Remark[]): readonly Remark[] {
  const rank = ({ place }: Remark): number => (place ? rankOf(place) : Number.MAX_VALUE);
  return remarks.toSorted((a, b) => rank(a) - rank(b));
}

export function startOf(branch: Branch): Place {
  const { servers, clients } = branch.scenario;
  // The start is known to be over only from the event that follows it.
  playOn(branch, Infinity, servers.length + clients.length + 1);
  return { kind: 'start', to: endOfStart(branch), at: 0 };
}

/** Returns null if the run ends before event `to`. */
export function placeAt(branch: Branch, to: number, kind: 'round' | 'conclusion' = 'round'): Place | null {
  if (to > lastEventOf(branch)) return null;
  const start = startOf(branch);
  if (kind === 'round' && to <= start.to) return start;
  const moment = playOn(branch, Infinity, to).moments[to];
  return moment === undefined ? null : { kind, to, at: moment.world.now };
}

/** Returns null if the run has no such moment. */
export async function findPlace(branch: Branch, text: string): Promise<Place | null> {
  const where = parseWhere(text) ?? { kind: 'unplaced' };
  switch (where.kind) {
    case 'unplaced':
      return null;
    case 'start':
      return startOf(branch);
    case 'event':
      return placeAt(branch, where.value);
    case 'conclusion': {
      const event = placeAt(branch, where.value);
      return event && ((await findConclusion(branch, event.to)) ?? event);
    }
    case 'end':
      return (await findConclusion(branch, afterLastAction(branch))) ?? findEndOfLongRun(branch);
    case 'time': {
      const reading = await readingOf(branch, FIXED_LANGUAGE);
      let round = reading.after(branch, 0);
      while (round !== null && round.at < where.value) round = reading.after(branch, round.to);
      return round && placeAt(branch, round.to);
    }
  }
}

/** The conclusion of a plan with many rounds. If they never end, as under traffic, it is the last round soon after the plan. */
async function findEndOfLongRun(branch: Branch): Promise<Place | null> {
  const until = Math.max(branch.scenario.plan.at(-1)?.[0] ?? 0, branch.script.at(-1)?.[1] ?? 0) + AFTER_PLAN_MS;
  const last = lastEventOf(branch);
  const seq = playOn(branch, until, last).moments.findLastIndex(({ world }) => world.now <= until && world.seq <= last);
  const round = (await readingOf(branch, FIXED_LANGUAGE)).latest(branch, seq)?.round;
  return (await findConclusion(branch, seq)) ?? placeAt(branch, round?.to ?? 0);
}

export function afterLastAction({ script }: Branch): number {
  return (script.at(-1)?.[0] ?? -1) + 1;
}

/** The rounds that end after event `seq`, up to a limit. */
export function* roundsAfter(reading: Reading, branch: Branch, seq: number): Generator<Round> {
  let round = reading.after(branch, seq);
  for (let count = 0; round !== null && count < MAX_ROUNDS; count++) {
    yield round;
    round = reading.after(branch, round.to);
  }
}

/** The conclusion that the run reaches from event `seq` before the user's next action, or null if there is none. */
export async function findConclusion(branch: Branch, seq: number): Promise<Place | null> {
  const whole = await readingOf(branch, FIXED_LANGUAGE);
  const action = branch.script.find(([after]) => after >= seq)?.[0] ?? Infinity;
  const [reading, played] = action === Infinity ? [whole, branch] : [whole.copy(), cutAfter(branch, action)];
  const last = [...roundsAfter(reading, played, seq)].at(-1) ?? reading.latest(played, seq)?.round;
  const told = last?.to ?? startOf(branch).to;
  // A reading looks only a limited way beyond the branch, so the branch is played to the last round first.
  if (told > action || placeAt(branch, told) === null || reading.after(played, told) !== null) return null;
  const settled = (await conclusionsOf(whole)).settle(played, told);
  const acted = (branch.script.findLast(([after]) => after < seq)?.[0] ?? -1) + 1;
  return placeAt(branch, Math.min(action, Math.max(acted, settled)), 'conclusion');
}
