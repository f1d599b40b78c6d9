/**
 * Finds where two runs differ. The first difference is exact. After it, nearly every event differs, so later
 * differences are milestones that the other run does not have at about the same time. Runs of different protocols are
 * compared only by milestones.
 */
import { cutAfter, latestAt, type Branch } from '#app/run/branch.ts';
import { checkGuarantee } from '#app/run/checkers/guarantee.ts';
import { needsCheck } from '#checks/checked-run.ts';
import { hasEnded } from '#checks/properties.ts';
import { playEvent } from '#app/run/simulate.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Language } from '#model/language.ts';
import { isSamePlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { isFull } from '#app/run/stored-size.ts';
import { eventTitle, isSameEvent, whatDiffers } from './first-event.ts';
import { isSharedSituation } from './meanings.ts';
import { MILESTONE_KINDS, milestonesAt, type Milestone } from './milestones.ts';
import { mapPair, otherSide, SIDES, type Pair, type Side } from './pair.ts';
import { slices } from '#hosts/event-loop.ts';
import { comparisonStrings } from './strings/en.ts';

export interface Difference {
  readonly kind: 'event' | Milestone['kind'];
  readonly at: Millis;
  /** The event in each run at which the difference appears. */
  readonly events: Pair<number>;
  readonly sentence: string;
}

/** Milestones at most this far apart count as simultaneous. The value is a few message delays, in virtual ms. */
const TOLERANCE_MS = 50;
/** Runs are simulated ahead in steps of this length, in virtual ms. */
const STRIDE_MS = 250;

/** Extends a branch in place, up to the given time, the event limit, or a violation that ends the run. */
export async function computeUntil(branch: Branch, until: Millis): Promise<void> {
  const { plugin, scenario, moments } = branch;
  const [clock, pause] = [clockSchedulerUntil(scenario, until), slices()];
  while (!isFull(branch) && !hasEnded(plugin, branch.checkStates.at(-1)!)) {
    const next = clock(moments.at(-1)!.world);
    if (next === null) return;
    playEvent(branch, next);
    if (needsCheck(branch)) await checkGuarantee(branch);
    await pause();
  }
}

/** Yields differences in time order, at most one per millisecond. Simulates ahead lazily, on copies of the branches. */
export async function* differences(runs: Pair<Branch>, until: Millis, language: Language): AsyncGenerator<Difference> {
  const scan = new Scan(runs, language);
  const pause = slices();
  for (let from = 0; from <= until && !scan.isOverAt(from); from += STRIDE_MS) {
    yield* await scan.upTo(Math.min(until, from + STRIDE_MS - 1));
    await pause();
  }
}

class Scan {
  private readonly branches: Pair<Branch>;
  private readonly language: Language;
  private readonly sameProtocol: boolean;
  /** For each run, its milestones by kind and subject, and the number of events scanned so far. */
  private readonly known = mapPair(SIDES, () => ({ read: 0, byTopic: new Map<string, Milestone[]>() }));
  private pending: (Milestone & { readonly side: Side })[] = [];
  private equalEvents = 0;
  private latest: Difference | null = null;

  constructor(runs: Pair<Branch>, language: Language) {
    this.branches = mapPair(runs, (branch) => cutAfter(branch, branch.moments.length - 1));
    this.language = language;
    this.sameProtocol = isSamePlugin(runs[0].plugin, runs[1].plugin);
  }

  /** Whether either run hits the event limit before this time. */
  isOverAt(time: Millis): boolean {
    return this.branches.some((branch) => isFull(branch) && branch.moments.at(-1)!.world.now < time);
  }

  /** The differences since the last call. */
  async upTo(until: Millis): Promise<readonly Difference[]> {
    for (const side of SIDES) await this.read(side, until + TOLERANCE_MS);
    const rank = ({ kind }: Milestone) => MILESTONE_KINDS.indexOf(kind);
    const due = this.pending.filter(({ at }) => at <= until).sort((a, b) => a.at - b.at || rank(a) - rank(b));
    this.pending = this.pending.filter(({ at }) => at > until);
    const found: Difference[] = [];
    if (this.sameProtocol && this.latest === null) {
      this.latest = this.firstEvent(until);
      if (this.latest === null) return [];
      found.push(this.latest);
    }
    for (const milestone of due) {
      if (milestone.at <= (this.latest?.at ?? -1)) continue;
      const difference = this.unmatched(milestone, milestone.side);
      if (difference === null) continue;
      found.push(difference);
      this.latest = difference;
    }
    return found.filter(({ at }) => !this.isOverAt(at));
  }

  private async read(side: Side, until: Millis): Promise<void> {
    const [branch, known] = [this.branches[side], this.known[side]];
    await computeUntil(branch, until);
    for (const last = latestAt(branch, until); known.read < last; known.read++)
      for (const milestone of milestonesAt(branch, known.read + 1, this.language)) {
        const others = known.byTopic.get(topicOf(milestone)) ?? [];
        others.push(milestone);
        known.byTopic.set(topicOf(milestone), others);
        this.pending.push({ ...milestone, side });
      }
  }

  private firstEvent(until: Millis): Difference | null {
    const { branches, language } = this;
    for (; ; this.equalEvents++) {
      const seq = this.equalEvents + 1;
      const times = mapPair(branches, ({ moments }) => moments[seq]?.world.now ?? Infinity);
      const at = Math.min(...times);
      if (at > until) return null;
      if (times[0] === times[1] && isSameEvent(branches, seq)) continue;
      const texts =
        times[0] === times[1]
          ? whatDiffers(branches, seq, language)
          : mapPair(branches, (branch, side) => (times[side] === at ? eventTitle(branch, seq, language) : null));
      const events = mapPair(times, (time) => (time === at ? seq : seq - 1));
      return { kind: 'event', at, events, sentence: comparisonStrings[language].difference(at, texts) };
    }
  }

  private unmatched(milestone: Milestone, side: Side): Difference | null {
    const { kind, at, seq, value, text, absent } = milestone;
    const strings = comparisonStrings[this.language];
    const others = this.known[otherSide(side)].byTopic.get(topicOf(milestone)) ?? [];
    const plugins = mapPair(this.branches, ({ plugin }) => plugin);
    if (kind === 'sighting' && !this.sameProtocol && !isSharedSituation(...plugins, milestone.subject)) return null;
    const tolerance = this.latest === null ? 0 : TOLERANCE_MS;
    // Each protocol formats its decisions differently.
    const anyValue = kind === 'decision' && !this.sameProtocol;
    if (others.some((other) => Math.abs(other.at - at) <= tolerance && (anyValue || other.value === value)))
      return null;
    const last = others.findLast((other) => other.at <= at);
    const there = last === undefined ? absent : last.at === at ? last.text : strings.earlier(last.text, last.at);
    return {
      kind,
      at,
      events: mapPair(this.branches, (branch, each) => (each === side ? seq : latestAt(branch, at))),
      sentence: strings.difference(at, side === 0 ? [text, there] : [there, text], side),
    };
  }
}

function topicOf({ kind, subject }: Milestone): string {
  return `${kind} ${subject}`;
}
