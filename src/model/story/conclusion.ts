/** How a run turned out. A subject's `Concluder` reads the state, and `app/narration/rounds/conclusion` adds what the clients know. */
import type { ActionKind } from '#model/actions.ts';
import type { Operation } from '#model/operation.ts';
import type { NodeId, OpId, Outcome, Params, Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Explained, Identified } from '#model/wording.ts';
import type { Moment, World } from '#model/world.ts';

/** See `docs/library.md`. The ring commits nothing, so its writes are `stored` or `overwritten` instead. */
export type WriteFate = 'committed' | 'stored' | 'overwritten' | 'lost' | 'open' | 'never-received' | 'unknown';

/**
 * The order in which statements compete for the headline.
 *
 * - `harm`: a guarantee was violated, or the same damage was done after an assumption was broken.
 * - `answer`: the answer to a suggested experiment's question.
 * - `loss`: a write was lost, a read was stale, or versions conflict.
 * - `blocked`: a node still waits for something.
 * - `result`: what became of the user's last request, or of a typed entry.
 * - `state`: what was decided, or who leads.
 * - `detail`: only for readers who ask why, such as a failure that has ended.
 */
export const RANKS = ['harm', 'answer', 'loss', 'blocked', 'result', 'state', 'detail'] as const;

export type Rank = (typeof RANKS)[number];

/** Two sentences share a headline only up to this width. */
export const WIDEST_HEADLINE = 90;

export interface Statement extends Explained {
  readonly rank: Rank;
  /** One outcome in about 80 characters, with its cause if the run establishes one. It must make sense on its own. */
  readonly text: string;
  /** A sentence that always follows it, such as the cause's own cause. */
  readonly sequel?: string;
  /**
   * The ids of the operations, the names of the failed properties and any other topics that it tells. The lab adds no
   * sentence of its own about them, and leaves out a statement whose topics have all been told.
   */
  readonly about?: readonly string[];
  /** Marks a blockage that only a repair can end. It is always shown, and as `blocked` it leads even if the run is cut short. */
  readonly isLasting?: boolean;
  /** It is shown however little room there is. */
  readonly isEssential?: true;
  /** It says that data is missing from a server that should have it. */
  readonly isWarning?: boolean;
  /** Marks a loss that lasts until a client resolves it. Once it has been told, it yields the headline. */
  readonly isConflict?: boolean;
  /** It says which servers are away or back, but not what that has done to the data, so it never displaces a warning. */
  readonly isBare?: boolean;
  /** Marks a checker's own sentence, for which the subject has no plainer words. */
  readonly quotesChecker?: boolean;
  /** Chooses the icon when it is not the headline. */
  readonly kind?: ConclusionLine['kind'];
}

export function ranked(rank: Rank, texts: readonly string[]): readonly Statement[] {
  return texts.map((text) => ({ rank, text }));
}

/** The first failure of a property. `seq` is null if its event is not known. */
export interface FailedProperty {
  readonly name: string;
  /** False if the run does not guarantee the property. */
  readonly isViolated: boolean;
  readonly seq: number | null;
  readonly params: Params;
}

export interface EndOfRun<S = unknown, M = unknown, D = unknown, G = unknown> {
  readonly scenario: Scenario;
  /** From the start of the run up to `world`. */
  readonly moments: readonly Moment<S, M, D>[];
  readonly world: World<S, M, D>;
  readonly observed: G;
  /** The predictions for `world`. */
  readonly outlook: readonly {
    readonly id?: string;
    readonly text: string;
    readonly expects: unknown;
    readonly isHalt?: boolean;
    readonly isProgress?: boolean;
  }[];
  /** False after a disk was replaced or another assumption of the protocol was broken. */
  readonly isPredictable: boolean;
  readonly failures: readonly FailedProperty[];
  readonly operations: readonly Operation[];
  /** The operations of traffic, and of workloads that the user started. Only harm to them makes a headline. */
  readonly background: ReadonlySet<OpId>;
  /** The last request that the user sent. A statement about it ranks at least as a `result`. */
  readonly lastRequest: Operation | null;
  /** The events of the user's latest action, one per choice. It is empty if only the scenario's plan has acted. */
  readonly action: readonly Moment<S, M, D>[];
}

/** The user's last request, or else the run's last operation, unless that is in the background. */
export function requestInFocus({ lastRequest, operations, background }: EndOfRun): Operation | undefined {
  const last = lastRequest ?? operations.at(-1);
  return last !== undefined && background.has(last.op) ? undefined : last;
}

export interface Write {
  readonly op: OpId;
  readonly command: Plain;
  readonly hasReachedServer: boolean;
  /** The outcome that its client has recorded, if any. */
  readonly told: Outcome | null;
}

/** What the servers have done with one write. */
export interface WriteStatus extends Pick<Statement, 'isWarning'> {
  readonly fate: WriteFate;
  /** The servers that have it. */
  readonly servers: readonly NodeId[];
  /** A sentence without its full stop. Writes with the same wording share one. */
  readonly say: (writes: readonly string[]) => string;
  /** Where a committed write is in a log whose order decides the keys' values. */
  readonly position?: number | undefined;
  /** At how many positions of the log it was executed. */
  readonly executions?: number;
  /** The servers that were out of reach when it was committed, and have received it since. */
  readonly caughtUp?: () => readonly NodeId[];
  /** A lost write would stay lost even if its request arrived again. */
  readonly isFinal?: boolean;
  /** The client's response has told it of the loss. */
  readonly isKnown?: boolean;
  /** Its sentence gives no cause, so the lab adds one if a majority was missing. */
  readonly isUnexplained?: boolean;
  /** No sentence mentions it, because a violation already says all that is known. */
  readonly isUntold?: boolean;
  /** Set if the write was lost although it was committed. */
  readonly harm?: Pick<Statement, 'sequel'> & { readonly tell: (writes: readonly string[]) => Explained };
}

