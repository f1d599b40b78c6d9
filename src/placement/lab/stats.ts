/** Computes what the placement tool shows for a plan after some of its changes. */
import { listAssumptions } from '#placement/assumptions.ts';
import {
  countLoss,
  keepsFailed,
  locateKeys,
  placeCopies,
  shareOfCopiesMoved,
  type Copies,
  type Located,
  type Loss,
} from '#placement/copies.ts';
import { built } from '#placement/build.ts';
import { expectedShares, type ShareForm } from '#placement/closed-forms.ts';
import { balanceOf, disruptionOf, leastBetween, type Balance, type Disruption } from '#placement/measures.ts';
import {
  PlacementError,
  type Figure,
  type LookupStep,
  type Member,
  type Placement,
  type Scheme,
} from '#placement/placement.ts';
import { replicasOf } from '#placement/replicas.ts';
import { givenRing } from '#placement/schemes/given-ring.ts';
import { measureModuloMoves } from '#placement/modulo-moves.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';
import type { Assumption } from '#placement/strings/en-assumptions.ts';
import type { Params } from '#model/protocol.ts';
import { placeArcLabels } from './arc-labels.ts';
import { countNewest, keysOf, type Keys } from './keys.ts';
import { markLoss, markMoves } from './marks.ts';
import { changesHealth, membersAfter, rosterOf, type Pane, type Plan } from './plan.ts';
import { canFollow, solveExercise, type Solution } from './solution.ts';

/** A request for statistics. */
export interface Question {
  readonly plan: Plan;
  /** How many of the plan's changes have been applied. */
  readonly at: number;
  /** A key whose lookup is shown step by step, or null. */
  readonly follow: string | null;
}

export interface Answer {
  readonly question: Question;
  /** One for each pane. */
  readonly paneStats: readonly (PlacementStats | StatsError)[];
}

/** Owners are indices into the plan's roster (`rosterOf`), or -1 for no owner. */
export interface PlacementStats {
  readonly members: readonly Member[];
  /** Each member's index in the roster. */
  readonly places: readonly number[];
  readonly figure: Figure;
  /** Where a ring shows each member's name, as a fraction of a turn. */
  readonly labels: ReadonlyMap<string, number>;
  /**
   * For each key: its position in the figure, its owner, and its owner before the latest change (null if there was no
   * change).
   */
  readonly positions: Float64Array;
  readonly owners: Int32Array;
  readonly before: Int32Array | null;
  /** What happened to each key, as a value of `MARK`. Null if there is neither a change nor a loss to show. */
  readonly marks: Uint8Array | null;
  /** The number of copies per key, the balance of all stored copies, and each member's number of first copies. */
  readonly width: number;
  readonly stored: Balance;
  readonly owned: Float64Array;
  /** The balance of requests, so a key counts as often as it is requested. */
  readonly balance: Balance;
  readonly requests: number;
  /** The owners of the last `count` keys, if the keys ascend. */
  readonly newest: (Balance & { readonly count: number }) | null;
  readonly histogram: Histogram;
  /** The keys that moved, each counted once. In a scheme that keeps its replicas, a failure has only a `loss`. */
  readonly moves: Moves | null;
  readonly loss: Loss | null;
  readonly assumptions: readonly Assumption[];
  readonly bytes: number;
  readonly probes: number;
  /** The milliseconds taken to build the placement and to assign all requests. */
  readonly times: { readonly build: number; readonly assign: number };
  readonly followed: Followed | null;
  /** The answer for each key, if the plan gives positions. */
  readonly exercise: Solution | null;
}

/** The keys that the latest change moved. */
export interface Moves extends Pick<Disruption, 'keys' | 'moved' | 'share'> {
  /** The smallest fraction that had to move to reach the current loads. It is at most `share`. */
  readonly least: number;
  /** The fraction that would move on average if all loads matched the weights exactly, before and after. */
  readonly even: number;
  /** The fraction of all copies that moved. */
  readonly copies: number;
  /** The share that hash mod N would have moved, where N counts the running members. */
  readonly modulo: number;
  /** Keys that moved between two members that the change did not affect. */
  readonly needless: number;
}

/** The distribution of load relative to each member's target. Bin i starts at i × width, inclusive. */
export interface Histogram {
  readonly width: number;
  readonly members: readonly number[];
  /**
   * The expected counts and coefficient of variation, or null if there is no closed form for this scheme and these
   * keys.
   */
  readonly expected: { readonly members: readonly number[]; readonly cv: number } | null;
}

export interface Followed {
  readonly key: string;
  readonly position: number;
  readonly owner: number;
  /** The members that store the key, including the owner. There may be fewer than the plan asks for. */
  readonly replicas: readonly number[];
  readonly steps: readonly LookupStep[];
}

/** Why the statistics could not be computed. */
export interface StatsError {
  readonly id: string;
  readonly params: Params;
}

