/** Checks a long history for sequential consistency once no client has acted for a moment. Loaded on demand. */
import type { Branch } from '#app/run/branch.ts';
import { checkLongHistory } from '#checks/sequential.ts';

const REST_MS = 250;

export class SequentialChecker {
  private readonly changed: () => void;
  private followed: { readonly moments: Branch['moments']; readonly history: object } | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** `changed` is called when a failure is recorded. */
  constructor(changed: () => void) {
    this.changed = changed;
  }

  /** Call this whenever the run changes. */
  follow(branch: Branch): void {
    const { moments } = branch;
    const history = branch.histories.at(-1)!;
    if (this.followed?.moments === moments && this.followed.history === history) return;
    this.stop();
    this.followed = { moments, history };
    this.timer = setTimeout(() => {
      if (checkLongHistory(branch)) this.changed();
    }, REST_MS);
  }

  stop(): void {
    clearTimeout(this.timer);
    this.followed = null;
  }
}
