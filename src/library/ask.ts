/** Answers questions about the event at which a saved run opens, for the command line and the library. */
import { branchToAsk, loadAsker, type Answer } from '#app/play/ask/answer.ts';
import { phraseText, type Inquiry } from '#app/play/ask/inquiry.ts';
import { askStrings } from '#app/play/ask/strings/en.ts';
import { questionInLink, shownIn, witnessLink } from '#app/play/ask/witness-link.ts';
import { markOrigin } from '#app/play/origin/shown-origin.ts';
import { replaying } from '#app/share/replaying.ts';
import type { Shared } from '#app/share/shared.ts';
import type { ToldRun } from '#app/narration/rounds/tell-run.ts';
import { joinSentences } from '#base/prose.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { POSSIBLE } from '#model/origin.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Phrase } from '#model/question.ts';
import { TextError } from '#model/sentence.ts';
import { MAX_LISTED_ENTRIES } from '#model/start.ts';
import type { Round } from '#model/story/story.ts';
import { print } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { limitSearches, logLengths, withLabName } from './ask-input.ts';
import { qualifyAnswer } from './ask-table.ts';
import type { AskAnswer, AskResult } from './ask-types.ts';
import { BadInput } from './bad-input.ts';
import { badInputOf, LANGUAGE, strings } from './input.ts';
import { askPossible, isPossible } from './origin.ts';

/** Up to this length of the logs, every "no" in the list of all questions is retried with more servers. */
const MAX_RESIZED_ENTRIES = 20;

/** Without questions, it answers all that apply. `names` are those that a table gave the servers. */
export async function askAbout(
  plugin: ProtocolPlugin,
  shared: Shared,
  given: readonly string[],
  names: readonly string[] = [],
): Promise<AskResult> {
  if (!Array.isArray(given) || given.some((one) => typeof one !== 'string')) throw new BadInput(strings.notQuestions);
  if (plugin.questions === undefined) throw new BadInput(strings.noQuestions(shortName(plugin.protocol.name)));
  const questions = given.map((typed: string) => withLabName(typed, names));
  const { loadError } = runToEnd(replaying(plugin, shared));
  if (loadError !== null) throw badInputOf(loadError);
  const asker = (await loadAsker(branchToAsk(plugin, { ...shared.trace, length: shared.position })))!;
  const { inquiry } = asker;
  if (inquiry.unsupported !== null) throw new BadInput(inquiry.unsupported.en);
  for (const typed of questions) if (!isPossible(typed)) orBadInput(() => inquiry.pose(typed));
  const asked = questions.length > 0 ? questions : inquiry.list();
  const whyRefused = limitSearches(inquiry, asked, questions.length > 0);
  const refusals = asked.map((typed) => (isPossible(typed) ? null : whyRefused(typed)));
  if (asked.length > 0 && !refusals.includes(null)) throw new BadInput(refusals[0]!);
  const triesSizes =
    Math.max(...logLengths(inquiry)) <= (questions.length > 0 ? MAX_LISTED_ENTRIES : MAX_RESIZED_ENTRIES);
  const answers: AskAnswer[] = [];
  for (const [at, typed] of asked.entries()) {
    const refusal = refusals[at];
    if (refusal != null) answers.push(leaveOpen(inquiry, typed, refusal));
    else if (isPossible(typed)) answers.push(await askPossible(inquiry, typed));
    else {
      const told = await publish(inquiry, asker.answer(typed));
      answers.push(names.length === 0 ? told : await qualifyAnswer(inquiry, told, triesSizes));
    }
  }
  return { event: inquiry.seq, now: inquiry.branch.moments[inquiry.seq]!.world.now, answers };
}

function leaveOpen(inquiry: Inquiry, question: string, refusal: string): AskAnswer {
  const text = phraseText(inquiry.questioner, inquiry.pose(question).text, LANGUAGE);
  return { question, text, answer: 'unknown', reason: `${refusal}.`, settled: null, witness: null };
}

async function publish(
  { questioner, branch }: Inquiry,
  { question, text, answer, reason, settled, witness }: Answer,
): Promise<AskAnswer> {
  const say = (phrase: Phrase): string => phraseText(questioner, phrase, LANGUAGE);
  const told = { question, text: say(text), answer, reason: joinSentences(reason.map(say)), settled };
  if (witness === null) return { ...told, witness };
  const { trace, position, closing } = witness;
  const rounds = withClosing(witness.rounds, position, trace.length, say(closing));
  return {
    ...told,
    witness: {
      link: `#${await witnessLink(branch.plugin, witness, question)}`,
      actions: trace.script.flatMap(([seq, at, choice]) => (seq > position ? [`${at}ms ${print(choice)}`] : [])),
      rounds: rounds.map((round) => ({
        from: Math.max(round.from, position + 1),
        to: round.to,
        name: round.name,
        text: round.text,
      })),
    },
  };
}

/** Adds the closing sentence to the round with the event, or in a round of its own if the event is not narrated. */
function withClosing(
  rounds: readonly Round[],
  position: number,
  event: number,
  closing: string,
  at = 0,
): readonly Round[] {
  const index = rounds.findIndex(({ to }) => to >= event);
  if (index >= 0) return rounds.with(index, { ...rounds[index]!, text: joinSentences([rounds[index]!.text, closing]) });
  const from = (rounds.at(-1)?.to ?? position) + 1;
  return [...rounds, { from, to: event, at, kind: 'protocol', name: askStrings[LANGUAGE].result, text: closing }];
}

/** Makes the rounds of a witness's link state the result, if the run shows it. */
export async function withResult(told: ToldRun, plugin: ProtocolPlugin, trace: Trace, link = ''): Promise<ToldRun> {
  const question = questionInLink(link);
  if (question === null) return told;
  const branch = branchToAsk(plugin, trace);
  const origin = question === POSSIBLE ? await markOrigin(branch) : null;
  const questioner = origin?.questioner ?? (await plugin.questions?.());
  const result = questioner && orBadInput(() => origin?.read(branch) ?? shownIn(questioner, branch, question))?.result;
  if (questioner === undefined || result == null) return told;
  const { now } = branch.moments[result.event]!.world;
  return {
    ...told,
    rounds: withClosing(told.rounds, 0, result.event, phraseText(questioner, result.closing, LANGUAGE), now),
  };
}

function orBadInput<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof TextError ? new BadInput(error.message) : error;
  }
}
