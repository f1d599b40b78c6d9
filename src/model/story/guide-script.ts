/**
 * Guides as authors write them: a script holds the logic, a string table holds the sentences, and keys join the two. The
 * type of a script is derived from its English texts, so a missing or surplus text is a compile error.
 * See docs/contributing/writing-guides.md.
 */
import { assert } from '#base/assert.ts';
import type { Action, Goal, Guide, Guides, GuideText, Option, Question, Stop, Task, Variation } from './guide.ts';
import { inEachLanguage, type Localized } from '#model/language.ts';

type Keyed<T> = { readonly [key: string]: T };

/** Numeric keys are not allowed, because JavaScript would move them ahead of the others. */
type Texts<T = GuideText> = Keyed<T> & { readonly [index: number]: never };

type StopTexts = Texts<GuideText | Pick<Stop, 'say' | 'more'>>;

interface QuestionTexts {
  readonly ask: GuideText;
  /** An option that is a node to click has no text. */
  readonly options?: Texts;
  readonly rightWith?: Texts;
}

type TaskTexts = Pick<Task, 'ask' | 'hint' | 'now' | 'other' | 'never'> & {
  readonly stops: StopTexts;
} & ({ readonly button: GuideText; readonly actions?: never } | { readonly actions: Texts; readonly button?: never });

export interface GuideTexts {
  readonly opening?: GuideText;
  readonly openingMore?: GuideText;
  readonly question?: QuestionTexts;
  readonly stops?: StopTexts;
  readonly tasks?: Texts<TaskTexts>;
  readonly saw?: readonly GuideText[];
  readonly next?: Texts;
}

/** The texts of a protocol's guides, by scenario. */
export type GuideTextTable = Keyed<GuideTexts & Required<Pick<GuideTexts, 'stops' | 'saw' | 'next'>>>;

type StopScript = Goal | Omit<Stop, 'key' | 'say' | 'more'>;
type OptionScript = Goal | Pick<Option, 'comes' | 'between'>;
type RightWithScript = Variation | { readonly changes: Variation; readonly when: Goal };

/** Without `on`, the button is in the guide's bar. */
type ActionScript = Pick<Action, 'does'> & Partial<Pick<Action, 'on' | 'meant'>>;

/** A task with one button. Its solution is what the button does, unless another is given. */
type OneAction = ActionScript & Partial<Pick<Task, 'solution'>>;
type SeveralActions<Actions> = Pick<Task, 'solution' | 'any'> & { readonly actions: Actions };
type TaskScript = (OneAction | SeveralActions<Keyed<ActionScript>>) & { readonly stops: Keyed<StopScript> };

interface QuestionScript {
  /** The key of the stop that the question precedes. */
  readonly before: string;
  readonly options: Keyed<OptionScript>;
  readonly rightWith?: Keyed<RightWithScript>;
}

/** Any script. `GuideScripts` narrows this to the keys of particular texts. */
export interface GuideScript {
  readonly question?: QuestionScript;
  readonly stops?: Keyed<StopScript>;
  readonly tasks?: Keyed<TaskScript>;
  readonly next?: Keyed<string>;
}

/** The part of `T` named `K`, or an empty object if there is none. */
type Part<T, K extends string> = K extends keyof T ? T[K] : Record<never, never>;

/** One `Script` for each text in the part `K` of `T`. */
type OnePerText<T, K extends string, Script> = { readonly [key in keyof Part<T, K>]: Script };

/** Those of `Parts` for which `T` has texts. */
type PartsWithTexts<T, Parts> = Pick<Parts, keyof T & keyof Parts>;

type QuestionScriptFor<T, StopKey> = {
  readonly before: StopKey;
  readonly options: OnePerText<T, 'options', OptionScript> & { readonly [node: `${'n' | 'c'}${number}`]: OptionScript };
} & PartsWithTexts<T, { readonly rightWith: OnePerText<T, 'rightWith', RightWithScript> }>;

