/**
 * Checks a run's transactions in the background and records violations like any other property. Each check covers all
 * transactions, so the checker waits between checks. Loaded on demand.
 */
import type { Branch } from '#app/run/branch.ts';
import type { CheckState, Verdict } from '#checks/properties.ts';
import { checkingIsolation, type IsolationVerdict } from '#checks/transactions/run.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';

/** After each check, the checker rests for this many times as long as the check took. */
const REST = 4;

export class IsolationChecker {
  private readonly changed: (violated: Verdict) => void;
  private branch: Branch | null = null;
  private checked: object | null = null;
  private timer: ReturnType<typeof setTimeout> | null = null;
  private running: AbortController | null = null;

  /** `changed` is called when a violation is recorded. */
  constructor(changed: (violated: Verdict) => void) {
    this.changed = changed;
  }

  /** Call this whenever the run changes. */
  follow(branch: Branch): void {
    this.branch = branch;
    const history = branch.histories.at(-1)!;
    if (this.timer !== null || history === this.checked || !isOpenQuestion(branch)) return;
    this.checked = history;
    const work = checkingIsolation(branch.plugin, history, FIXED_LANGUAGE);
    this.timer = setTimeout(() => void this.check(branch, work), 0);
  }

  stop(): void {
    clearTimeout(this.timer ?? undefined);
    this.running?.abort();
    this.timer = this.checked = null;
  }

  private async check(branch: Branch, work: Generator<void, IsolationVerdict | null>): Promise<void> {
    const began = performance.now();
    this.running = new AbortController();
    const { signal } = this.running;
    const verdict = await inSlices(work, signal);
    if (signal.aborted) return;
    const rested = () => {
      this.timer = null;
      this.follow(this.branch!);
    };
    this.timer = setTimeout(rested, REST * (performance.now() - began));
    const violated = verdict?.violated ?? null;
    if (violated === null || !isOpenQuestion(branch)) return;
    writeDown(branch, violated);
    this.changed(violated);
  }
}

function isOpenQuestion({ plugin, checkStates }: Branch): boolean {
  const name = plugin.properties.find(({ isolation }) => isolation !== undefined)?.name;
  return name !== undefined && !checkStates.at(-1)!.violated.some(({ property }) => property === name);
}

function writeDown({ checkStates }: Branch, verdict: Verdict): void {
  const lists = new Map<CheckState['violated'], CheckState['violated']>();
  for (let seq = verdict.seq; seq < checkStates.length; seq++) {
    const checkState = checkStates[seq]!;
    const violated = lists.get(checkState.violated) ?? [...checkState.violated, verdict].sort((a, b) => a.seq - b.seq);
    lists.set(checkState.violated, violated);
    checkStates[seq] = { ...checkState, violated };
  }
}
