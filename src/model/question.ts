/** What a protocol supplies so that the lab can answer "Can this still happen?". See `docs/ask.md`. */
import type { Choice } from './choice.ts';
import type { Localized } from './language.ts';
import type { Env, Millis, NodeId, RuleId } from './protocol.ts';
import type { Moment, World } from './world.ts';
import type { SettingNames } from './setting-names.ts';

/** A `TextRef` whose table has been erased. */
export type Phrase = readonly [key: string, ...params: unknown[]];

/** `safe` means that it is not committed yet, but cannot be lost. `open` makes no claim about the future. */
export type CellStatus = 'committed' | 'safe' | 'open' | 'lost';

/** The event that is asked about. */
export interface Situation<S = unknown, M = unknown, D = unknown, G = unknown> {
  /** The environment of the first server. */
  readonly env: Env;
  readonly start: World<S, M, D>;
  readonly world: World<S, M, D>;
  readonly observed: G;
  /** Copies the run up to `world`, which is too slow for drawing. */
  readonly past: () => readonly Moment<S, M, D>[];
}

/** Why something cannot happen, and the servers that prevent it. */
export interface Argument<P = Phrase> {
  readonly reason: P;
  readonly servers: readonly NodeId[];
  /** True if a leader or a message from before the run, which initial disks cannot show, might defeat it. */
  readonly needsQuietStart?: boolean;
}

/** Some servers that are cut off from the others, and the one among them that takes the initiative. */
export interface Team<W = World> {
  readonly actor: NodeId;
  readonly group: readonly NodeId[];
  /** Replaces the partition and the restarts with which a move usually begins. */
  readonly setup?: readonly Choice[];
  /** Called after every event. Returns a fault that cannot wait, or `stop` to end the move. */
  readonly react?: (world: W) => Choice | 'stop' | null;
}

/** A timeout of the actor, with the earliest time for it, or a request to the actor. */
export type Nudge = { readonly timer: string; readonly at: Millis } | { readonly command: string };

/** Guides the search. It affects only which runs are found, and never whether an answer is true. */
export interface Tactics<W = World> {
  /** The best come first. */
  teams(world: W): readonly Team<W>[];
  nudge?(world: W, team: Team<W>): Nudge | null;
  /** A move ends when no disk has changed for this long. */
  readonly patienceMs: Millis;
}

export interface Question<S = unknown, M = unknown, D = unknown, P = Phrase> {
  readonly text: P;
  /** Follows every answer, if the question may not be the one that was meant. */
  readonly remark?: P | undefined;
  /** True if it happens in this event, false if its opposite does, and otherwise null. */
  outcome(moment: Moment<S, M, D>): boolean | null;
  /**
   * Describes a past event that has an outcome. Absent if only the future counts. Of the past, only the start, restarts and
   * events with a fact are examined.
   */
  readonly recall?: (moment: Moment<S, M, D>, outcome: boolean) => P;
  /** The only past events that can have an outcome, in order, if they are known. A long run has many questions. */
  readonly deciders?: readonly Moment<S, M, D>[] | undefined;
  /** True if its opposite having happened is no proof, so that `whyNot` must agree. */
  readonly needsArgument?: boolean;
  /** A proof that it cannot happen, or null. For any world after the situation's own, it only prunes the search. */
  whyNot(world: World<S, M, D>): Argument<P> | null;
  /** What keeps the argument from applying, if that is known. */
  readonly obstacle?: P | null;
  /** Describes the new events of a run that ends when it happens. */
  describe(moments: readonly Moment<S, M, D>[]): {
    readonly summary: P;
    readonly closing: P;
    /** The server whose restart the summary mentions. The answer adds all other restarts. */
    readonly actor?: NodeId | undefined;
  };
  readonly tactics: Tactics<World<S, M, D>>;
}

/** The questions about one situation. A question is a verb and a subject, such as `lost 2@3`. */
export interface Questions<S = unknown, M = unknown, D = unknown, P = Phrase> {
  /** Why the initial disks rule out every argument, or null. */
  readonly doubt: P | null;
  list(): readonly string[];
  /** `verb` is that of one of the examples. `literal` is the subject with the punctuation that was typed around it. */
  pose(verb: string, subject: string, literal?: string): Question<S, M, D, P> | { readonly problem: P };
  /** Uses no search. Its `safe` counts only if arguments apply to the run. */
  statusOf(subject: string): CellStatus;
}

export interface Questioner<S = unknown, M = unknown, D = unknown, G = unknown, P = Phrase> {
  /** The table that its phrases refer to. */
  readonly strings: Localized<object>;
  /** One question for each verb. The first two are about a cell of the picture, and any other is about a server. */
  readonly examples: readonly string[];
  /** The rules on which no argument depends. */
  readonly harmless: readonly RuleId[];
  /** Why there are no questions with these settings, or null. */
  unsupported?(env: Env, names: SettingNames): P | null;
  at(situation: Situation<S, M, D, G>): Questions<S, M, D, P>;
}

/** Erases a questioner's type parameters. */
export function defineQuestioner<S, M, D, G, P>(questioner: Questioner<S, M, D, G, P>): Questioner {
  return questioner as unknown as Questioner;
}
