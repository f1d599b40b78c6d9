/** Opens a witness as a branch of the run on screen, and leaves it again. */
import type { Answer, Witness } from '#app/play/ask/answer.ts';
import { phraseText, type Inquiry } from '#app/play/ask/inquiry.ts';
import { markWitness } from '#app/play/ask/mark-witness.ts';
import { shownWitnesses, startOfWitness, witnessIn } from '#app/play/ask/shown-witness.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { extend, forked, nextBranchId } from '#app/run/branch.ts';
import { checkGuarantee } from '#app/run/checkers/guarantee.ts';
import { needsCheck } from '#checks/checked-run.ts';
import { appStrings } from '#app/strings/en.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';

/** The deciding event gets a round of its own if it is not narrated otherwise. */
export function countPresses({ rounds, trace }: Witness): number {
  return rounds.length + (rounds.at(-1)?.to === trace.length ? 0 : 1);
}

/** Does nothing if the event that was asked about is no longer on screen, as after a second click. */
export function showMe(
  lab: Lab,
  { questioner, branch: asked, seq }: Inquiry,
  { question, text, witness }: Answer,
): Promise<void> {
  const task = async (): Promise<void> => {
    const { branch: parent, branches, cursor, language } = lab.store.getState();
    if (witness === null || parent !== asked || cursor !== seq || !controllerOf(lab).can.seeAnswers) return;
    const { plugin, scenario } = parent;
    const { script, length } = witness.trace;
    const name = phraseText(questioner, text, language);
    const branch = { ...forked(parent, nextBranchId(branches), name, seq), script: [...script] };
    const scheduler = scriptScheduler(script, clockScheduler(scenario));
    for (const moment of play(plugin.protocol, scenario, scheduler, length, parent.moments[seq]!.world)) {
      if (moment.choice !== null) extend(branch, moment);
      if (needsCheck(branch)) await checkGuarantee(branch);
    }
    markWitness(questioner, branch, question, leaveRun(lab));
    controllerOf(lab).setConcluded(false);
    lab.run.enter(branch);
    lab.run.seek(witness.position);
  };
  return lab.screen.act(lab.run, task, undefined);
}

/** Returns the way back. In free play, the witness stays in the list of branches. */
function leaveRun(lab: Lab): () => Promise<unknown> {
  const { run, screen } = lab;
  const controller = controllerOf(lab);
  const { branchId, cursor, time } = lab.store.getState();
  const { showsConclusion } = controller;
  const left = controller.interrupt();
  if (left.activity.kind !== 'free') return () => controller.returnTo(left);
  const task = async (): Promise<void> => {
    run.openBranch(branchId);
    run.seek(cursor);
    if (time < run.nextEvent()) await run.reach(time);
    controller.setConcluded(showsConclusion);
  };
  return () => screen.act(run, task, undefined);
}

/** Returns to the event that was asked about, from where the scenario's plan goes on. */
export async function backToQuestion(lab: Lab): Promise<void> {
  const { branch, language } = lab.store.getState();
  const witness = witnessIn(branch);
  if (witness === undefined) return;
  const asked = branch.moments[witness.read(branch).position]!;
  await (witness.back?.() ?? lab.branchAt(asked, appStrings[language].continued));
}

/** Turns the witness on screen into an ordinary branch, which can be played past its result. */
export function dropQuestion(lab: Lab): void {
  const start = startOfWitness(lab.store.getState().branch);
  if (start !== undefined) shownWitnesses.delete(start);
  controllerOf(lab).setConcluded(false);
}
