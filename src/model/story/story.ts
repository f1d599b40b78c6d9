/**
 * A round table holds the sentences that tell a protocol's runs. It is keyed by note, because one type of message can mean
 * several things: Raft's AppendEntries is a heartbeat, a write or a repair. `app/narration/rounds` cuts the rounds.
 */
import type { AccessesOf } from './accesses.ts';
import type { Concluder } from './conclusion.ts';
import type { Goal } from './guide.ts';
import type { Millis, NodeId, OpId, Outcome, Params, Plain, RuleId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, Packet, World } from '#model/world.ts';

/**
 * - `detail`: a response or a count. It is left out if the node that asked has already moved on.
 * - `step`: a phase begins, or something goes wrong. Different steps never share a round.
 * - `result`: progress, such as a leader or a decision. After it, earlier steps may be narrated again.
 */
export type Weight = 'detail' | 'step' | 'result';

type AnyNotes = { readonly [note: string]: Params };

/** One event, as a line of the table sees it. `N` maps the protocol's notes to their parameters. */
export interface Scene<N = AnyNotes, S = unknown, M = unknown, D = unknown> {
  readonly scenario: Scenario;
  readonly moment: Moment<S, M, D>;
  /** The worlds before and after the event. */
  readonly was: World<S, M, D>;
  readonly world: World<S, M, D>;
  readonly node: NodeId;
  /** The node's state after the event, or before it if the node shut down. */
  readonly state: S;
  /** What the protocol's observer knows of the whole run after the event. */
  readonly observed: unknown;
  /** The user is waiting for this event, such as the arrival of a message that they held. */
  readonly isAwaited: boolean;
  /** The messages from or to this node that a round has told as lost or held, until a round reports a retry. */
  readonly missed: readonly Packet<M>[];
  /** The parameters of another note of the same event, if it has that note. */
  also<K extends keyof N>(note: K): N[K] | undefined;
  /** The command of an operation that is in progress, as users type it. Takes the operation's id or its client. */
  commandOf(operation: string): string | null;
}

/** The events of one round that share a sentence. The fields of the scene `E` describe the last of them. */
export type Group<P, E = Scene> = E & {
  readonly nodes: readonly NodeId[];
  /** The parameters of each event, with the node that acted. */
  readonly all: readonly (P & { readonly by: NodeId })[];
  readonly scenes: readonly E[];
};

/** A quorum that is being collected: the nodes that count so far, how many are needed, and how many could count. */
export interface Tally {
  readonly nodes: readonly NodeId[];
  readonly need: number;
  readonly of: number;
  /** In a joint configuration, the count among the old voters. The other fields then count the new voters. */
  readonly old?: Tally;
  /** What is counted, if a node keeps several counts. */
  readonly label?: string;
}

export interface Line<P = Params, E = Scene> {
  /** The name of the round, if this is its main line. */
  readonly name: string;
  readonly weight: Weight;
  /** The step is narrated even if it repeats an earlier one. */
  readonly isAlwaysTold?: boolean;
  /** A server takes this step in a separate role, so it is narrated even beside a heavier note of the same event. */
  readonly isSeparateRole?: true;
  /** The node repeats this while it gets nowhere. Only its first two attempts are narrated. */
  readonly retry?: true;
  /** The peers that a timeout is about, if its timer also waits for others. */
  readonly awaits?: readonly NodeId[];
  /** The note that shows that a retry has succeeded. An attempt that leads to it is narrated, however many came before. */
  readonly succeedsWith?: string;
  /** The attempt cannot succeed until a fault is repaired. Only two such steps are narrated, whichever nodes take them. */
  readonly isHopeless?: boolean;
  /** The step only asks, resends or reports nothing. It is a turning point only if its messages lead to a result. */
  readonly isTentative?: true;
  /** The step undoes progress. After this many without a fault or a request, the run is repeating itself, and its story ends. */
  readonly endsAfter?: number;
  /** That count starts again if the last result has lasted for this long. */
  readonly lastingMs?: Millis;
  /** Only the first case is told until the next fault, even if others follow at once. It suits events under load. */
  readonly once?: true;
  /** It moves to the details if the round has anything else to say. */
  readonly isAside?: true;
  /** Later rounds make no sense without it, so it never moves to the details for lack of room. */
  readonly isEssential?: boolean;
  /** A server discards a write, catches up or is blocked. This takes the headline even under traffic. */
  readonly isConsequence?: boolean;
  /** The response reports more than its count, so another node's result does not replace it. */
  readonly isReport?: true;
  /** One sentence of about 90 characters. The default is the title of the note. */
  readonly say?: (params: P, group: Group<P, E>) => string;
  /** One sentence for several of these steps by one node in a round, which are all in `group`. Without it, each has its own. */
  readonly sayAll?: (group: Group<P, E>) => string | undefined;
  /** Its sentence is never summarised together with similar ones. */
  readonly standsAlone?: true;
  /** Without `say`, the title is followed by the first sentence of the note's explanation. */
  readonly givesReason?: true;
  /** A further sentence for readers who ask why. */
  readonly why?: (params: P, group: Group<P, E>) => string | undefined;
  readonly quorum?: (params: P, group: Group<P, E>) => Tally | undefined;
  /** Notes with the same value count as one and share a sentence. The default is all parameters. */
  readonly same?: (params: P, scene: E) => Plain;
  readonly skip?: (params: P, scene: E) => boolean;
}

