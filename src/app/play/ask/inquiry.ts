/** The questions about one event of a branch, and all that can be said about them without a search. */
import type { Branch } from '#app/run/branch.ts';
import { envIn } from '#kernel/initial-world.ts';
import { diskFaultIn } from '#model/cause.ts';
import type { Choice } from '#model/choice.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { CellStatus, Phrase, Question, Questioner, Questions } from '#model/question.ts';
import { sentence, TextError, type Sentence } from '#model/sentence.ts';
import { serversOf } from '#model/servers.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import { resolveText } from '#model/text-ref.ts';
import type { Moment } from '#model/world.ts';
import { readQuestion } from './question-text.ts';
import { askStrings, type AskPhrase } from './strings/en.ts';

/** An answer that the past or an argument gives. */
export interface Ruling {
  readonly answer: 'yes' | 'no';
  readonly reason: Phrase;
  /** The servers that the reason is about. */
  readonly servers: readonly NodeId[];
  /** The past event that decided the question. */
  readonly settled: number | null;
  readonly needsQuietStart?: boolean;
}

/** The sentences of a ruling: its reason, and what that assumes. */
export function reasonsOf({ reason, needsQuietStart }: Ruling): readonly Phrase[] {
  return needsQuietStart === true ? [reason, ['quietStart'] satisfies AskPhrase] : [reason];
}

export function phraseText({ strings }: Questioner, phrase: Phrase, language: Language): string {
  const own = strings[language];
  return resolveText(phrase[0] in own ? own : askStrings[language], phrase as never);
}

export class Inquiry {
  readonly questioner: Questioner;
  readonly branch: Branch;
  readonly seq: number;
  /** Why no question can be asked with these settings, or null. */
  readonly unsupported: Sentence | null;
  /** Why no answer can be "no", or null. */
  readonly doubt: Phrase | null;
  private readonly questions: Questions;
  private readonly statuses = new Map<string, CellStatus>();
  /** The past events that can have an outcome. */
  private decisive: readonly Moment[] | undefined;

  constructor(questioner: Questioner, branch: Branch, seq: number) {
    const { plugin, scenario, moments, checkStates } = branch;
    const env = envIn(plugin.protocol, scenario, moments[seq]!.world, scenario.servers[0]!);
    this.questioner = questioner;
    this.branch = branch;
    this.seq = seq;
    this.questions = questioner.at({
      env,
      start: moments[0]!.world,
      world: moments[seq]!.world,
      observed: checkStates[seq]!.observed,
      past: () => moments.slice(0, seq + 1),
    });
    const unsupported = questioner.unsupported?.(env, SETTING_KEYS) ?? null;
    this.unsupported =
      unsupported &&
      sentence((language, names) => phraseText(questioner, questioner.unsupported!(env, names)!, language));
    this.doubt = unsupported ?? doubtAboutRun(questioner, branch, seq) ?? this.questions.doubt;
  }

  /** All questions about what the servers have now. */
  list(): readonly string[] {
    return this.unsupported === null ? this.questions.list() : [];
  }

  /** `subject` is the second word of a question. This is cheap enough for drawing. */
  statusOf(subject: string): CellStatus {
    const status = this.statuses.get(subject) ?? this.questions.statusOf(subject);
    this.statuses.set(subject, status);
    return status === 'safe' && this.doubt !== null ? 'open' : status;
  }

  /** Throws a TextError if the text is not a question about something in this run. */
  pose(typed: string): Question {
    const { questioner, unsupported } = this;
    if (unsupported !== null) throw new TextError(unsupported);
    const { verb, subject, literal } = readQuestion(typed, serversOf(this.branch));
    const isKnown = subject !== '' && questioner.examples.some((example) => example.startsWith(`${verb} `));
    const problem: AskPhrase = ['notAQuestion', typed, questioner.examples];
    const posed = isKnown ? this.questions.pose(verb!, subject, literal) : { problem };
    if ('problem' in posed)
      throw new TextError(sentence((language) => phraseText(questioner, posed.problem, language)));
    return posed;
  }

  /** Returns null if only a search can tell. */
  rule(question: Question): Ruling | null {
    const { moments } = this.branch;
    const argument = this.doubt === null ? question.whyNot(moments[this.seq]!.world) : null;
    const isOppositeFinal = this.doubt === null && (question.needsArgument !== true || argument !== null);
    const settled = this.firstEvent(question, true) ?? (isOppositeFinal ? this.firstEvent(question, false) : null);
    if (settled === null) return argument && { answer: 'no', ...argument, settled };
    const moment = moments[settled]!;
    const outcome = question.outcome(moment)!;
    const servers = moment.node === null ? [] : [moment.node];
    return { answer: outcome ? 'yes' : 'no', reason: question.recall!(moment, outcome), servers, settled };
  }

  /** The first past event with this outcome, if the past counts. */
  firstEvent(question: Question, outcome: boolean): number | null {
    if (question.recall === undefined) return null;
    this.decisive ??= this.branch.moments.slice(0, this.seq + 1).filter(mayDecide);
    const events = question.deciders ?? this.decisive;
    return events.find((moment) => question.outcome(moment) === outcome)?.world.seq ?? null;
  }
}

function mayDecide({ choice, effects }: Moment): boolean {
  return choice === null || choice.type === 'restart' || effects.some(({ type }) => type === 'fact');
}

function doubtAboutRun({ harmless }: Questioner, { scenario, script, moments }: Branch, seq: number): AskPhrase | null {
  const rule = scenario.off.find((id) => !harmless.includes(id));
  if (rule !== undefined) return ['ruleOff', rule];
  const replacesDisk = (choice: Choice): boolean => choice.type === 'restart' && choice.disk !== undefined;
  if (!scenario.plan.some((line) => replacesDisk(line[1])) && !script.some((line) => replacesDisk(line[2])))
    return null;
  const replaced = moments.find((moment) => diskFaultIn(moment) !== null);
  return replaced === undefined || replaced.world.seq > seq ? null : ['diskReplaced', replaced.node!];
}
