/**
 * Judges the transactions of a run beside it, and writes a violation down where a law would have. Each time all of them are
 * looked at, so there is a rest between two times. Fetched when it is needed.
 */
import type { Branch } from '#app/run/branch.ts';
import type { Judged, Verdict } from '#checks/properties.ts';
import { judgingIsolation, type IsolationVerdict } from '#checks/transactions/run.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';

/** It works for so long at a time, ms, and rests for so many times as long as a judgement took. */
const SLICE = 8;
const REST = 4;

export class IsolationJudge {
  private readonly changed: (broken: Verdict) => void;
  private branch: Branch | null = null;
  private judged: object | null = null;
  private timer: ReturnType<typeof setTimeout> | null = null;

  /** `changed`: called when a violation was written down. */
  constructor(changed: (broken: Verdict) => void) {
    this.changed = changed;
  }

  /** Whenever the run has changed. */
  follow(branch: Branch): void {
    this.branch = branch;
    const history = branch.histories.at(-1)!;
    if (this.timer !== null || history === this.judged || !isOpenQuestion(branch)) return;
    this.judged = history;
    const work = judgingIsolation(branch.exhibit, history, FIXED_LANGUAGE);
    this.timer = setTimeout(() => this.proceed(branch, work, performance.now()), 0);
  }

  stop(): void {
    clearTimeout(this.timer ?? undefined);
    this.timer = this.judged = null;
  }

  private proceed(branch: Branch, work: Generator<void, IsolationVerdict | null>, began: number): void {
    const until = performance.now() + SLICE;
    let next = work.next();
    while (next.done !== true && performance.now() < until) next = work.next();
    if (next.done !== true) {
      this.timer = setTimeout(() => this.proceed(branch, work, began), 0);
      return;
    }
    const rested = () => {
      this.timer = null;
      this.follow(this.branch!);
    };
    this.timer = setTimeout(rested, REST * (performance.now() - began));
    const broken = next.value?.broken ?? null;
    if (broken === null || !isOpenQuestion(branch)) return;
    writeDown(branch, broken);
    this.changed(broken);
  }
}

function isOpenQuestion({ exhibit, judgements }: Branch): boolean {
  const name = exhibit.laws.find(({ isolation }) => isolation !== undefined)?.name;
  return name !== undefined && !judgements.at(-1)!.broken.some(({ law }) => law === name);
}

function writeDown({ judgements }: Branch, verdict: Verdict): void {
  const lists = new Map<Judged['broken'], Judged['broken']>();
  for (let seq = verdict.seq; seq < judgements.length; seq++) {
    const judged = judgements[seq]!;
    const broken = lists.get(judged.broken) ?? [...judged.broken, verdict].sort((a, b) => a.seq - b.seq);
    lists.set(judged.broken, broken);
    judgements[seq] = { ...judged, broken };
  }
}