/** A function chooses between lines. Null means that the note is not narrated. */
export type Entry<P = Params, E = Scene> = Line<P, E> | null | ((params: P, scene: E) => Line<P, E> | null);

/** The end of a client's operation. */
export type Reply = { readonly op: OpId; readonly command: string; readonly outcome: Outcome; readonly result: Plain };

/** One sentence of an outlook. `expects` is what it predicts, in a form that tests check by simulation. */
export interface Prediction<X = unknown> {
  /** Lets a conclusion find it, or list it among the topics of a statement that includes it. */
  readonly id?: string;
  readonly text: string;
  readonly expects: X | null;
  /** Set if no new write or lock request can succeed anywhere until a fault is repaired. */
  readonly isHalt?: boolean;
  /** Set if one can succeed. An outlook with neither flag leaves that open. */
  readonly isProgress?: boolean;
}

/** A part of a built-in scenario, such as a panel of a figure. It begins with the first round that ends at or after `at`. */
export interface Chapter {
  readonly at: Millis;
  /** Precedes the names of its rounds: '(a)'. */
  readonly label?: string;
  readonly title: string;
  /** If given, only these notes are narrated, so that a story can pass quickly over what the reader already knows. */
  readonly tells?: readonly string[];
  /** A button in each of its rounds, which opens the questions about `subject`. */
  readonly invitation?: { readonly text: string; readonly subject: string };
}

/**
 * The event that a scenario exists to show. In a list, it is the last one, and the others lead up to it. Each is the first
 * event after the previous one that meets its goal.
 */
export type MainEvent = Goal | readonly Goal[];

/** A cell of the main picture. `column` is a log index or a table's column, or else a zxid, a key or a `spanColumn`. */
export interface CellPlace {
  readonly node: NodeId;
  readonly column: number | string;
}

/** What Why? adds to the explanation of a note. */
export interface Reason {
  /** Why the protocol takes this step. It replaces the round's details, and is empty if the note says it all. */
  readonly rule?: string;
  /** The cells that the explanation speaks of. */
  readonly cells?: readonly CellPlace[];
  /** The note's text is unclear without its title, even after the round's sentence. */
  readonly needsTitle?: boolean;
}

export type Reasons<N> = { readonly [K in keyof N]?: (params: N[K], node: NodeId) => Reason };

/** Names a lane's latest span of this kind in the panel with this id. */
export const spanColumn = (panel: string, kind: string): string => `${panel} ${kind}`;

export function cellsAt(nodes: readonly NodeId[], ...columns: readonly CellPlace['column'][]): readonly CellPlace[] {
  return nodes.flatMap((node) => columns.map((column) => ({ node, column })));
}

/** A server that has started again, and what it had before. */
export interface Restart<S = unknown, M = unknown, D = unknown> {
  readonly moment: Moment<S, M, D>;
  readonly state: S;
  readonly timers: readonly string[];
  /** Its state at the crash, if that is known. */
  readonly memory: S | null;
  /** The disk that the crash left, and the one that it started from. They differ only if the disk was replaced. */
  readonly oldDisk: Exclude<D, { readonly kind: 'client' }> | null;
  readonly disk: Exclude<D, { readonly kind: 'client' }> | null;
}

/** The parts of the sentence about a restart. The lists hold phrases such as 'its vote', or false for none. */
export interface Recovery {
  readonly kept: readonly (string | false)[];
  /** What belongs on disk but is not there. */
  readonly lost: readonly (string | false)[];
  /** What is only ever in memory, most important first. One is named, unless something was lost. */
  readonly forgotten: readonly (string | false)[];
  /** 'looks for a leader' */
  readonly next: string;
  /** A further sentence about an unusual start. */
  readonly remark?: string | false;
}

