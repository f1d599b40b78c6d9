/** What a guide shows, and its progress. */
import type { LabState } from '#app/state.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Forecast } from './look-ahead.ts';

export interface GuideOptions {
  /** Begins before the first round and shows every fault. By default, a written guide opens at its first stop. */
  readonly showsSetUp?: boolean;
  /** Set for the guide of a first visit, which plays slowly, hides most controls and is left out of links. */
  readonly isIntroduction?: boolean;
  /** When the scenario ends, in virtual ms. */
  readonly until: Millis;
  /** Called when the guide ends. `replaced` is its run, if the cause is that another one was opened. */
  readonly ended: (replaced?: LabState) => void;
}

/** An action that the user can take now. `node` is its target. */
export interface OfferedAction {
  readonly action: number;
  readonly node: NodeId | null;
  readonly text: string;
  /** What remains to be done, if the reader has done a part of it on the stage. */
  readonly left?: readonly Choice[];
}

/** The guide's display for one moment of the run. It is restored when the user returns to that moment. */
export interface GuideDisplay {
  /**
   * `going`: between two stops. `standing`: at a stop. `task`: waiting for the user to act. `ended`: all captions were
   * shown. `elsewhere`: the user did something that the guide did not ask for.
   */
  readonly phase: 'going' | 'standing' | 'task' | 'ended' | 'elsewhere';
  /** The caption, or '' if the round's own sentence is shown. */
  readonly say: string;
  readonly hint: string;
  /** The number of stops and tasks reached so far. */
  readonly step: number;
  readonly question: { readonly ask: string; readonly options: readonly string[] } | null;
  /** The correct option, set only at the stop where the run reveals it. */
  readonly right: number | null;
  /** The server to highlight. */
  readonly marked: NodeId | null;
}

export interface GuideState extends GuideDisplay {
  /** The reader's answer. */
  readonly answer: number | null;
  readonly offers: readonly OfferedAction[];
}

/**
 * The guide's progress. `task` is -1 before the first task. `acted` is true once the task is done and its stops are
 * pending.
 */
export interface Progress {
  readonly task: number;
  readonly acted: boolean;
  /** The index of the next stop in this part. */
  readonly next: number;
  /** The node that the user chose. */
  readonly on: NodeId | null;
  /** The completed actions of this task. `missed` is true if one was applied to the wrong node. */
  readonly done: readonly number[];
  readonly missed: boolean;
  /** The correct answer to the question, according to the look-ahead. */
  readonly truth: Forecast['answer'];
}

export const INITIAL_PROGRESS: Progress = {
  task: -1,
  acted: false,
  next: 0,
  on: null,
  done: [],
  missed: false,
  truth: null,
};
export const EMPTY_DISPLAY: GuideDisplay = {
  phase: 'going',
  say: '',
  hint: '',
  step: 0,
  question: null,
  right: null,
  marked: null,
};

/** The state before the first caption. */
export const INITIAL_STATE: GuideState = { ...EMPTY_DISPLAY, answer: null, offers: [] };
