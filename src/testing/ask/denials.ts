/** Compares the answer "No" with what happens later. */
import type { Inquiry } from '#app/play/ask/inquiry.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Question } from '#model/question.ts';

export interface Denial {
  readonly typed: string;
  readonly question: Question;
}

/** The questions that an argument rules out, as opposed to a past event. */
export function denialsOf(inquiry: Inquiry): readonly Denial[] {
  return inquiry.list().flatMap((typed) => {
    const question = inquiry.pose(typed);
    return inquiry.rule(question)?.settled === null ? [{ typed, question }] : [];
  });
}

export function happensAfter({ question }: Denial, { moments }: Branch, seq: number): boolean {
  for (let later = seq + 1; later < moments.length; later++) {
    const outcome = question.outcome(moments[later]!);
    if (outcome !== null) return outcome;
  }
  return false;
}
