/**
 * A view describes what to show of a protocol, without saying how to draw it. It consists of pure functions that return
 * plain data, and the theme gives each tone its colour, pattern, glyph and shape. Texts come from the plugin's string
 * table, so there is one view per language.
 */
import type { FocusSource } from './focus.ts';
import type { Field, LaneMark, LogCell, MatrixCell, Panel, RingArc, RingKey, Span, Tone } from './panels/panels.ts';
import type { Fact, Millis, NodeId, Params } from './protocol.ts';
import type { Roster } from './roster.ts';
import type { SystemView } from './system-view.ts';
import type { Scenario } from './trace.ts';
import type { Moment, NodeRecord, World } from './world.ts';

export interface NodeView {
  /** A name to show instead of the node's id. */
  readonly label?: string;
  /** The role in the reader's language, such as 'leader' or 'client'. */
  readonly role: string;
  readonly tone: Tone;
  /** The term, ballot or zxid epoch, which determines the colour. Null for clients. */
  readonly epoch: number | null;
  /** It has been elected but has no epoch of its own yet, so it does not lead `epoch`. */
  readonly isProspective?: true;
  /** Which of the record's timers is drawn as the arc. */
  readonly timer: string | null;
  /** Short labels on a client's card, such as 'put x 1 …'. A server shows them only if its plugin has no stage view. */
  readonly badges?: readonly string[];
  readonly fields: readonly Field[];
  /** A server that only keeps the clients' data, such as the resource that a lock protects. It is drawn as a sheet of paper. */
  readonly store?: boolean;
  /** Draws a server as something other than a circle. */
  readonly shape?: 'database';
  /** The lock that a client thinks it holds. `sure` means that it relies on the lock. */
  readonly holds?: { readonly text: string; readonly sure: boolean };
  /** A short label on a client's card about the state of its library. */
  readonly chip?: string;
  /** Commands that an operator may give this server now, or that make sense for this client. */
  readonly acts?: readonly string[];
  /** Set if clients can add and remove servers with the commands `join NODE` and `leave NODE`. */
  readonly membership?: 'member' | 'spare' | 'changing';
  /** The commands that a client will send after its current request has finished. */
  readonly queue?: readonly string[];
}

export interface MessageView {
  /** The name in the paper, such as 'AppendEntries'. */
  readonly type: string;
  /** A short label that is shown if there is room, such as 'append 4..6'. */
  readonly label: string;
  /** Heartbeats are drawn thin and can be hidden. `client` is for messages between a client and a server. */
  readonly kind: 'request' | 'reply' | 'heartbeat' | 'heartbeatReply' | 'client' | 'snapshot';
  /** For a reply, whether the request was accepted. */
  readonly answer: 'yes' | 'no' | null;
  readonly epoch: number | null;
  /** All fields, with their names from the paper. */
  readonly fields: readonly Field[];
}

/** Everything that a legend can explain, with the timeline's marks first and then those of the panels. */
export type LegendMark =
  | 'leading'
  | 'following'
  | 'seeking'
  | 'learning'
  | 'match'
  | 'next'
  | LogCell['state']
  | 'promised'
  | 'force'
  | MatrixCell['state']
  | 'refused'
  | 'silent'
  | 'phase1'
  | 'phase2'
  | Span['kind']
  | LaneMark['kind']
  | 'lockHeld'
  | 'lockWaiting'
  | 'decision'
  | 'arc'
  | RingArc['state']
  | RingKey['state'];

/** A mark and its meaning. A plugin lists the marks that it uses. */
export interface LegendEntry {
  readonly mark: LegendMark;
  readonly text: string;
}