/** Returns the wall-clock time in milliseconds. Only differences are used. */
export type ReadClock = () => number;

/** A placement that was built, where it puts the keys, and how long that took. */
interface Built extends Located {
  /** The change that led to this placement, as text, or '' if there was none. */
  readonly change: string;
  readonly placement: Placement;
  /** The member that serves each request, as an index into the placement's members. */
  readonly served: Int32Array;
  readonly times: PlacementStats['times'];
  /** The copies under the replica settings that were last asked for. */
  replicated?: { readonly rule: string; readonly copies: Copies };
}

/** The number of bars in a histogram. */
const BINS = 40;
/** The number of keys over which the cost of a lookup is averaged. */
const SAMPLE = 1_000;

/** Computes statistics for a series of requests, and reuses whatever a request has in common with the previous one. */
export class StatsCalculator {
  private readonly watch: ReadClock;
  private beginning = '';
  private keys: Keys = { names: [], asked: new Float64Array(), order: null };
  private requests: readonly string[] = [];
  /** For each pane, the placement after 0, 1, 2 … changes. Load-aware schemes build on the previous placement. */
  private courses: ReadonlyMap<string, Built[]> = new Map();

  /** Each key's hash modulo a number of members, for the baseline of all comparisons. */
  private remainders = new Map<string, Int32Array>();

  constructor(watch: ReadClock) {
    this.watch = watch;
  }

  /** Returns the statistics of each pane, in order. */
  computeStats(question: Question): readonly (PlacementStats | StatsError)[] {
    this.take(question.plan);
    return question.plan.panes.map((pane) => {
      try {
        return this.statsFor(question, pane!);
      } catch (error) {
        if (error instanceof PlacementError) return { id: error.id, params: error.params };
        throw error;
      }
    });
  }

  private take({ keys, members, changes, panes }: Plan): void {
    const beginning = JSON.stringify([keys, members]);
    if (beginning !== this.beginning) {
      [this.beginning, this.courses, this.keys] = [beginning, new Map(), keysOf(keys)];
      this.remainders = new Map();
      const { names, order } = this.keys;
      this.requests = order === null ? names : Array.from(order, (name) => names[name]!);
    }
    const texts = ['', ...changes.map((change) => JSON.stringify(change))];
    this.courses = new Map(
      panes.map((pane) => {
        const known = this.courses.get(nameOf(pane!)) ?? [];
        const other = known.findIndex(({ change }, i) => change !== texts[i]);
        return [nameOf(pane!), other < 0 ? known : known.slice(0, other)];
      }),
    );
  }

  /** Returns the pane's placement after `at` changes, building the earlier ones first. */
  private built(plan: Plan, pane: Pane, at: number): Built {
    const course = this.courses.get(nameOf(pane))!;
    for (let i = course.length; i <= at; i += 1) {
      const start = this.watch();
      const placement = built(schemeOf(plan, pane), membersAfter(plan, i), pane.settings, {
        keys: this.requests,
        before: course[i - 1]?.placement ?? null,
        roster: rosterOf(plan),
      });
      const half = this.watch();
      const { owners: served, segments } = locateKeys(placement, this.requests);
      const times = { build: half - start, assign: this.watch() - half };
      course.push({
        change: i === 0 ? '' : JSON.stringify(plan.changes[i - 1]),
        placement,
        served,
        owners: this.byKey(served),
        segments: this.byKey(segments),
        times,
      });
    }
    return course[at]!;
  }

  /**
   * With bounded loads, requests for one key can go to different members. The first request then determines the key's
   * owner.
   */
  private byKey(served: Int32Array): Int32Array {
    const { order, names } = this.keys;
    if (order === null) return served;
    const owners = new Int32Array(names.length);
    for (let i = order.length - 1; i >= 0; i -= 1) owners[order[i]!] = served[i]!;
    return owners;
  }

  private copiesOf(step: Built, { replicas, apart }: Plan): Copies {
    const rule = `${replicas} ${apart}`;
    if (step.replicated?.rule !== rule)
      step.replicated = { rule, copies: placeCopies(step.placement, this.keys.names, replicas, apart, step) };
    return step.replicated.copies;
  }

