/**
 * A guide leads a reader through a scenario: it adds captions, a question and tasks to its rounds. This file defines
 * the assembled form, in one language. `guide-script.ts` builds it, `checks/goals` evaluates its goals, and `app/learn/guide`
 * plays it.
 *
 * `ui/root/narration` shows a guide on the run screen.
 */
import type { Millis, NodeId } from '#model/protocol.ts';

/**
 * A condition on a moment of the run, such as `note election-won n3`, `reply c1.2 ok` or `broken LeaderCompleteness`.
 * Several can be joined by ` and `. See `checks/goals/goals.ts` for the full list.
 */
export type Goal = string;

/**
 * A sentence for the reader, of at most 20 words. It may contain placeholders: {node} is the node that acted, {on} the node
 * that the reader chose, and {others} all servers except {on}. {leader}, {down} and {alone} (cut off from all others) name
 * the node that is currently in that state. {sender} sent the message that has just arrived, and {epoch} is the leader's term.
 */
export type GuideText = string;

/**
 * Changes to a scenario, joined by `; `: `rule NAME on`, `rule NAME off`, `set KEY VALUE`, `servers 4`, `seed 3`,
 * `at 600 crash n1` (adds a line to its plan), `without crash` (removes the lines that start with these words).
 */
export type Variation = string;

export interface Stop {
  /** Its key in the script. Stops that are generated from a run have none. */
  readonly key?: string;
  /** The run pauses at the first event after the previous stop for which this is true. */
  readonly when: Goal;
  /** Replaces the round's sentence, unless it is empty. */
  readonly say: GuideText;
  /** A second, smaller line with a reason or an alternative. */
  readonly more?: GuideText;
  /** The server that the caption points at. It is highlighted on the stage and in the main picture. */
  readonly marks?: NodeId;
  /** The stop is skipped if it does not occur. */
  readonly maybe?: true;
}

/** The run answers it: the first option to come true is right, or `else` if none has by the last stop. */
export interface Question {
  /** The index of the stop that the question precedes. With 0 it is asked from the start. */
  readonly before: number;
  readonly ask: GuideText;
  readonly options: readonly Option[];
}

/** Either a server or client to click (`on`) or an answer to choose (`say`). */
export type Option = ({ readonly on: NodeId } | { readonly say: GuideText }) & {
  readonly comes: Goal;
  /** The option counts only if it comes true in this span of virtual time. */
  readonly between?: readonly [from: Millis, to: Millis];
  /** For a wrong option, a run in which it is right. That run pauses at `when`, by default where the option comes true. */
  readonly rightWith?: { readonly changes: Variation; readonly say: GuideText; readonly when?: Goal };
};

/**
 * The target of an action: a node by its name, the current `leader`, `alone` or `down`, or `any` server that permits
 * it.
 */
export type ActionTarget = string;

export interface Action {
  /** null if the action does not apply to a particular node. */
  readonly on: ActionTarget | null;
  /** The intended node, if the reader can choose another by mistake. */
  readonly meant?: ActionTarget;
  /** The label of the button. */
  readonly text: GuideText;
  /** Plan lines without times, joined by `; `, or a `Variation`, which restarts the run with those changes. */
  readonly does: string;
}

/** A task is done once all of its actions are, whether by their buttons or on the stage. */
export interface Task {
  readonly ask: GuideText;
  readonly hint?: GuideText;
  readonly actions: readonly Action[];
  /** One of the actions is enough. */
  readonly any?: true;
  /** Shown as soon as the task is done. */
  readonly now?: GuideText;
  /** Shown if the reader chose a node other than the intended one. */
  readonly other?: GuideText;
  /** Shown if the task's stops can no longer occur. */
  readonly never?: GuideText;
  /** The stops that follow. The last one must not occur if the reader does nothing. */
  readonly stops: readonly Stop[];
  /** What "Show me" does, in the same form as an action's `does`. */
  readonly solution: string;
}

export interface Guide {
  /** Shown before the first round, with a second line. */
  readonly opening?: GuideText;
  readonly openingMore?: GuideText;
  /** Its few stops do not tell the whole story, so only routine rounds are folded between them. */
  readonly isGenerated?: true;
  readonly question?: Question;
  readonly stops: readonly Stop[];
  /** When the tasks begin, the rest of the scenario's plan is dropped. */
  readonly tasks: readonly Task[];
  readonly end: {
    /** A summary of what the run showed. */
    readonly saw: readonly GuideText[];
    /** What to look at next. `opens` is a scenario (`raft/figure-8`), a protocol (`zab`) or a view (`#rules`). */
    readonly next: readonly { readonly text: GuideText; readonly opens: string }[];
  };
}

/**
 * The guide of a first visit, which follows the first story. A plugin returns it only when asked for this name.
 * While it plays, this is also the only topic of the plugin's views, which then leave out what it does not explain.
 */
export const INTRODUCTION = 'introduction';

/** A plugin's guides, by scenario. */
export type Guides = { readonly [scenario: string]: Guide };
