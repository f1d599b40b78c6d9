/** Connects a branch on the page with the question that it answers. */
import type { Lab } from '#app/lab.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Questioner } from '#model/question.ts';
import { TextError } from '#model/sentence.ts';
import { shownWitnesses, startOfWitness, type ShownWitness } from './shown-witness.ts';
import { askStrings } from './strings/en.ts';
import { shownIn } from './witness-link.ts';

const MAX_QUOTED_LENGTH = 60;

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

/** Shows the question of a link whose run has just opened, or reports that it does not fit that run. */
export async function showQuestionOfLink(lab: Lab, branch: Branch, question: string): Promise<void> {
  const questioner = await branch.plugin.questions?.();
  try {
    // The run itself has not changed, so its subscribers must be notified.
    if (questioner !== undefined && markWitness(questioner, branch, question))
      return lab.select(lab.store.getState().selection);
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
  }
  if (lab.store.getState().problem !== null) return;
  lab.showProblem((language) => {
    const { unfitTitle: title, unfit: detail } = askStrings[language];
    return { kind: 'link', title, detail: detail(question.slice(0, MAX_QUOTED_LENGTH)) };
  });
}