  private statsFor({ plan, at, follow }: Question, pane: Pane): PlacementStats {
    const current = this.built(plan, pane, at);
    const previous = at === 0 ? null : this.built(plan, pane, at - 1);
    const { placement, served, times } = current;
    const { members } = placement;
    const { names, order, asked } = this.keys;
    const roster = new Map(rosterOf(plan).map((id, place) => [id, place]));
    const places = placesIn(roster, members);
    const copies = this.copiesOf(current, plan);
    const before = previous && this.copiesOf(previous, plan);
    const history = Array.from({ length: at + 1 }, (_, step) => this.built(plan, pane, step).placement);
    const keeps = placement.scheme.onFailure === 'keep';
    const movesNothing = keeps && changesHealth(plan.changes[at - 1]);
    const movedFrom = movesNothing ? null : before;
    const loss = movesNothing || keepsFailed(placement) ? countLoss(copies) : null;
    const exercise = solveExercise(plan, copies, before);
    const balance = keeps ? balanceOf(copies, asked) : balanceOf({ members, owners: served });
    const count = countNewest(plan.keys);
    return {
      members,
      places,
      figure: renamedFigure(placement.figure, places),
      labels: placeArcLabels(history),
      times,
      balance,
      requests: served.length,
      newest: count === 0 ? null : { count, ...balanceOf({ members, owners: copies.owners.slice(-count) }) },
      width: copies.width,
      stored: balanceOf({ members, owners: copies.holders }),
      owned: balanceOf(copies.homes).loads,
      histogram: histogramOf(balance, order === null && !exercise ? expectedShares(placement, names.length) : null),
      owners: renamed(copies.owners, places),
      before: before && renamed(before.owners, placesIn(roster, before.members)),
      positions: new Float64Array(names.length).map((_, key) => placement.position(names[key]!)),
      marks: movedFrom ? markMoves(movedFrom, copies) : loss && markLoss(copies),
      moves:
        movedFrom &&
        movesOf(movedFrom, copies, measureModuloMoves(names, [movedFrom.members, members], pane, this.remainders)),
      loss,
      assumptions: listAssumptions(placement, plan.replicas, previous?.placement ?? null),
      bytes: placement.bytes,
      probes: placement.probes(names.slice(0, SAMPLE)),
      followed: follow !== null && canFollow(follow, exercise) ? followed(placement, follow, plan, places) : null,
      exercise,
    };
  }
}

function movesOf(before: Copies, after: Copies, modulo: number): Moves {
  const { keys, moved, share, least: even, pairs } = disruptionOf(before.homes, after.homes);
  const least = keys === 0 ? 0 : leastBetween(before.homes, after.homes) / keys;
  const were = new Map(before.homes.members.map((one) => [one.id, one]));
  const untouched = new Set(
    after.homes.members
      .filter(({ id, weight, up }) => up && were.get(id)?.up === true && were.get(id)!.weight === weight)
      .map(({ id }) => id),
  );
  const needless = pairs.reduce(
    (sum, { from, to, keys: count }) =>
      sum + (from !== null && to !== null && untouched.has(from) && untouched.has(to) ? count : 0),
    0,
  );
  return { keys, moved, share, least, even, needless, modulo, copies: shareOfCopiesMoved(before, after) };
}

/** Members that are down are left out. `form` is the expected distribution for equally popular keys. */
function histogramOf({ loads, targets, maxOverMean }: Balance, form: ShareForm | null): Histogram {
  const most = Math.max(2, maxOverMean, 1 + 4 * (form?.cv ?? 0));
  const width = most / BINS;
  const counts = Array.from({ length: BINS }, () => 0);
  let up = 0;
  for (const [i, target] of targets.entries()) {
    if (target <= 0) continue;
    up += 1;
    counts[Math.min(BINS - 1, Math.floor(loads[i]! / target / width))]! += 1;
  }
  if (form === null) return { width, members: counts, expected: null };
  const expected = counts.map((_, i) => up * (form.atMost((i + 1) * width) - form.atMost(i * width)));
  return { width, members: counts, expected: { members: expected, cv: form.cv } };
}

function schemeOf({ keys }: Plan, { scheme }: Pane): Scheme {
  if (keys.kind === 'pasted' && keys.ring !== undefined)
    return givenRing(keys.ring.size, new Map(keys.ring.positions.map((position, key) => [keys.keys[key]!, position])));
  const found = schemeNamed(scheme);
  if (found === undefined) throw new Error(`there is no scheme ${scheme}`);
  return found;
}

function nameOf(pane: Pane): string {
  return JSON.stringify(pane);
}

function placesIn(roster: ReadonlyMap<string, number>, members: readonly Member[]): readonly number[] {
  return members.map(({ id }) => roster.get(id)!);
}

/** Converts indices into the members to indices into the roster. */
function renamed(owners: Int32Array, places: readonly number[]): Int32Array {
  return owners.map((owner) => places[owner] ?? -1);
}

function renamedFigure(figure: Figure, places: readonly number[]): Figure {
  return figure.shape === 'scores' ? figure : { ...figure, owners: renamed(figure.owners, places) };
}

function followed(placement: Placement, key: string, { replicas, apart }: Plan, places: readonly number[]): Followed {
  const copies = replicasOf(placement, key, replicas, apart).map((index) => places[index]!);
  return {
    key,
    position: placement.position(key),
    owner: copies[0] ?? -1,
    replicas: copies,
    steps: placement.lookup(key),
  };
}