export interface RoundTable<N = AnyNotes, S = unknown, M = unknown, D = unknown> {
  /** The heaviest note of an event counts, and the first of equally heavy ones. */
  readonly lines: { readonly [K in keyof N]?: Entry<N[K], Scene<N, S, M, D>> };
  /** Notes of normal operation that the first story lacks. The page folds their rounds, too. */
  readonly routine?: readonly (keyof N & string)[];
  /**
   * The kinds of timer that wait for messages. Their steps say what became of those. By default, that applies to retries,
   * and it always applies to the clients' retries and failures.
   */
  readonly timeouts?: readonly string[];
  /** The servers elect a leader, which the page names while it has no round to tell. */
  readonly electsLeaders?: true;
  /** The page reads a key before it writes it. Only the outcome of that read gets a round. */
  readonly readsBeforeWrites?: true;
  /** What the messages that keep moving in an idle cluster are for. */
  readonly heartbeats?: string;
  /** A caption is explained by the first note of its event that is listed here. */
  readonly reasons?: Reasons<N>;
  /** Replaces the usual sentence for the end of a client's operation. Returning `undefined` keeps it. */
  readonly reply?: (reply: Reply, scene: Scene<N, S, M, D>) => Line<Reply, Scene<N, S, M, D>> | null | undefined;
  /** Whether a command's result means anything without an explanation. By default, all but a write's do. */
  readonly showsResult?: (command: string) => boolean;
  /** Why a request fails, as a clause, by the code in the server's response. */
  readonly refusals?: { readonly [code: string]: string | ((command: string) => string) };
  /** Lets the rounds point out stale reads if the commands are not those of the key-value store. */
  readonly accesses?: AccessesOf;
  /**
   * By default, a notable note that is not listed is narrated by its title, so that the effects of a switched-off rule
   * appear. This returns true for notes that are never narrated, such as those of an embedded log.
   */
  readonly ignores?: (note: string) => boolean;
  /** How a fault's sentence introduces a node: 'the leader'. */
  readonly role?: (state: S, node: NodeId) => string | null;
  readonly recovery?: (restart: Restart<S, M, D>) => Recovery;
  /**
   * What is still possible after a fault, if there are no further ones. It is reasoned from the state, and says nothing
   * rather than something false. It is not asked after a disk was replaced or another assumption was broken.
   * "Cannot" counts the current voters with which a node can exchange messages in both directions. "Can" also needs
   * links that are neither lossy nor slow and, with a leader, a majority that hears no other running server.
   * `observed` is what the plugin's observer remembers of the run so far.
   */
  readonly outlook?: (world: World<S, M, D>, scenario: Scenario, observed: unknown) => readonly Prediction[];
  /** Loads the code that says how a run turned out. Without it, a run concludes with what its clients were told. */
  readonly concluder?: () => Promise<Concluder>;
  /** By the name of the scenario. They are narrated until the user changes the run. */
  readonly chapters?: { readonly [scenario: string]: readonly Chapter[] };
  /** By the name of the scenario. Until the user changes the run, they are narrated even if they repeat an earlier event. */
  readonly mainEvents?: { readonly [scenario: string]: MainEvent };
}

/** Erases a table's type parameters. */
export function defineRoundTable<N, S, M, D>(story: RoundTable<N, S, M, D>): RoundTable {
  return story as unknown as RoundTable;
}

export type Quorum = Omit<Tally, 'old'> & { readonly have: number; readonly old?: Quorum };

/** What happens in one message delay, or one fault. */
export interface Round {
  /** The first and the last event. The rounds of a run follow each other without a gap. */
  readonly from: number;
  readonly to: number;
  /** The virtual time at which it ends. */
  readonly at: Millis;
  /** A `failure` is that of a property which the run does not guarantee. */
  readonly kind: 'protocol' | 'fault' | 'violation' | 'failure';
  readonly name: string;
  readonly text: string;
  /** In a fault, the type of its first choice, such as `crash`. It is also `heal` if the user ends loss, latency or the like. */
  readonly action?: string;
  /** In a violation or a failure, the checker's sentence, with which `text` ends. */
  readonly verdict?: string;
  readonly quorum?: Quorum;
  readonly outlook?: string;
  /** What the network or a clock has to do with it, such as the loss behind a timeout. */
  readonly network?: string;
  /** Further sentences for readers who ask why. */
  readonly details?: readonly string[];
  /** The title of the chapter that begins with this round. */
  readonly chapter?: string;
  readonly invitation?: Chapter['invitation'];
  /** Set if it holds the scenario's main event, or an event that leads up to it. */
  readonly key?: 'event' | 'lead-up';
}

/** The step by which a run survived the user's faults. */
export interface TurningPoint {
  /** The number of its round, counting from 1. */
  readonly round: number;
  readonly event: number;
  readonly text: string;
}

/** The rule behind a turning point. `text` is the headline of the same run without it. */
export interface WithoutRule {
  readonly rule: RuleId;
  readonly title: string;
  readonly text: string;
}

/** What is said when no further round follows. */
export interface Ending {
  readonly name: string;
  readonly text: string;
  /** The run stops before its story is over. */
  readonly isCutShort?: true;
}