type CardOnly = 'force' | 'join' | 'remove' | 'takeBackup' | 'post' | 'stopLoad';

export interface Suggestion {
  readonly kind: Exclude<ActionKind, CardOnly> | 'crash' | 'crashAndLose' | 'pause' | 'isolate';
  readonly node: NodeId;
  /** An earlier event to branch from. */
  readonly at?: number;
  readonly question: Identified;
  /** The question makes no sense in a cluster of one server. */
  readonly isAboutOthers?: true;
  /**
   * Lets the lab answer yes or no: whether the request succeeds, or whether it reads a stale value. With `statusOf`, the
   * latter is suggested only if the server has an older value.
   */
  readonly asksAbout?: 'success' | 'staleness';
  /** The writes that the question is about, if they began earlier. */
  readonly ops?: readonly OpId[];
}

/** A suggested experiment that was the user's last action. */
export interface AskedQuestion {
  readonly kind: Suggestion['kind'] | 'repair' | 'deliver';
  /** Null for a repair or a delivery. */
  readonly node: NodeId | null;
  /** The event after which the user acted. */
  readonly at: number;
  readonly questionId: string;
  readonly asksAbout?: Suggestion['asksAbout'] | 'survival' | 'recovery';
  /** The writes that the question is about. */
  readonly ops?: readonly OpId[] | undefined;
}

export interface Answer extends Omit<Statement, 'rank'> {
  /** The short answer, for which `text` gives the reason. Chinese has different words for `no` and `willNot`. */
  readonly reply?: 'yes' | 'yesSoFar' | 'no' | 'willNot' | 'notYet' | 'unconfirmed';
}

export const hasSucceeded = (fate: WriteFate): boolean =>
  fate === 'committed' || fate === 'stored' || fate === 'overwritten';

/** Servers of which a request needs a majority. */
export interface Voters {
  readonly nodes: readonly NodeId[];
  /** The servers that can gather that majority, if they are not the voters themselves. */
  readonly proposers?: readonly NodeId[];
}

export interface Summary {
  /** The first of the highest rank becomes the headline. */
  readonly statements: readonly Statement[];
  /** Sentences for readers who ask why. */
  readonly details?: readonly string[];
  /** Set if the statements count only some requests. The timeouts of others are then not mentioned. */
  readonly counted?: ReadonlySet<OpId>;
  readonly leader?: NodeId | null;
  /** The running servers that cannot do their work. */
  readonly stuck?: readonly NodeId[];
  /** The best come first. Those that are not possible, or whose question was already asked, are left out later. */
  readonly suggestions?: readonly Suggestion[];
  /** Replaces the usual question of the experiment that repairs every fault. */
  readonly repairQuestion?: Identified | undefined;
  /** Without an answer, the lab tells the result of the experiment's request, or else the usual headline. */
  readonly answer?: (asked: AskedQuestion) => Answer | null;
  /** Null if no server has accepted the write. Without it and `nameOf`, the lab says what each client received. */
  readonly statusOf?: ((write: Write) => WriteStatus | null) | undefined;
  /** The majorities that a command needs in `world`, as far as they are certain. The lab tells if one was missing. */
  readonly votersFor?: (command: Plain, world: World) => readonly Voters[];
}

/** By a property's name, what its failure means in plain words. Each function takes the failure's parameters. */
export type Harms = { readonly [property: string]: (params: never) => string | Explained };

export interface Concluder<S = unknown, M = unknown, D = unknown, G = unknown> {
  /**
   * The part of a server's state that must stop changing before the run concludes. Endless retries must not change it.
   * Without it, the page concludes at the last round, and the command line at the last event.
   */
  progressOf?(state: Extract<S, { readonly kind: 'server' }>): unknown;
  /** Whether requests keep coming. If so, the run goes on for some seconds after the user's latest action. */
  isUnderLoad?(world: World<S, M, D>): boolean;
  /** The notes that say how a command ended. The round of the last one since the user's latest action is its result. */
  readonly commandResults?: readonly string[];
  /** What sentences call a write, or null for any other command. `text` is the command as users type it. */
  nameOf?(command: Plain, text: string): string | null;
  /** Used if no statement tells any harm, whether or not the run guarantees the property. */
  harmsIn?(end: EndOfRun<S, M, D, G>): Harms;
  summarise(end: EndOfRun<S, M, D, G>): Summary;
}

/** Erases a concluder's type parameters. */
export function defineConcluder<S, M, D, G>(concluder: Concluder<S, M, D, G>): Concluder {
  return concluder as unknown as Concluder;
}

export interface ConcludedWrite extends Pick<WriteStatus, 'fate' | 'servers'>, Pick<Write, 'op' | 'told'> {
  readonly client: NodeId;
  readonly command: string;
}

export interface ConclusionLine {
  readonly kind: 'succeeded' | 'lost' | 'open' | 'clients' | 'violation' | 'failure';
  readonly text: string;
}

export interface Conclusion extends Explained, Required<Pick<Summary, 'details' | 'leader' | 'stuck'>> {
  readonly name: string;
  /** The headline. */
  readonly text: string;
  readonly rank: Rank;
  /** What the headline leaves out, with the most important first. */
  readonly facts: readonly Pick<Statement, 'rank' | 'text' | 'kind' | 'isEssential'>[];
  /** The event that it describes. */
  readonly event: number;
  /** The full account of the writes or clients, and the checker's verdict, whatever the headline says. */
  readonly lines: readonly ConclusionLine[];
  readonly writes: readonly ConcludedWrite[];
  /** The names of the properties that have failed. */
  readonly failed: readonly string[];
}
