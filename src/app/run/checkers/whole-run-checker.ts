/**
 * When the incremental checker gives up because too many orders are possible, this one checks the whole run in a worker
 * and records the result in the same columns. Loaded on demand.
 */
import type { Monitored } from '#checks/monitor.ts';
import { isViolation } from '#checks/checked-run.ts';
import { specEvents } from '#checks/client-events.ts';
import { checkRunInSlices, type RunCheckResult } from '#checks/whole-run.ts';
import { checkInWorker } from '#hosts/run-checker/run-checker.ts';
import type { Branch } from '#app/run/branch.ts';

/** The search budget. Using all of it takes a few seconds at most. */
const CONFIGURATIONS = 1_000_000;

type Checker = (...question: Parameters<typeof checkInWorker>) => ReturnType<typeof checkInWorker>;

export class WholeRunChecker {
  private readonly changed: () => void;
  private readonly checker: Checker;
  private work: { readonly moments: Branch['moments']; readonly abort: AbortController } | null = null;
  private pause: ReturnType<typeof setTimeout> | undefined;

  /** `changed` is called when a result is recorded. */
  constructor(changed: () => void, checker: Checker = checkInWorker) {
    this.changed = changed;
    this.checker = checker;
  }

  /** Checks this branch at its current length, and aborts any check of another branch. */
  follow(branch: Branch): void {
    if (this.work?.moments === branch.moments) return;
    this.stop();
    const { lost, wrong, whole } = branch.monitors.at(-1) ?? {};
    if (lost == null || wrong !== null || whole !== null) return;
    const work = { moments: branch.moments, abort: new AbortController() };
    this.work = work;
    void this.ask(branch, work.abort.signal);
  }

  stop(): void {
    this.work?.abort.abort();
    this.work = null;
    clearTimeout(this.pause);
  }

  private async ask(branch: Branch, signal: AbortSignal): Promise<void> {
    const { scenario, plugin, moments } = branch;
    const spec = plugin.spec!;
    const began = performance.now();
    const events = specEvents(spec, branch.histories.at(-1)!);
    const length = moments.length;
    const { protocol, disks } = scenario;
    const question = { protocol, disks, events, configurations: CONFIGURATIONS };
    const here = () => checkRunInSlices(spec, disks, events, CONFIGURATIONS);
    const checkResult = await this.checker(question, here, signal);
    if (checkResult === null || signal.aborted) return;
    writeDown(branch, length, checkResult);
    this.changed();
    // Before checking a growing run again, wait for as long as the last check took.
    this.pause = setTimeout(() => {
      this.work = null;
      this.follow(branch);
    }, performance.now() - began);
  }
}

/** `length` is the number of moments that were checked. */
function writeDown(branch: Branch, length: number, checkResult: RunCheckResult): void {
  const { monitors, promises, moments } = branch;
  const lost = monitors[length - 1]!.lost!;
  if (checkResult.verdict === false) {
    const { wrong } = checkResult;
    const from = Math.max(wrong.seq, lost);
    const isGuaranteed = isViolation(branch, branch.checkStates[wrong.seq]!, wrong);
    for (let at = from; at < moments.length; at++) {
      monitors[at] = { ...monitors[at]!, wrong };
      if (isGuaranteed) promises[at] ??= from;
    }
    return;
  }
  const whole = checkResult.verdict === true ? checkResult.order : 'unknown';
  let known: Monitored = monitors[lost]!;
  // Moments added since then stay unchecked from the next response onwards.
  for (let at = lost; at < moments.length; at++) {
    const answered = moments[at]!.effects.some(({ type }) => type === 'reply');
    if (at >= length && answered && whole !== 'unknown') break;
    if (at === lost || answered) known = { ...monitors[at]!, whole };
    monitors[at] = known;
  }
}
