/** Fetches a judge of whole runs once it is needed: too many orders are possible to follow, or a law is about all transactions. */
import type { StoreApi } from 'zustand/vanilla';
import type { Branch } from '#app/run/branch.ts';
import type { RunState } from '#app/state.ts';

interface Judge {
  follow(branch: Branch): void;
  stop(): void;
}

export class WholeRun {
  private readonly judges: { orders?: Promise<Judge>; isolation?: Promise<Judge> } = {};
  private over = false;

  /** Whenever a run has changed: what is found out about the branch on screen is written down, and its store says so. */
  follow(store: StoreApi<RunState>): void {
    const { judges } = this;
    const { monitors, exhibit } = store.getState().branch;
    const changed = () => store.setState(({ judgements }) => ({ judgements: judgements + 1 }));
    if (monitors.at(-1)?.lost != null)
      judges.orders ??= import('./whole-run-checker.ts').then((code) => new code.WholeRunJudge(changed));
    if (exhibit.laws.some((law) => law.isolation))
      judges.isolation ??= import('#app/attach/isolation-checker.ts').then((code) => new code.IsolationJudge(changed));
    this.each((judge) => this.over || judge.follow(store.getState().branch));
  }

  stop(): void {
    this.over = true;
    this.each((judge) => judge.stop());
  }

  private each(action: (judge: Judge) => unknown): void {
    for (const judge of Object.values(this.judges)) void judge.then(action);
  }
}