type TaskScriptFor<T> = { readonly stops: OnePerText<T, 'stops', StopScript> } & (T extends { button: GuideText }
  ? OneAction
  : SeveralActions<OnePerText<T, 'actions', ActionScript>>);

type ScriptFor<T> = PartsWithTexts<
  T,
  {
    readonly question: QuestionScriptFor<Part<T, 'question'>, T extends { stops: infer S } ? keyof S : string>;
    readonly stops: OnePerText<T, 'stops', StopScript>;
    readonly tasks: { readonly [key in keyof Part<T, 'tasks'>]: TaskScriptFor<Part<T, 'tasks'>[key]> };
    readonly next: OnePerText<T, 'next', string>;
  }
>;

/** The scripts that have exactly the keys of the texts `T`. */
export type GuideScripts<T> = { readonly [name in keyof T]: ScriptFor<T[name]> };

/** Joins scripts with their texts in each language. The scripts determine the order of everything. */
export function defineGuides<T extends GuideTextTable>(
  strings: Localized<T>,
  scripts: NoInfer<GuideScripts<T>>,
): Localized<Guides> {
  const entries = Object.entries(scripts as unknown as Keyed<GuideScript>);
  return inEachLanguage((language) =>
    Object.fromEntries(entries.map(([name, script]) => [name, assembleGuide(script, strings[language][name]!)])),
  );
}

/** Joins one script with its texts. A question, stops or tasks that the script omits are taken from `base`. */
export function assembleGuide(script: GuideScript, texts: GuideTexts, base?: Guide): Guide {
  const stops = script.stops ? assembleStops(script.stops, texts.stops!) : (base?.stops ?? []);
  const question = script.question ? assembleQuestion(script.question, texts.question!, stops) : base?.question;
  const { opening, openingMore = '' } = texts;
  return {
    ...(opening !== undefined && { opening, openingMore }),
    ...(question && { question }),
    stops,
    tasks: script.tasks
      ? listOf(script.tasks, (task, key) => assembleTask(task, texts.tasks![key]!))
      : (base?.tasks ?? []),
    end: {
      saw: texts.saw ?? [],
      next: listOf(script.next ?? {}, (opens, key) => ({ text: texts.next![key]!, opens })),
    },
  };
}

function assembleStops(scripts: Keyed<StopScript>, texts: StopTexts): readonly Stop[] {
  return listOf(scripts, (script, key) => {
    const text = texts[key]!;
    return {
      key,
      ...(typeof script === 'string' ? { when: script } : script),
      ...(typeof text === 'string' ? { say: text } : text),
    };
  });
}

function assembleQuestion(script: QuestionScript, texts: QuestionTexts, stops: readonly Stop[]): Question {
  const before = stops.findIndex(({ key }) => key === script.before);
  assert(before >= 0, `a question precedes the unknown stop ${script.before}`);
  for (const key in script.rightWith) assert(key in script.options, `rightWith names the unknown option ${key}`);
  const options = listOf(script.options, (option, key): Option => {
    const say = texts.options?.[key];
    const run = script.rightWith?.[key];
    return {
      ...(say === undefined ? { on: key } : { say }),
      ...(typeof option === 'string' ? { comes: option } : option),
      ...(run && { rightWith: { ...(typeof run === 'string' ? { changes: run } : run), say: texts.rightWith![key]! } }),
    };
  });
  return { before, ask: texts.ask, options };
}

function assembleTask({ stops, ...script }: TaskScript, texts: TaskTexts): Task {
  const { button, actions: buttons, stops: stopTexts, ...sentences } = texts;
  const common = { ...sentences, stops: assembleStops(stops, stopTexts) };
  if ('actions' in script) {
    const actions = listOf(script.actions, (action, key) => ({ on: null, ...action, text: buttons![key]! }));
    return { ...common, ...script, actions };
  }
  const { solution = script.does, ...action } = script;
  return { ...common, solution, actions: [{ on: null, ...action, text: button! }] };
}

function listOf<T, U>(table: Keyed<T>, convert: (value: T, key: string) => U): U[] {
  return Object.entries(table).map(([key, value]) => convert(value, key));
}
