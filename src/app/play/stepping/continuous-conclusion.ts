/**
 * Shows the conclusion during continuous Play. Time never waits for it: once the rounds stop coming, the run is simulated
 * ahead in the background, and if no further round follows, the conclusion appears as a lull.
 */
import type { Conclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { MOST_EVENTS_AHEAD, type Reading } from '#app/narration/rounds/reading.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { slices } from '#hosts/event-loop.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import type { LabState } from '#app/state.ts';
import { leadersAt } from './headlines.ts';
import type { Lull, Modes } from './modes.ts';
import { trafficIn } from './traffic.ts';

/** The search begins after this long without a round, so that a busy run pays nothing for it. */
const QUIET_MS = 200;
/** Most of each frame is left for drawing. */
const SLICE_MS = 4;
const EVENTS_PER_STEP = 20;

interface Teller {
  readonly reading: Reading;
  readonly conclusions: Conclusions;
}

/** A stretch of the run without a new round, action or leader. */
interface Stretch {
  readonly branch: Branch;
  readonly news: string;
  /** Null until the search has found one. */
  conclusion: Lull | null;
}

export class ContinuousConclusion {
  private readonly modes: Modes;
  /** Null until the story's code has loaded. */
  private teller: Teller | null = null;
  /** The run's first moment and the language for which `teller` is loaded. */
  private told: readonly unknown[] = [];
  /** Null unless Play is continuous. */
  private stretch: Stretch | null = null;
  private wasPlaying = false;

  constructor(modes: Modes) {
    this.modes = modes;
  }

  /** Call this whenever the lab's state changes. */
  follow(): void {
    const { modes, wasPlaying } = this;
    const { screen, store } = modes.lab;
    const state = store.getState();
    this.wasPlaying = state.status === 'playing' && screen.passingPace === null && modes.can.resumePlay;
    if (!this.wasPlaying) {
      this.stretch = null;
      if (wasPlaying && state.status === 'stuck') modes.setConcluded(true);
      return;
    }
    screen.beforeEvent = (seq) => modes.extendLull(seq);
    this.loadTeller(state);
    if (this.teller !== null) this.update(this.teller, state);
  }

  /** If the code cannot be fetched, Play goes on without a conclusion. Next round reports the failure. */
  private loadTeller({ branch, language }: LabState): void {
    if (this.told[0] === branch.moments[0] && this.told[1] === language) return;
    const told = [branch.moments[0], language];
    this.told = told;
    this.teller = null;
    this.stretch = null;
    const load = async (): Promise<void> => {
      const reading = await readingOf(branch, language);
      const conclusions = await conclusionsOf(reading);
      if (this.told !== told) return;
      this.teller = { reading, conclusions };
      this.follow();
    };
    load().catch(() => {});
  }

  private update(teller: Teller, { branch, cursor }: LabState): void {
    const { modes } = this;
    const { reading, conclusions } = teller;
    const { world } = branch.moments[cursor]!;
    // While requests keep coming, a conclusion would soon be out of date.
    const isBusy = trafficIn(world).length > 0 || conclusions.isUnderLoad(world);
    const round = isBusy ? null : reading.latest(branch, cursor)?.round.to;
    const news = JSON.stringify([isBusy, round, branch.script.length, leadersAt(reading, branch, cursor)]);
    if (this.stretch?.branch !== branch || this.stretch.news !== news) {
      const stretch = { branch, news, conclusion: this.stretch === null ? this.conclusionOnScreen(reading) : null };
      this.stretch = stretch;
      if (!isBusy && stretch.conclusion === null)
        setTimeout(() => this.search(teller, stretch).catch((error) => modes.lab.screen.fail(error)), QUIET_MS);
    }
    const { conclusion } = this.stretch;
    const lull = conclusion !== null && cursor >= conclusion.since ? conclusion : null;
    if (lull !== modes.lull) modes.setLull(lull);
  }

  /** A conclusion that is shown when Play begins stays. */
  private conclusionOnScreen(reading: Reading): Lull | null {
    const { lull, isConcluded, lab } = this.modes;
    if (lull?.ending != null) return lull;
    const { branch, cursor } = lab.store.getState();
    const ending = isConcluded ? reading.ending(branch, cursor) : null;
    return ending && { since: cursor, ending };
  }

  /** Works on copies, because every new event would make the page's own reading start its look-ahead again. */
  private async search({ reading, conclusions }: Teller, stretch: Stretch): Promise<void> {
    if (this.stretch !== stretch) return;
    const { branch, cursor } = this.modes.lab.store.getState();
    const [ahead, played] = [reading.copy(), cutAfter(branch, branch.moments.length - 1)];
    const endSlice = slices(SLICE_MS);
    for (let limit = cursor; limit < played.moments.length + MOST_EVENTS_AHEAD; limit += EVENTS_PER_STEP) {
      if (this.stretch !== stretch || ahead.after(played, cursor, limit) !== null) return;
      await endSlice();
    }
    stretch.conclusion = { since: conclusions.settle(played, cursor), ending: ahead.ending(played, cursor) };
    this.follow();
  }
}
