/**
 * The guide of a run for which none was written: what is to be seen, the landmarks that lead to the point, and the law that
 * breaks there. If a rule is off: where that matters, what happens with it on, and the same run again to see it.
 */
import type { Exhibit, Lesson } from '#model/plugin.ts';
import type { Guide, Stop, Task } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';
import type { Branch } from '#app/run/branch.ts';
import { landmarks } from '#app/run/key-events.ts';
import { lawTitle, violationText } from '#app/explore/property-strings.ts';
import { resultInSlices } from './in-slices.ts';
import { goalOf, pointsBetween, sentenceAt, shortened } from './plain-moments.ts';
import { playGuidedRun, playWithRule, guidedRun, type GuidedRun } from './plain-run.ts';
import { firstDifference, type Difference } from './rule-difference.ts';
import { plainWords } from './strings/strings.ts';

/** Real seconds for all that leads from one stop to the next. */
const WAY = 3;
/** Landmarks on the way to the point; to where a rule is missed, and from there to where the law breaks. */
const MOST = { whole: 2, before: 1, after: 1 } as const;

/** The text before anything happens, and what is offered after the end. */
interface Frame {
  readonly title: string;
  readonly text: string;
  readonly next: Guide['end']['next'];
}

export function guideOfLesson(exhibit: Exhibit, lesson: Lesson, language: Language): Promise<Guide> {
  const { title = lesson.id, watch = '' } = exhibit.words[language].lessons[lesson.id] ?? {};
  const following = exhibit.lessons[exhibit.lessons.indexOf(lesson) + 1];
  const next = following === undefined ? [] : [opening(exhibit, following, language)];
  return resultInSlices(guiding(guidedRun(exhibit, lesson), language, { title, text: watch, next }));
}

/** Of a run that breaks a law without a rule. */
export function guideWithoutRule(guided: GuidedRun, language: Language): Promise<Guide> {
  const { exhibit } = guided;
  const words = plainWords[language];
  const rule = missedRule(guided);
  const { title = '', text = '' } = exhibit.words[language].rules[rule ?? ''] ?? {};
  const { lessons } = exhibit;
  const other =
    lessons.find(({ breaks, scenario: { off } }) => breaks !== null && off.includes(rule ?? '')) ??
    lessons.find(({ breaks }) => breaks === guided.breaks);
  const next = [
    ...(other === undefined ? [] : [opening(exhibit, other, language)]),
    { text: words.allRules, opens: '#rules' },
  ];
  return resultInSlices(guiding(guided, language, { title: rule === null ? '' : words.ruleOff(title), text, next }));
}

function opening({ protocol, words }: Exhibit, { id }: Lesson, language: Language) {
  return { text: words[language].lessons[id]?.title ?? id, opens: `${protocol.name}/${id}` };
}

function* guiding(guided: GuidedRun, language: Language, { title, text, next }: Frame): Generator<undefined, Guide> {
  const branch = yield* playGuidedRun(guided);
  const last = branch.moments.length - 1;
  const point = guided.breaks === null ? (landmarks.before(branch, last + 1) ?? last) : last;
  const missed = yield* missing(guided, branch, language);
  const begin = Math.max(1, Math.min(startsOf(branch), (missed?.difference?.seq ?? last) - 1));
  const stops = new Stops(branch, language);
  if (title !== '') stops.add(begin, { when: `event ${begin}`, say: title, ...more(text) });
  if (missed?.difference != null) {
    const { seq } = missed.difference;
    stops.landmarks(seq, MOST.before);
    const why = text === missed.demands ? '' : `${plainWords[language].ruleOff(missed.title)} `;
    stops.add(seq, {
      say: sentenceOf(branch, missed.difference, language),
      ...more(`${why}${missed.difference.text}`),
    });
    stops.landmarks(point, MOST.after);
  } else stops.landmarks(point, MOST.whole);
  stops.add(point, guided.breaks === null ? {} : brokenAt(branch, guided.breaks, language));
  const seen = [...new Set(stops.all.slice(title === '' ? 0 : 1).map(({ say }) => say))];
  return {
    stops: stops.all,
    tasks: missed === null ? [] : [taskOf(missed, guided.breaks!, language)],
    end: { saw: missed === null ? seen : sawOf(branch, missed, guided.breaks!, language), next },
  };
}

/** At the beginning all nodes start, one after another. */
function startsOf({ moments }: Branch): number {
  const after = moments.findIndex(({ choice }, seq) => seq > 0 && choice?.type !== 'restart');
  return after < 0 ? 1 : after - 1;
}

