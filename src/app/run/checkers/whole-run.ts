/**
 * Loads a whole-run checker when one is needed: when there are too many orders to track incrementally, a property
 * covers all transactions, or a long history may not be sequentially consistent.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { Branch } from '#app/run/branch.ts';
import type { RunState } from '#app/run/run-state.ts';
import { needsWholeCheck } from '#checks/checked-run.ts';

interface Checker {
  follow(branch: Branch): void;
  stop(): void;
}

const CHECKERS = ['orders', 'isolation', 'sequential'] as const;

export class WholeRun {
  private readonly checkers: { [name in (typeof CHECKERS)[number]]?: Promise<Checker> } = {};
  private over = false;

  /** Call this whenever a run changes. Results for the current branch are recorded, and its store is notified. */
  follow(store: StoreApi<RunState>): void {
    const { checkers } = this;
    const { branch } = store.getState();
    const { monitors, plugin } = branch;
    const changed = () => store.setState(({ checkRevision }) => ({ checkRevision: checkRevision + 1 }));
    if (monitors.at(-1)?.lost != null)
      checkers.orders ??= import('./whole-run-checker.ts').then((code) => new code.WholeRunChecker(changed));
    if (plugin.properties.some((property) => property.isolation))
      checkers.isolation ??= import('./isolation-checker.ts').then((code) => new code.IsolationChecker(changed));
    if (needsWholeCheck(branch))
      checkers.sequential ??= import('./sequential-checker.ts').then((code) => new code.SequentialChecker(changed));
    this.each((checker) => this.over || checker.follow(store.getState().branch));
  }

  stop(): void {
    this.over = true;
    this.each((checker) => checker.stop());
  }

  private each(action: (checker: Checker) => unknown): void {
    for (const name of CHECKERS)
      void this.checkers[name]?.then(action, (error: unknown) => {
        delete this.checkers[name]; // The next change of the run loads it again.
        throw error;
      });
  }
}
