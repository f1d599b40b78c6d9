/** Accidents of timing and placement that may explain why two protocols gave their clients different outcomes. */
import type { Branch } from '#app/run/branch.ts';
import type { Operation } from '#checks/history.ts';
import { leaderOf } from '#kernel/plan.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Language } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { canLead, firstElectionIn, type Mismatch } from './mismatches.ts';
import { LETTERS, mapPair, otherSide, SIDES, type Pair, type Side } from './pair.ts';
import { commonRequests, hasSucceeded, nameRequest, type Result } from './results.ts';
import { comparisonStrings } from './strings/en.ts';
import type { Position } from './summary.ts';

/** An older request is waiting for something, instead of going through its protocol's steps. */
const EXCHANGE_DELAYS = 10;

/** Actions keep their times, so one that followed a request in one run can overtake it in a slower protocol. */
export function findLag(ends: Pair<Position>, results: Pair<Result>, language: Language): Mismatch | null {
  for (const pair of commonRequests(...results)) {
    for (const side of SIDES) {
      const [ended, other] = [pair[side], pair[otherSide(side)]];
      if (ended.returned === null || !mayLagMatter(results[side], ended, other)) continue;
      const at = findNextAction(ends[side], ended.returned.seq);
      if (at === undefined || (other.returned?.at ?? Infinity) <= at) continue;
      const { finished, gaveUp } = comparisonStrings[language].mismatch;
      const tell = hasSucceeded(ended) ? finished : gaveUp;
      return { kind: 'timing', text: tell(LETTERS[side], at, nameRequest(results[side], ended, language)) };
    }
  }
  return null;
}

function mayLagMatter({ plugin, firstFault }: Result, ended: Operation, other: Operation): boolean {
  // A more patient client may have waited until the fault was repaired.
  if (!hasSucceeded(ended)) return hasSucceeded(other);
  if (plugin.spec?.reads?.(ended.command)) return false;
  // A write that never succeeds after a fault may be blocked by that fault, instead of being slow.
  return hasSucceeded(other) || firstFault < 0 || firstFault > ended.returned!.seq;
}

/** The time of the user's first action after an event. */
function findNextAction({ branch, cursor }: Position, event: number): Millis | undefined {
  return branch.script.find(([seq]) => seq >= event && seq < cursor)?.[1];
}

/** Election timeouts are random, so an action can meet a leader in one run and an election in the other. */
export function findLateElection(ends: Pair<Position>, language: Language): Mismatch | null {
  if (ends.some((end) => firstElectionIn(end) === null)) return null;
  for (const at of new Set(ends[0].branch.script.map(([, time]) => time))) {
    const states = mapPair(ends, (end) => leadershipAt(end, at));
    const side = SIDES.find((one) => states[one] === 'led' && states[otherSide(one)] === 'electing');
    if (side !== undefined)
      return { kind: 'leader', text: comparisonStrings[language].mismatch.led(LETTERS[side], at) };
  }
  return null;
}

/** Just before the user's actions at that time. Returns null if there are none, or if no leader ever follows. */
function leadershipAt({ branch, cursor }: Position, time: Millis): 'led' | 'electing' | null {
  const [seq] = branch.script.find(([event, at]) => at === time && event < cursor) ?? [];
  if (seq === undefined) return null;
  const wait = branch.moments.slice(seq, cursor + 1).findIndex((moment) => isLed(branch, moment));
  return wait < 0 ? null : wait === 0 ? 'led' : 'electing';
}

function isLed(branch: Branch, { world }: Moment): boolean {
  const leader = leaderOf(branch.plugin.protocol, world);
  return leader !== null && canLead(branch, world, leader);
}

/** Finds a difference that may explain why a request succeeded only on `side`, and that would not matter otherwise. */
export function findAdvantage(
  ends: Pair<Position>,
  requests: Pair<Operation>,
  side: Side,
  language: Language,
): Mismatch | null {
  const strings = comparisonStrings[language].mismatch;
  const places = mapPair(ends, ({ branch: { plugin, moments } }, one) => {
    const { choice, world } = moments[requests[one].invoked.seq]!;
    return { to: choice?.type === 'request' ? choice.to : undefined, leader: leaderOf(plugin.protocol, world) };
  });
  const [own, other] = [places[side], places[otherSide(side)]];
  if (own.to === own.leader && other.to === own.to && other.leader !== null && other.leader !== own.to)
    return { kind: 'leader', text: strings.addressee(LETTERS[side], requests[side].invoked.at, own.to) };
  return findInterruption(ends, requests, language);
}

/** One fault can meet two protocols at different steps of a request, or before one of them has sent it. */
export function findInterruption(
  ends: Pair<Position>,
  requests: Pair<Operation>,
  language: Language,
  ignored: readonly Choice['type'][] = [],
): Mismatch | null {
  const times = SIDES.flatMap((side) => faultsDuring(ends[side], requests[side]))
    .filter(({ choice }) => !ignored.includes(choice!.type))
    .map(({ world }) => world.now);
  if (times.length === 0) return null;
  return { kind: 'timing', text: comparisonStrings[language].mismatch.timing(Math.min(...times)) };
}

function faultsDuring({ branch: { moments }, cursor }: Position, { invoked, returned }: Operation): readonly Moment[] {
  return moments
    .slice(invoked.seq, (returned?.seq ?? cursor) + 1)
    .filter(({ choice }) => CATEGORY[choice!.type] === 'fault')
    .filter(({ world }) => world.now - invoked.at <= EXCHANGE_DELAYS * world.network.latency[1]);
}
