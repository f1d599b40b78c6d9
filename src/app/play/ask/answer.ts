/** Answers a question from the past, by an argument or by a search. An answer is plain data, so a worker can send it. */
import { cutAfter, extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { checkLatestResponse } from '#checks/sequential.ts';
import { signature } from '#app/share/signature.ts';
import { startWarning } from '#app/play/start/warning.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { assert } from '#base/assert.ts';
import { WitnessSearch, type Path } from '#checks/ask/search.ts';
import { hasNeverRun } from '#kernel/permits.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Phrase, Question } from '#model/question.ts';
import { serversIn } from '#model/servers.ts';
import type { Round } from '#model/story/story.ts';
import { traceUntil, type Trace } from '#model/trace.ts';
import { Inquiry, reasonsOf } from './inquiry.ts';
import type { AskPhrase } from './strings/en.ts';

export interface Witness {
  /** The whole run, in the same scenario. It ends when the event happens. */
  readonly trace: Trace;
  /** The event that was asked about. */
  readonly position: number;
  readonly checksum: string;
  /** The new rounds, in English. */
  readonly rounds: readonly Round[];
  /** States the result. */
  readonly closing: Phrase;
}

export interface Answer {
  readonly question: string;
  readonly text: Phrase;
  readonly answer: 'yes' | 'no' | 'unknown';
  /** One or more sentences: the past event, the argument, the summary of the witness, or why it is not known. */
  readonly reason: readonly Phrase[];
  readonly servers: readonly NodeId[];
  readonly settled: number | null;
  readonly witness: Witness | null;
}

export interface Asker {
  readonly inquiry: Inquiry;
  /** Throws a TextError if the text is not a question about something in this run. */
  answer(typed: string): Answer;
}

const FEW_ROUNDS = 12;

/** An action is about as much to read as 15 events. */
const sizeOf = ({ script, moments }: Path): number => 15 * script.length + moments.length;

/** After its first witness, the search spends this many more events on finding one with fewer rounds. */
const extraEventsFor = (rounds: number): number =>
  rounds <= 3 ? 0 : rounds <= FEW_ROUNDS ? 100 : rounds <= 20 ? 1_000 : 3_000;

/** Replays a trace, and goes on until all nodes have started. */
export function branchToAsk(plugin: ProtocolPlugin, { scenario, script, length }: Trace): Branch {
  const branch = { ...firstBranch(plugin, scenario), script: script.filter(([seq]) => seq < length) };
  const scheduler = scriptScheduler(branch.script, clockScheduler(scenario));
  for (const moment of play(branch.plugin.protocol, scenario, scheduler, Infinity, branch.moments[0]!.world)) {
    if (moment.choice !== null) extend(branch, moment);
    checkLatestResponse(branch);
    if (moment.world.seq >= length && !Object.values(moment.world.nodes).some(hasNeverRun)) break;
  }
  return branch;
}

/** Resolves to null if the subject has no questions. Rejects if its code cannot be fetched. */
export async function loadAsker(branch: Branch, seq = branch.moments.length - 1): Promise<Asker | null> {
  const questioner = await branch.plugin.questions?.();
  if (questioner === undefined) return null;
  const inquiry = new Inquiry(questioner, cutAfter(branch, seq), seq);
  const reading = new Reading(await loadVoice(branch.plugin, branch.scenario, FIXED_LANGUAGE), branch.moments[0]!);
  const isStartImpossible = (await startWarning(branch.plugin, branch.scenario)) !== null;
  return {
    inquiry,
    answer(typed) {
      const question = inquiry.pose(typed);
      const found = answer(inquiry, reading, typed, question);
      const reason = [...found.reason];
      if (found.answer === 'yes' && isStartImpossible) reason.push(['impossibleStart'] satisfies AskPhrase);
      if (question.remark !== undefined) reason.push(question.remark);
      return { ...found, reason };
    },
  };
}

function answer(inquiry: Inquiry, reading: Reading, typed: string, question: Question): Answer {
  const blank = { question: typed, text: question.text, servers: [], settled: null, witness: null };
  const ruling = inquiry.rule(question);
  if (ruling !== null) return { ...blank, ...ruling, reason: reasonsOf(ruling) };
  const found = findWitness(inquiry, reading, question);
  if (found === null) {
    const why = inquiry.doubt ?? question.obstacle ?? (['limited'] satisfies AskPhrase);
    return { ...blank, answer: 'unknown', reason: [['notFound'] satisfies AskPhrase, why] };
  }
  const {
    branch: { plugin, scenario, script, moments },
    path,
    rounds,
  } = found;
  const { seq: position } = inquiry;
  const trace = traceUntil(scenario, script, moments.length - 1);
  // A link has only the script, so that alone must lead to the event.
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  const last = [...play(plugin.protocol, scenario, scheduler, trace.length, moments[position]!.world)].at(-1)!;
  assert(question.outcome(last) === true, 'the witness does not replay');
  const { summary, closing, actor } = question.describe(path.moments);
  const restarted = serversIn(last.world, scenario).filter(
    (id) => id !== actor && path.script.some(([, , choice]) => choice.type === 'restart' && choice.node === id),
  );
  return {
    ...blank,
    answer: 'yes',
    reason: restarted.length === 0 ? [summary] : [summary, ['needsRestart', restarted] satisfies AskPhrase],
    witness: { trace, position, checksum: signature(last.world), rounds, closing },
  };
}

interface Candidate {
  readonly path: Path;
  readonly branch: Branch;
  readonly rounds: readonly Round[];
  /** Rounds count most, and actions break ties. */
  readonly cost: number;
}

function findWitness(inquiry: Inquiry, reading: Reading, question: Question): Candidate | null {
  const {
    branch: { plugin, scenario, moments },
    seq,
    doubt,
  } = inquiry;
  const options = { prunes: doubt === null, ignoresOpposite: inquiry.firstEvent(question, false) !== null };
  const search = new WitnessSearch(plugin.protocol, scenario, moments[seq]!.world, question, options);
  const better = (best: Candidate | null, path: Path): Candidate => {
    // Telling a run costs several times as much as finding it, so a short witness is not compared with a longer run.
    if (best !== null && best.rounds.length <= FEW_ROUNDS && sizeOf(path) >= sizeOf(best.path)) return best;
    const branch = cutAfter(inquiry.branch, seq);
    branch.script.push(...path.script);
    for (const moment of path.moments) extend(branch, moment);
    const rounds = reading.added(inquiry.branch, branch);
    const cost = rounds.length + path.script.length / 100;
    return best !== null && best.cost <= cost ? best : { path, branch, rounds, cost };
  };
  let best: Candidate | null = null;
  let firstFoundAt = Infinity;
  for (const path of search.paths()) {
    if (path.isFound) {
      best = better(best, path);
      firstFoundAt = Math.min(firstFoundAt, search.spent);
    }
    if (best !== null && search.spent - firstFoundAt >= extraEventsFor(best.rounds.length)) break;
  }
  if (best === null) return null;
  for (const choice of best.path.moves.flatMap(({ setup }) => setup)) {
    if (!best.path.script.some((line) => line[2] === choice)) continue;
    const shorter = search.without(best.path, choice);
    if (shorter.isFound) best = better(best, shorter);
  }
  return best;
}
