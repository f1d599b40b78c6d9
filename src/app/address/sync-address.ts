/**
 * Keeps the address bar and the lab in sync. The address is written while the lab is paused, and read when the user goes
 * back or forward or pastes a link. Opening another run or a page adds an entry to the browser's history; every other
 * change replaces the current entry.
 */
import type { PluginSource } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { linkTo, openFragment } from './address.ts';
import type { Branch } from '#app/run/branch.ts';
import { comparisonOf } from '#app/compare/comparison-status.ts';
import { guideOf, type GuideStatus } from '#app/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import type { LabState, PageName } from '#app/state.ts';

/** How long the lab must have rested, real ms: browsers refuse frequent rewrites, and they hold up the screen. */
const PACE = 400;

interface Beginning {
  /** What the address says is what is on screen. */
  readonly opened: boolean;
  /** The lab when its run had just begun: it may have been used while this file was fetched. */
  readonly since: LabState;
}

/** Starts syncing and returns a function that stops it. `pages` lists the names that `#name` can open. */
export function syncAddress(
  lab: Lab,
  plugins: readonly PluginSource[],
  pages: readonly PageName[],
  { opened, since }: Beginning = { opened: false, since: lab.store.getState() },
): () => void {
  const follower = new Follower(lab, plugins, pages, since.branch.scenario, !opened && namesRun());
  follower.changed(lab.store.getState(), since);
  const stop = lab.store.subscribe((state, before) => follower.changed(state, before));
  const leave = followGuide(lab, () => follower.led());
  const leavePair = followComparison(lab, () => follower.led());
  const onHash = (): void => follower.arrived();
  window.addEventListener('popstate', onHash);
  window.addEventListener('hashchange', onHash);
  if (follower.pageInAddress() !== null) onHash();
  return () => {
    stop();
    leave();
    leavePair();
    follower.rest();
    window.removeEventListener('popstate', onHash);
    window.removeEventListener('hashchange', onHash);
  };
}

/** Calls whenever another guide leads, or the one that does shows something else; returns how to stop. */
function followGuide(lab: Lab, call: () => void): () => void {
  const guided = guideOf(lab);
  const listen = (guide: GuideStatus) => (typeof guide === 'object' ? guide?.store.subscribe(call) : undefined);
  let leave = listen(guided.getState());
  const stop = guided.subscribe((guide) => {
    leave?.();
    leave = listen(guide);
    call();
  });
  return () => {
    stop();
    leave?.();
  };
}

/** Calls when a comparison begins or ends, and whenever it or its second run changes; returns how to stop. */
function followComparison(lab: Lab, call: () => void): () => void {
  const status = comparisonOf(lab);
  const listen = () => [status.getState(), status.getState()?.labs[1]].map((part) => part?.store.subscribe(call));
  let ends = listen();
  const stop = status.subscribe(() => {
    ends.forEach((end) => end?.());
    ends = listen();
    call();
  });
  return () => [stop, ...ends].forEach((end) => end?.());
}

class Follower {
  private readonly lab: Lab;
  private readonly plugins: readonly PluginSource[];
  private readonly pages: readonly PageName[];
  private timer: ReturnType<typeof setTimeout> | null = null;
  /** What the address says. */
  private written = location.hash;
  private scenario: Scenario;
  /** Addresses that are being opened: until their runs are there, they are not ours to change. */
  private opening = 0;
  /** What the address names could not be opened: it stays one step back, and may be tried again. */
  private unread: boolean;
  /** The run under the open page. `own` is true if this class added the page's history entry, and so may remove it. */
  private under: { readonly branch: Branch; readonly own: boolean } | null = null;

  constructor(
    lab: Lab,
    plugins: readonly PluginSource[],
    pages: readonly PageName[],
    scenario: Scenario,
    unread: boolean,
  ) {
    this.unread = unread;
    this.lab = lab;
    this.plugins = plugins;
    this.pages = pages;
    this.scenario = scenario;
  }

