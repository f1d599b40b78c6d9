/**
 * A guide leads through a scenario: where its run stops and the texts there, what the reader is asked, and what the
 * reader may do. Data only; `checks/goals` says when a goal is reached, `app/guide` plays it.
 */
import type { Millis, NodeId } from './protocol.ts';
import type { MessageView } from './view.ts';

/**
 * What a moment of the run must show: `note election-won n3`, `reply c1.2 ok`, `broken LeaderCompleteness`. See
 * `checks/goals/goals.ts` for all of them; several are joined by ` and `.
 */
export type Goal = string;

/**
 * A sentence for the reader, of at most 20 words. {node}: who acted; {on}: whom the reader chose; {leader}, {down}, {alone}
 * (cut off from all others): who is that now; {others}: all servers but {on}.
 */
export type GuideText = string;

/**
 * Changes to a scenario, joined by `; `: `rule NAME on`, `rule NAME off`, `set KEY VALUE`, `servers 4`, `seed 3`,
 * `at 600 crash n1` (one more line of its plan), `without crash` (no line that begins so).
 */
export type Variation = string;

export interface Stop {
  /** The run stops at the first event, after that of the stop before, of which this is true. */
  readonly when: Goal;
  readonly say: GuideText;
  /** A second, smaller line: why, or what would have been. */
  readonly more?: GuideText;
  /** The pause before it lasts at most this many real seconds; 1.5 by default. */
  readonly wait?: number;
  /** All that comes before it, messages too, lasts at most so many real seconds, of which the last one is slow. */
  readonly within?: number;
  /** Said at the same moment as the stop before, after it; `when` does not matter then. */
  readonly here?: true;
  /** It need not come; then the next one is looked for. */
  readonly maybe?: true;
}

/** The run answers: the option that comes first is right, or `else` if none of the others does by the last stop. */
export interface Question {
  /** Asked at the stop before this one; 0: from the beginning, while the run goes on. */
  readonly before: number;
  readonly ask: GuideText;
  readonly options: readonly Option[];
}

/** `on`: a server or client to be clicked; `say`: an answer to choose. */
export type Option = ({ readonly on: NodeId } | { readonly say: GuideText }) & {
  readonly comes: Goal;
  /** It counts only if it comes in this span of virtual time. */
  readonly between?: readonly [from: Millis, to: Millis];
  /** Of a wrong option: the run in which it is right. That stops `when` it is, by default where the option comes. */
  readonly rightWith?: { readonly changes: Variation; readonly say: GuideText; readonly when?: Goal };
};

/**
 * The target of an action: a node by its name, the current `leader`, `alone` or `down`, or `any` server that permits
 * it.
 */
export type ActionTarget = string;

export interface Action {
  /** null: it concerns nobody in particular. */
  readonly on: ActionTarget | null;
  /** Whom the task means, if others may be chosen by mistake. */
  readonly meant?: ActionTarget;
  /** What the button says. */
  readonly text: GuideText;
  /** Lines of a plan without times, joined by `; `. Or a `Variation`: the run begins anew with those changes. */
  readonly does: string;
}

/** It is done when each of its actions has been done, by button or by any other way that leads to its last stop. */
export interface Task {
  readonly ask: GuideText;
  readonly hint?: GuideText;
  readonly actions: readonly Action[];
  /** One of the actions is enough. */
  readonly any?: true;
  /** Said as soon as it is done. */
  readonly now?: GuideText;
  /** The text if it was done to a node that was not meant. */
  readonly other?: GuideText;
  /** Said when its stops do not come any more. */
  readonly never?: GuideText;
  /** What follows. The last one does not come if nothing is done. */
  readonly stops: readonly Stop[];
  /** What "Show me" does: like an action's `does`. */
  readonly solution: string;
}

export interface Guide {
  /** Messages in a word or two, where there is room for nothing else; null: a heartbeat, which is a dot. */
  readonly plainly?: (message: MessageView) => GuideText | null;
  readonly question?: Question;
  readonly stops: readonly Stop[];
  /** When they begin, what is left of the scenario's plan is dropped. */
  readonly tasks: readonly Task[];
  readonly end: {
    /** What was seen. */
    readonly saw: readonly GuideText[];
    /** What to look at next. `opens`: a scenario as `raft/figure-8`, a protocol as `zab`, or a view as `#rules`. */
    readonly next: readonly { readonly text: GuideText; readonly opens: string }[];
  };
}

/** By the names of a plugin's scenarios. */
export type Guides = { readonly [scenario: string]: Guide };

/** The same guides with each sentence replaced: how a language, or a test, speaks them. */
export function withTexts<G extends Partial<Guide>>(
  guides: { readonly [name: string]: G },
  say: (text: GuideText) => GuideText,
): { readonly [name: string]: G } {
  const optional = <K extends string>(key: K, text: GuideText | undefined) =>
    (text === undefined ? {} : { [key]: say(text) }) as { readonly [key in K]?: GuideText };
  const stop = (one: Stop): Stop => ({ ...one, say: say(one.say), ...optional('more', one.more) });
  const task = (one: Task): Task => ({
    ...one,
    ask: say(one.ask),
    ...optional('hint', one.hint),
    ...optional('now', one.now),
    ...optional('other', one.other),
    ...optional('never', one.never),
    actions: one.actions.map((action) => ({ ...action, text: say(action.text) })),
    stops: one.stops.map(stop),
  });
  const question = ({ ask, options, ...rest }: Question): Question => ({
    ...rest,
    ask: say(ask),
    options: options.map((option) => ({
      ...option,
      ...('say' in option && { say: say(option.say) }),
      ...(option.rightWith && { rightWith: { ...option.rightWith, say: say(option.rightWith.say) } }),
    })),
  });
  const plainly = (speak: Guide['plainly']): Pick<Guide, 'plainly'> =>
    speak === undefined
      ? {}
      : {
          plainly(message) {
            const text = speak(message);
            return text === null ? null : say(text);
          },
        };
  const end = ({ saw, next }: Guide['end']): Guide['end'] => ({
    saw: saw.map(say),
    next: next.map((one) => ({ ...one, text: say(one.text) })),
  });
  const guide = (one: G): G => ({
    ...one,
    ...plainly(one.plainly),
    ...(one.question && { question: question(one.question) }),
    ...(one.stops && { stops: one.stops.map(stop) }),
    ...(one.tasks && { tasks: one.tasks.map(task) }),
    ...(one.end && { end: end(one.end) }),
  });
  return Object.fromEntries(Object.entries(guides).map(([scenario, one]) => [scenario, guide(one)]));
}
