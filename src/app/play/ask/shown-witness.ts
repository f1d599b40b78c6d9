/** Which branches on the page show the answer to a question. This is the only part of `ask` that every run loads. */
import { asRecorded, type Branch } from '#app/run/branch.ts';
import type { Caption } from '#model/origin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Phrase, Questioner } from '#model/question.ts';
import type { Moment } from '#model/world.ts';

export interface Shown {
  readonly text: Phrase;
  /** The event that was asked about. */
  readonly position: number;
  /** Null if it has not happened in the branch. */
  readonly result: { readonly event: number; readonly summary: Phrase; readonly closing: Phrase } | null;
  /** If there are any, Next round stops only at these, and the rounds between them are folded. */
  readonly stops?: readonly (Caption & { readonly at: Millis })[];
}

export interface ShownWitness {
  readonly question: string;
  readonly questioner: Questioner;
  /** `branch` is the witness, or a branch in which the user has changed it. */
  readonly read: (branch: Branch) => Shown;
  /** Returns to the run in which the question was asked. A witness from a link has no such run. */
  readonly back?: (() => Promise<unknown>) | undefined;
}

/** By their first event, which forks share and Undo removes. */
export const shownWitnesses = new WeakMap<Moment, ShownWitness>();

/** A witness begins with the last `skip plan` of its branch. */
export function startOfWitness({ script, moments }: Branch): Moment | undefined {
  const line = script.findLast(([, , choice]) => choice.type === 'skip' && choice.all);
  return line && moments[line[0] + 1];
}

export function witnessIn(branch: Branch): ShownWitness | undefined {
  const start = startOfWitness(branch);
  return start && (shownWitnesses.get(start) ?? shownWitnesses.get(asRecorded(start)));
}

/** The event at which the branch has shown what was asked. Next round stops there and states the result. */
export function endOfWitness(branch: Branch): number | undefined {
  return witnessIn(branch)?.read(branch).result?.event;
}

export function stopsOfWitness(branch: Branch): NonNullable<Shown['stops']> {
  return witnessIn(branch)?.read(branch).stops ?? [];
}

/** True if the branch leaves its scenario only to answer a question. */
export function isPlainWitness(branch: Branch): boolean {
  const shown = witnessIn(branch)?.read(branch);
  return shown?.result != null && branch.script.every(([seq]) => seq >= shown.position && seq < shown.result!.event);
}
