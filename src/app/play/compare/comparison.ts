/**
 * Two labs on one screen, from *Compare with* until the user keeps one of them. A is the page's original lab.
 * `Lab.paired` applies steps and faults to both. The differences are computed by the same code as in the
 * `compare` command.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Branch } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { whyOf } from '#app/play/stepping/why-state.ts';
import type { TimelineState } from '#app/screen/timeline.ts';
import { withEntry } from '#app/work/workspace.ts';
import { isSamePlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { differences, type Difference } from './differences.ts';
import { concludePair, type PairEnding } from './ending.ts';
import { LETTERS, mapPair, otherSide, SIDES, type Pair, type Side } from './pair.ts';
import { explainMiss } from '#app/play/repeat/outcome-text.ts';
import { PairedRounds } from './paired-rounds.ts';
import { PairedRuns } from './paired-runs.ts';
import { comparisonStrings } from './strings/en.ts';

/** Keeps two timelines at the same time range and display settings. Returns a function that separates them again. */
function joinTimelines(timelines: Pair<StoreApi<TimelineState>>): () => void {
  let copying = false;
  const copy = (side: Side): void => {
    if (copying) return;
    const { filterAsked: _, viewport, ...shared } = timelines[side].getState();
    copying = true;
    timelines[otherSide(side)].setState((own) => ({
      ...shared,
      viewport: { ...viewport, extent: own.viewport.extent },
    }));
    copying = false;
  };
  const zoom = (factor: number) =>
    timelines[0].setState(({ viewport }) => ({ viewport: { ...viewport, scale: viewport.scale * factor } }));
  zoom(1 / 2); // Each timeline gets half the width.
  copy(0);
  const ends = SIDES.map((side) => timelines[side].subscribe(() => copy(side)));
  return () => {
    for (const end of ends) end();
    zoom(2);
  };
}

/** The result of searching for the first or a later difference, up to a given time. */
export interface Finding {
  readonly isFirst: boolean;
  readonly difference: Difference | null;
  readonly until: Millis;
}

export interface ComparisonState {
  /** True if actions on one run are applied to both. */
  readonly locked: boolean;
  /** The run that shortcuts and dialogs act on. */
  readonly active: Side;
  /** What a difference button has found, until either run moves. */
  readonly finding: Finding | null;
  readonly isSearching: boolean;
  /** Set while both runs are at their conclusion. */
  readonly ending: PairEnding | null;
}

/** How far past the runs' current end to search for a difference, in virtual ms. */
const HORIZON_MS = 10_000;

let made = 0;

export class Comparison {
  readonly id = ++made;
  readonly labs: Pair<Lab>;
  readonly store = createStore<ComparisonState>(() => ({
    locked: true,
    active: 0,
    finding: null,
    isSearching: false,
    ending: null,
  }));
  private readonly runs: PairedRuns;
  private readonly ends: readonly (() => void)[];

  /** `ended` is called once, when the comparison ends. */
  constructor(labs: Pair<Lab>, ended: () => void) {
    this.labs = labs;
    this.runs = new PairedRuns(
      mapPair(labs, ({ run }) => run),
      {
        isLocked: () => this.store.getState().locked,
        active: () => this.store.getState().active,
        notRepeated: (side, choice, why) => {
          const { language } = labs[0].store.getState();
          const { problems } = comparisonStrings[language];
          labs[0].showProblem({
            kind: 'choice',
            title: problems.onlyIn(print(choice), LETTERS[otherSide(side)]),
            detail: problems.notIn(LETTERS[side], explainMiss(why, language)),
          });
        },
      },
    );
    const rounds = new PairedRounds(labs, (task) => this.act(task));
    for (const side of SIDES) labs[side].paired = { ...this.runs.controlsOf(side), rounds };
    labs[0].storyEnd.setState(null, true);
    whyOf(labs[0]).setState({ isOpen: false });
    const timelines = mapPair(labs, ({ timeline }) => timeline);
    this.ends = [
      ...labs.map((lab) => this.watch(lab)),
      ...labs.map(({ storyEnd }) => storyEnd.subscribe((end) => end === null && this.reopen())),
      labs[1].storyEnd.subscribe((end) => end !== null && this.conclude()),
      joinTimelines(timelines),
      this.followWork(),
      controllerOf(labs[0]).store.subscribe(({ activity }) => 'player' in activity && this.end()),
      ended,
    ];
  }

  get branches(): Pair<Branch> {
    return mapPair(this.labs, (lab) => lab.store.getState().branch);
  }

  setLocked(locked: boolean): void {
    const { work } = this.labs[0].screen;
    this.store.setState({ locked });
    work.commit(withEntry(work.record.workspace, { ...work.entry, isUnlocked: !locked }));
  }

  activate(side: Side): void {
    if (side === this.store.getState().active) return;
    this.labs[otherSide(side)].select(null);
    this.store.setState({ active: side });
  }

  toFirstDifference(): Promise<void> {
    return this.goTo(() => true);
  }

  toNextDifference(): Promise<void> {
    return this.goTo(({ events }) => SIDES.some((side) => events[side] > this.labs[side].store.getState().cursor));
  }

