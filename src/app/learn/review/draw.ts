/** Generates a question from a new variant of a scenario, as a guide for the guide player. */
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { joinSentences } from '#base/prose.ts';
import { Rng } from '#base/rng.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Goal, Guide } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { MAKERS } from './makers.ts';
import { rightGoal, type QuestionKind, type RunQuestion } from './question.ts';
import { reviewStrings } from './strings/en.ts';

/** In other protocols, a server's name determines its keys, its role or its rank in elections. */
const INTERCHANGEABLE_SERVERS = ['raft', 'paxos', 'multi-paxos'];
const PROPOSALS = ['tea', 'cake', 'soup', 'rice', 'milk', 'bread'];
/** In virtual ms. It is well below any timeout, so that timers do not fire before the shifted plan. */
const LONGEST_SHIFT_MS = 15;

const rotated = (list: readonly string[], item: string, by: number): string =>
  list.includes(item) ? list[(list.indexOf(item) + by) % list.length]! : item;

/** Varies a scenario's seed, names, values and times, so that answers cannot be memorised. */
function variantOf(scenario: Scenario, seed: number): Scenario {
  const { protocol, servers, plan, disks, config } = scenario;
  const rng = new Rng(seed);
  const turn = INTERCHANGEABLE_SERVERS.includes(protocol) ? rng.below(servers.length) : 0;
  const [offset, shift] = [1 + rng.below(5), 1 + rng.below(LONGEST_SHIFT_MS)];
  const renamed = <T>(data: T): T =>
    JSON.parse(JSON.stringify(data).replaceAll(/\bn\d+\b/g, (name) => rotated(servers, name, turn))) as T;
  return {
    ...scenario,
    seed,
    disks: renamed(disks),
    config: renamed(config),
    plan: plan.map(([at, choice]) => [at === 0 ? 0 : at + shift, withOtherValue(renamed(choice), offset)]),
  };
}

function withOtherValue(choice: Choice, offset: number): Choice {
  if (choice.type !== 'request') return choice;
  const command = choice.command
    // Without its condition, a transaction that aborted may commit.
    .replace(/; check [^;]+/, (condition) => (offset % 2 === 0 ? '' : condition))
    .replace(/(?<=^put \S+ )\d{1,6}$/, (value) => String(Number(value) + offset))
    .replace(/(?<=^upload .* insert )100$/, String(400 * offset - 300))
    .replace(/(?<=^propose )\S+$/, (value) => rotated(PROPOSALS, value, offset));
  return { ...choice, command };
}

export interface QuestionSource {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly until: Millis;
  /** The kinds of question to prefer. If the run has none of them, any kind is used. */
  readonly preferred: readonly QuestionKind[];
}

export interface DrawnQuestion extends QuestionSource {
  readonly kind: QuestionKind;
  readonly guide: Guide;
}

interface FitQuestion extends RunQuestion {
  readonly right: Goal;
}

const MOST_SEEDS = 4;
const MOST_EVENTS = 800;

/** How long a scenario runs after the last line of its plan, in virtual ms. */
const AFTER_PLAN_MS = 1_500;

export const endOf = ({ plan }: Scenario): Millis => (plan.at(-1)?.[0] ?? 0) + AFTER_PLAN_MS;

/** Skips seeds whose run has no suitable question, and returns null if none has one. Yields after each event. */
export function* drawQuestion(
  source: QuestionSource,
  seed: number,
  language: Language,
): Generator<undefined, DrawnQuestion | null> {
  for (let tried = seed; tried < seed + MOST_SEEDS; tried += 1) {
    const scenario = variantOf(source.scenario, tried);
    const branch = firstBranch(source.plugin, scenario);
    for (let seq = 1; seq <= MOST_EVENTS && playOn(branch, source.until, seq).moments.length > seq; seq += 1) yield;
    const all = yield* fitQuestions(branch, language);
    if (all.length === 0) continue;
    const preferred = all.filter(({ kind }) => source.preferred.includes(kind));
    const question = pick(preferred.length > 0 ? preferred : all, new Rng(tried));
    return { ...source, scenario, kind: question.kind, guide: guideOf(branch, question, language) };
  }
  return null;
}

function* fitQuestions(branch: Branch, language: Language): Generator<undefined, readonly FitQuestion[]> {
  const found: FitQuestion[] = [];
  for (let seq = 1; seq < branch.moments.length; seq += 1) {
    for (const question of MAKERS.flatMap((make) => make(branch, seq, language))) {
      const right = rightGoal(branch, question);
      if (right !== null) found.push({ ...question, right });
    }
    yield;
  }
  return found;
}

/** Makes each answer of each kind equally likely, because a run has far more granted votes than rejected ones. */
function pick(questions: readonly FitQuestion[], rng: Rng): FitQuestion {
  const groupOf = ({ kind, options, right }: FitQuestion) =>
    `${kind} ${options.findIndex(({ comes }) => comes === right)}`;
  const group = rng.pick([...new Set(questions.map(groupOf))]);
  return rng.pick(questions.filter((question) => groupOf(question) === group));
}

/** The settings that affect the result of a read. */
const READ_SETTINGS = ['reads', 'readQuorum', 'writeQuorum', 'conflicts'];

/** Describes the rules and settings that the answer depends on, because the page hides them during the question. */
function conditionsOf({ plugin, scenario }: Branch, kind: QuestionKind, language: Language): string {
  const strings = reviewStrings[language];
  const { rules, settings, values } = plugin.strings[language];
  const off = scenario.off.map((rule) => rules[rule]?.title ?? rule);
  const set = READ_SETTINGS.filter((key) => kind === 'answer' && key in scenario.config).map((key) => {
    const value = String(scenario.config[key] as string | number);
    return strings.setting(settings[key]?.title ?? key, values[value] ?? value);
  });
  return joinSentences([...set, ...(off.length === 0 ? [] : [strings.rulesOff(off)])]);
}

function guideOf(branch: Branch, question: FitQuestion, language: Language): Guide {
  const { asked, answered, given, ask, options, outcome, right } = question;
  const { choice } = branch.moments[asked]!;
  // Also match the choice, so that the guide notices if the user has changed the run.
  const when =
    choice === null || choice.type === 'request' ? `event ${asked}` : `event ${asked} and does ${print(choice)}`;
  return {
    question: { before: 1, ask, options },
    stops: [
      { when, say: given, more: conditionsOf(branch, question.kind, language) },
      { when: `event ${answered} and ${right}`, say: outcome.title },
    ],
    tasks: [],
    end: { saw: [outcome.text === '' ? outcome.title : outcome.text], next: [] },
  };
}