  changed(state: LabState, before: LabState): void {
    const [page, was] = [this.pageIn(state), this.pageIn(before)];
    if (page !== was && page !== null) this.cover(page, was, state.branch);
    else if (page !== was) this.uncover(state.branch);
    const rests = state.status !== 'playing' && state.progress === null;
    const moved =
      state.cursor !== before.cursor ||
      state.branch !== before.branch ||
      state.length !== before.length ||
      state.status !== before.status;
    const opened = state.branch.scenario !== before.branch.scenario;
    if ((rests && moved) || opened) this.soon();
  }

  /** A guide or a comparison has started, moved or ended. */
  led(): void {
    const { status, progress } = this.lab.store.getState();
    if (status !== 'playing' && progress === null) this.soon();
  }

  /** The reader went back or forward, or pasted a link. */
  arrived(): void {
    const state = this.lab.store.getState();
    const page = this.pageInAddress();
    if (page !== null && !state.embedded) {
      if (this.pageIn(state) !== page) this.lab.openDialog({ type: page });
      return;
    }
    if (this.pageIn(state) !== null) this.lab.openDialog(null);
    if (location.hash === this.written) return;
    this.written = location.hash;
    this.opening += 1;
    void openFragment(this.lab, this.plugins, location.hash)
      .then((opened) => {
        this.unread = !opened && namesRun();
      })
      .finally(() => {
        this.opening -= 1;
        ({ scenario: this.scenario } = this.lab.store.getState().branch);
      });
  }

  rest(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
  }

  pageInAddress(): PageName | null {
    const { hash } = location;
    return this.pages.find((name) => hash === `#${name}` || hash.startsWith(`#${name}?`)) ?? null;
  }

  private pageIn({ dialog }: LabState): PageName | null {
    return this.pages.find((name) => name === dialog?.type) ?? null;
  }

  /** A page has opened over the run, or has replaced the page `was`. */
  private cover(page: PageName, was: PageName | null, branch: Branch): void {
    // Keep the parameters that a page has added to its address, as in `#placement?…`.
    const there = this.pageInAddress() === page;
    if (was !== null) {
      if (!there) history.replaceState(null, '', `#${page}`);
      return;
    }
    this.under = { branch, own: !there };
    if (this.under.own) history.pushState(null, '', `#${page}`);
  }

  /** The page has closed. The address returns to the previous run, or names the run that the page opened. */
  private uncover(branch: Branch): void {
    const [stays, own] = [this.under?.branch === branch, this.under?.own === true];
    this.under = null;
    if (this.pageInAddress() === null) this.soon();
    else if (stays && own) history.back();
    else void this.write(stays ? 'same' : 'new');
  }

  private soon(): void {
    this.rest();
    this.timer = setTimeout(() => void this.write(), PACE);
  }

  /** `step`: in the browser's history; null: a new one for another scenario, and nothing while it plays. */
  private async write(step: 'new' | 'same' | null = null): Promise<void> {
    this.timer = null;
    if (this.pageIn(this.lab.store.getState()) !== null) return;
    if (this.opening > 0) return this.soon();
    const { fragment, size } = await linkTo(this.lab);
    // While the link was compressed, the run may have moved on or the reader may have gone elsewhere.
    if (step === null && (this.timer !== null || this.opening > 0)) return this.soon();
    const state = this.lab.store.getState();
    const other = state.branch.scenario !== this.scenario;
    if (
      this.pageIn(state) !== null ||
      (step === null && (size === 'too-long' || (state.status === 'playing' && !other)))
    )
      return;
    const url = size === 'too-long' ? '#' : `#${fragment}`;
    ({ scenario: this.scenario } = state.branch);
    if (url === this.written && step === null) return;
    this.written = url;
    if (step === 'new' || (step === null && (other || this.unread))) history.pushState(null, '', url);
    else history.replaceState(null, '', url);
    this.unread = false;
  }
}

function namesRun(): boolean {
  const parameters = new URLSearchParams(location.hash.slice(1));
  return parameters.has('s') || parameters.has('exercise');
}