  /** Moves each run to its event and both to the given time. Call only from the screen's queue. */
  show(events: Pair<number>, time: Millis): Promise<void> {
    return this.runs.show(events, time);
  }

  /** Restarts both scenarios, discarding manual actions. */
  restart(): Promise<void> {
    const { work } = this.labs[0].screen;
    const restartBoth = async (): Promise<void> => {
      for (const { run } of this.labs) {
        const { branch, original } = run.store.getState();
        await run.restartFrom(branch.scenario, original);
      }
    };
    return this.act(() => work.asOneStep(restartBoth));
  }

  /** Ends the comparison and continues with the given run. */
  keep(side: Side): Promise<void> {
    const [a, b] = this.labs;
    const keepOne = async (): Promise<void> => {
      const { plugin, branch, cursor, time } = b.store.getState();
      const trace = b.trace();
      this.end();
      if (side === 0) return;
      // If B is one of A's branches, switch to that branch so that the others are kept.
      const own = a.store.getState().branches.find((other) => isSameRun(other, branch));
      const { original, branch: before } = a.store.getState();
      const { steps } = branch;
      const isVariantOf = (start: Scenario): boolean =>
        findDifference(plugin.protocol, start, steps?.start ?? branch.scenario, ['off', 'config']) === null;
      const isVariant =
        isSamePlugin(plugin, before.plugin) &&
        [before.steps?.start ?? before.scenario, original.scenario].some(isVariantOf);
      const shared = { trace, steps, position: cursor, checksum: null };
      if (own === undefined) await a.run.openShared(plugin, shared, isVariant ? original : null, true);
      else a.run.openBranch(own.id);
      if (a.store.getState().time !== time) await a.run.reach(time);
    };
    return this.act(() => a.screen.work.asOneStep(keepOne));
  }

  /** Call only from the screen's queue, so that none of B's nodes is running. */
  end(): void {
    for (const lab of this.labs) lab.paired = null;
    for (const end of this.ends) end();
    this.labs[1].dispose();
    const { work } = this.labs[0].screen;
    if (work.entry.runs.length > 1) work.changed('edit');
  }

  private act(task: () => Promise<void>): Promise<void> {
    const [a, b] = this.labs;
    return a.screen.act(a.run, () => (b.paired === null ? undefined : task()), undefined);
  }

  private goTo(wanted: (difference: Difference) => boolean): Promise<void> {
    return this.act(async () => {
      this.store.setState({ isSearching: true });
      try {
        const finding = await this.search(wanted);
        if (finding.difference !== null) {
          this.reopen();
          this.labs[0].timeline.setState({ follow: true });
          await this.show(finding.difference.events, finding.difference.at);
        }
        this.store.setState({ finding });
      } finally {
        this.store.setState({ isSearching: false });
      }
    });
  }

  private async search(wanted: (difference: Difference) => boolean): Promise<Finding> {
    const { branches } = this;
    const until = HORIZON_MS + Math.max(...branches.map(({ moments }) => moments.at(-1)!.world.now));
    let finding: Finding = { isFirst: true, difference: null, until };
    for await (const difference of differences(branches, until, this.labs[0].store.getState().language)) {
      finding = wanted(difference) ? { ...finding, difference } : { ...finding, isFirst: false };
      if (finding.difference !== null) break;
    }
    return finding;
  }

  /** The comparison ends when something else is opened, or when Undo returns to a single run. Undo leaves the lock alone. */
  private followWork(): () => void {
    const { work } = this.labs[0].screen;
    let shown = work.entry;
    return work.store.subscribe(() => {
      if (work.entry.placement !== undefined) return;
      const before = shown;
      shown = work.entry;
      const { locked } = this.store.getState();
      if (shown.runs.length < before.runs.length) this.end();
      else if (shown.runs.length < 2 || locked !== (shown.isUnlocked ?? false)) return;
      else if (shown.id === before.id && before.runs.length > 1) this.setLocked(locked);
      else this.store.setState({ locked: !locked });
    });
  }

  private watch(lab: Lab): () => void {
    return lab.store.subscribe((state, before) => {
      if (state.branch !== before.branch || state.cursor !== before.cursor) this.reopen();
      else if (state.language !== before.language) this.conclude();
    });
  }

  /** When one run leaves the conclusion or a difference, both do. */
  private reopen(): void {
    const { finding, ending } = this.store.getState();
    if (finding !== null || ending !== null) this.store.setState({ finding: null, ending: null });
    for (const { storyEnd } of this.labs) storyEnd.setState(null, true);
  }

  private conclude(): void {
    const [{ screen }] = this.labs;
    const task = async (): Promise<void> => {
      const states = mapPair(this.labs, ({ store }) => store.getState());
      const isOver = this.labs.every((lab) => controllerOf(lab).isConcluded);
      this.store.setState({ finding: null, ending: isOver ? await concludePair(states, states[0].language) : null });
    };
    screen.queue(task).catch((error: unknown) => screen.fail(error));
  }
}

function isSameRun(one: Branch, other: Branch): boolean {
  return one.scenario === other.scenario && JSON.stringify(one.script) === JSON.stringify(other.script);
}