/** A run beside the same one with a rule on, in which the law holds. */
interface Missed {
  readonly rule: RuleId;
  readonly title: string;
  readonly demands: string;
  readonly ruled: Branch;
  /** Where the rule begins to matter; null: nothing shows it but the law. */
  readonly difference: Difference | null;
}

function* missing(guided: GuidedRun, branch: Branch, language: Language): Generator<undefined, Missed | null> {
  const { exhibit, trace, breaks } = guided;
  const rule = missedRule(guided);
  if (rule === null) return null;
  const ruled = yield* playWithRule(exhibit, trace, rule, branch.moments.at(-1)!.world.now);
  if (ruled.promises.at(-1) !== null || ruled.judgements.at(-1)!.broken.some(({ law }) => law === breaks)) return null;
  const { title = rule, text = '' } = exhibit.words[language].rules[rule] ?? {};
  return { rule, title, demands: text, ruled, difference: firstDifference(branch, ruled, language) };
}

/** The rule without which the law breaks; null: the run has all that guard it. */
function missedRule({ exhibit, trace, breaks }: GuidedRun): RuleId | null {
  if (breaks === null) return null;
  const { off } = trace.scenario;
  const guards = exhibit.rules.filter(({ id, guards: laws }) => off.includes(id) && laws.includes(breaks));
  return guards[0]?.id ?? off[0] ?? null;
}

/** The stops of a guide, in the order of the run. */
class Stops {
  readonly all: Stop[] = [];
  private readonly branch: Branch;
  private readonly language: Language;
  private last = 0;

  constructor(branch: Branch, language: Language) {
    this.branch = branch;
    this.language = language;
  }

  /** The most important landmarks up to a moment. */
  landmarks(to: number, most: number): void {
    for (const seq of pointsBetween(this.branch, this.last, to, most)) this.add(seq, { more: '' });
  }

  /** Says what happened at a moment, unless there is something else to be said. */
  add(seq: number, stop: Partial<Stop> = {}): void {
    const { say, more: text, noted } = sentenceAt(this.branch, seq, this.language);
    const here = this.all.length > 0 && seq <= this.last;
    this.all.push({
      when: here ? `event ${seq}` : goalOf(this.branch, this.last, seq, noted),
      say,
      ...(stop.say === undefined ? more(text) : {}),
      ...(here ? { here } : { within: WAY }),
      ...stop,
    });
    this.last = seq;
  }
}

function more(text: string): Pick<Stop, 'more'> {
  return text === '' ? {} : { more: shortened(text) };
}

function sentenceOf(branch: Branch, { did, seq }: Difference, language: Language): string {
  const words = plainWords[language];
  const { effects, node } = branch.moments[seq]!;
  if (did !== null) return words.sentence(did.title);
  const idle = node !== null && effects.every(({ type }) => type === 'setTimer' || type === 'cancelTimer');
  return idle ? words.idle(node) : sentenceAt(branch, seq, language).say;
}

function brokenAt({ exhibit, judgements }: Branch, law: string, language: Language): Partial<Stop> {
  const verdict = judgements.at(-1)!.broken.find((one) => one.law === law);
  return {
    say: violationText(exhibit, language, law, verdict?.terms ?? {}),
    ...more(plainWords[language].broken(lawTitle(exhibit, language, law))),
    ...(verdict === undefined ? {} : { when: `broken ${law}` }),
  };
}

/** The same run with the rule on: what happens where it was missed, and that the law holds. */
function taskOf({ rule, ruled, difference }: Missed, law: string, language: Language): Task {
  const words = plainWords[language];
  const does = `rule ${rule} on`;
  const stops = new Stops(ruled, language);
  const last = ruled.moments.length - 1;
  if (difference !== null) {
    const { seq, did, would, text } = difference;
    stops.add(seq, {
      ...(would === null ? {} : { say: words.sentence(would.title) }),
      ...more(would?.text ?? (did === null ? text : words.without(did.title))),
    });
  }
  stops.add(last, { when: `event ${last}`, say: words.holds(lawTitle(ruled.exhibit, language, law)) });
  return {
    ask: words.tryRule,
    now: words.now,
    actions: [{ on: null, text: words.ruleOn, does }],
    solution: does,
    stops: stops.all,
  };
}

function sawOf(branch: Branch, missed: Missed, law: string, language: Language): readonly string[] {
  const words = plainWords[language];
  const { difference, title } = missed;
  return [
    words.ruleOff(title),
    ...(difference === null ? [] : [sentenceOf(branch, difference, language), difference.text]),
    words.heldWithRule(lawTitle(branch.exhibit, language, law)),
  ];
}
