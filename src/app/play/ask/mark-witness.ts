/** Connects a branch on the page with the question that it answers. */
import type { Branch } from '#app/run/branch.ts';
import type { Questioner } from '#model/question.ts';
import { shownWitnesses, startOfWitness, type ShownWitness } from './shown-witness.ts';
import { shownIn } from './witness-link.ts';

/** Returns false if the branch has no `skip plan`, and throws a TextError if the question is invalid. */
export function markWitness(
  questioner: Questioner,
  witness: Branch,
  question: string,
  back?: ShownWitness['back'],
): boolean {
  const start = startOfWitness(witness);
  if (start === undefined) return false;
  let shown = shownIn(questioner, witness, question)!;
  let lastRead = witness.moments.at(-1)!;
  const read: ShownWitness['read'] = (branch) => {
    const isSameHistory = branch.moments[lastRead.world.seq] === lastRead;
    if (isSameHistory && (shown.result !== null || branch.moments.at(-1) === lastRead)) return shown;
    lastRead = branch.moments.at(-1)!;
    return (shown = shownIn(questioner, branch, question)!);
  };
  shownWitnesses.set(start, { question, questioner, read, back });
  return true;
}
