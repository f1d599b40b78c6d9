/**
 * The tour of the run screen: a few tasks on the first story, shown in the guide bar. Every control keeps working, and the
 * user can end the tour at any time.
 */
import { createStore } from 'zustand/vanilla';
import { EMPTY_DISPLAY, INITIAL_STATE, type GuideState } from '#app/learn/guide/guide-state.ts';
import type { Lab } from '#app/lab.ts';
import { beginScenario, fetchPlugin } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { TourPlayer } from '#app/play/stepping/mode.ts';
import { CLOSED } from '#app/screen/drawers.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { tourStrings } from './strings/en.ts';
import { COPY_LINK, STEPS, type Progress } from './tour-steps.ts';
import './tour.css';

/** The buttons at the end of the tour, as pairs of a label's key and a destination. */
const NEXT = [
  ['paxos', 'paxos'],
  ['learn', '#learn'],
  ['home', '#front'],
] as const;

export async function openTour(lab: Lab): Promise<void> {
  const plugin = await fetchPlugin(lab, plugins(), plugins()[0]!.name);
  if (typeof plugin !== 'object') return;
  await beginScenario(lab, plugin, openingScenario(plugin));
  lab.pause();
  lab.screen.drawers.setState(CLOSED);
  const player = new Tour(lab);
  controllerOf(lab).enter({ kind: 'tour', player, translate: () => player.say(player.store.getState().phase) });
}

class Tour implements TourPlayer {
  readonly store = createStore<GuideState>(() => INITIAL_STATE);
  private readonly lab: Lab;
  private at = 0;
  private ends: readonly (() => void)[] = [];
  private progress!: Progress;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  private get strings() {
    return tourStrings[this.lab.store.getState().language];
  }

  get guide(): TourPlayer['guide'] {
    const { steps, saw, next } = this.strings;
    return {
      stops: [],
      tasks: STEPS.map(({ id }) => steps[id]),
      end: { saw, next: NEXT.map(([key, opens]) => ({ text: next[key], opens })) },
    };
  }

  get skip(): string {
    return this.strings.skip;
  }

  attach(): void {
    const { lab } = this;
    const { scenario } = lab.store.getState().branch;
    this.give(0);
    const onClick = ({ target }: MouseEvent): void => {
      if (!(target instanceof Element) || target.closest(COPY_LINK) === null) return;
      this.progress = { ...this.progress, hasPressedCopy: true };
      this.check();
    };
    document.addEventListener('click', onClick, true);
    this.ends = [
      () => document.removeEventListener('click', onClick, true),
      () => outline(null),
      // Opening another run ends the tour.
      lab.store.subscribe(({ branch }) => (branch.scenario === scenario ? this.check() : this.end())),
      lab.screen.drawers.subscribe(() => this.check()),
    ];
  }

  private give(at: number): void {
    const { lab } = this;
    const step = STEPS[at];
    this.at = at;
    this.progress = { lab, from: lab.store.getState().cursor, hasPressedCopy: false };
    outline(step?.id ?? null);
    if (step === undefined) return this.store.setState({ ...EMPTY_DISPLAY, phase: 'ended', step: at });
    this.say('task');
    this.check();
  }

  private check(): void {
    const step = STEPS[this.at];
    if (this.store.getState().phase !== 'task' || step === undefined || !step.isDone(this.progress)) return;
    outline(null);
    this.say('standing');
  }

  /** Shows the current step's task, or its result once it is done. */
  say(phase: GuideState['phase']): void {
    const step = STEPS[this.at];
    if (step === undefined) return;
    const { ask, hint, now } = this.strings.steps[step.id];
    this.store.setState({
      phase,
      step: this.at + 1,
      ...(phase === 'task' ? { say: ask, hint } : { say: now, hint: '' }),
    });
  }

  goOn(): void {
    if (this.store.getState().phase === 'standing') this.give(this.at + 1);
  }

  async showHow(): Promise<void> {
    STEPS[this.at]?.show(this.lab);
  }

  end(): void {
    for (const end of this.ends) end();
    controllerOf(this.lab).ended(this);
  }
}

function outline(step: string | null): void {
  const { dataset } = document.documentElement;
  if (step === null) delete dataset['tour'];
  else dataset['tour'] = step;
}