/** The servers that are drawn. */
export interface Cluster {
  readonly servers: readonly NodeId[];
  /** The servers in layers, starting next to the clients. They are then drawn in columns instead of a circle. */
  readonly columns?: readonly (readonly NodeId[])[];
  /** With titles, the columns are drawn in frames: the first across the top, and the others below it like racks. */
  readonly columnTitles?: readonly string[];
  /** The servers of a titled column talk to each other, so they stand in a circle inside their frame. */
  readonly areReplicaGroups?: true;
  /**
   * Whether the link between two nodes is drawn. `links` has the link faults that are not shown as a partition. By
   * default all links are drawn.
   */
  readonly drawsLink?: (a: NodeId, b: NodeId, links: World['links']) => boolean;
}

/** Describes what a moment's choice did. `code` is a program's unmodified output. */
export interface EventText {
  readonly title: string;
  readonly text: string | null;
  readonly code?: string;
}

/** The main picture is the first panel of this type. While there is none, the page shows `empty` instead. */
export interface MainPicture {
  readonly type: Panel['type'];
  readonly title: string;
  readonly empty: string;
}

/** What the narration is about: the steps of a round with the main one first, a run's end, or a run that plays live. */
export type Narrated = readonly { readonly node: NodeId; readonly params: Params }[] | 'conclusion' | 'live';

/** The ids of the things to draw, such as transactions, with the most important first. */
export type Topics = readonly string[];

/** The first failure of a property in a run. A view marks what it names, instead of checking the run again. */
export interface PropertyFailure {
  readonly property: string;
  readonly params: Params;
  /** For a client's wrong result, the keys that its operation touches. */
  readonly keys: readonly string[];
  readonly at: Millis;
  /** False if the property was not guaranteed when it failed. */
  readonly isViolation: boolean;
}

export interface View<S = unknown, M = unknown, D = unknown, G = unknown> {
  node(record: NodeRecord<S, D>, id: NodeId): NodeView;
  message(message: M): MessageView;
  /** Writes a value as the message field with this name would show it, such as 1.2 for a zxid. */
  valueText?(name: string, value: unknown): string;
  /**
   * `run` has all known moments by their seq, including later ones. It is absent where only one moment is kept. A chart
   * that scrolls with time includes at least the last `spanMs`.
   */
  panels(
    moment: Moment<S, M, D>,
    observed: G,
    run?: readonly Moment[],
    spanMs?: number,
    topics?: Topics,
    failures?: readonly PropertyFailure[],
  ): readonly Panel[];
  /** Chooses what the stage and the panels show, if they cannot show everything that is going on. */
  topics?(narrated: Narrated, world: World<S, M, D>, observed: G): Topics;
  /** Which of the panels is the subject's main picture. By default it is the first. */
  readonly main?: MainPicture;
  /** By default, all servers of the scenario are drawn. */
  cluster?(observed: G): Cluster;
  /** By default, or if this returns null, all servers count as members. */
  roster?(scenario: Scenario, world: World<S, M, D>): Roster | null;
  /** Draws the nodes as a system of layers. Rates are measured since `earlier`, which may be the same world. */
  system?(scenario: Scenario, world: World<S, M, D>, earlier: World<S, M, D>): SystemView;
  /** The parts of a busy run that the timeline can show alone. */
  readonly focus?: FocusSource;
  /** The run decides log entries all the time, so a decision is not a key event. */
  readonly decisionsAreRoutine?: true;
  /** Replaces the lab's default description of a choice, or returns null to keep it. */
  event?(moment: Moment<S, M, D>, was: World<S, M, D>): EventText | null;
  readonly legend: readonly LegendEntry[];
  /** A server's card offers the question whether it can win the next election. */
  readonly asksAboutElections?: true;
  /** The name under which panel cells refer to a fact's decision. The default is its slot. */
  decision?(fact: Fact): string | null;
  /** False if the epochs only tell things apart, as transaction numbers do. They are then not drawn on the timeline. */
  readonly epochsRise?: boolean;
  /** The main picture gives each server a colour, so the timeline must not use the same colours for epochs. */
  readonly coloursMeanServers?: boolean;
}

/** The explanation of a note. */
export interface Why {
  readonly title: string;
  readonly text: string;
  /** The consequence, if it is worth a sentence. */
  readonly then?: string;
}
