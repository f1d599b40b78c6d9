/** The content of a protocol's panels as data. These types say what is shown and where, but not how it is drawn. */
import type { ChartsPanel } from './charts.ts';
import type { ChunksPanel } from './chunks-panel.ts';
import type { CopiesPanel } from './copies-panel.ts';
import type { Lane, LaneMark, LanesPanel, Span } from './lanes-panel.ts';
import type { LockBar, LockLane, LockLine, LockMark, QueuePlace } from './lock-chart.ts';
import type { LogRuler } from './log-ruler.ts';
import type { OutputPanel } from './output-panel.ts';
import type { PanelBase, Severity, Statement, Tone } from './panel-base.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { QueuesPanel } from './queues-panel.ts';
import type { RecoveryChart } from './recovery-chart.ts';
import type { Ruler } from './ruler.ts';
import type { ServerRing } from './server-ring.ts';
import type { ShardsPanel } from './shards-panel.ts';
import type { Conclusion, TableCell, TablePanel, TableRow } from './table-panel.ts';

export type {
  Conclusion,
  Lane,
  LaneMark,
  LanesPanel,
  Severity,
  Span,
  Statement,
  TableCell,
  TablePanel,
  TableRow,
  Tone,
};

/** One named value of a node, as the inspector shows it. `on` says where it is stored. */
export interface Field {
  readonly name: string;
  readonly value: string;
  readonly on: 'disk' | 'memory';
}

/** The kinds of panels. `ui` has one renderer per kind, which all protocols share. */
export type Panel =
  | LogPanel
  | TablePanel
  | MatrixPanel
  | LadderPanel
  | PhasePanel
  | LanesPanel
  | GridPanel
  | StatementsPanel
  | OutputPanel
  | RingPanel
  | ShardsPanel
  | CopiesPanel
  | ChunksPanel
  | LockPanel
  | QueuesPanel
  | LogRulerPanel
  | ChartsPanel
  | RecoveryPanel
  | RulerPanel;

export type RecoveryPanel = PanelBase & RecoveryChart<Statement>;
export type RulerPanel = PanelBase & Ruler;
export type LogRulerPanel = PanelBase & LogRuler<Tone | 'down', Statement>;

export interface LogPanel extends PanelBase {
  readonly type: 'logs';
  /** The heading of the first column, if it is not 1. Cells count from 1 all the same. */
  readonly firstIndex?: number;
  /** For beginners: a cell is either committed or not, and nothing else is marked. */
  readonly isPlain?: true;
  readonly rows: readonly LogRow[];
  /**
   * A line below the grid that says whether the leader may commit an entry by counting copies, and if not, why. After a
   * violation, `allowed` is null instead of true.
   */
  readonly quorum: { readonly index: number; readonly allowed: boolean | null; readonly text: string } | null;
  /** If this moment rejected an AppendEntries, the entry that was compared. */
  readonly comparison: { readonly node: NodeId; readonly index: number; readonly text: string } | null;
  /** Further text below the grid, such as the current configuration. */
  readonly lines: readonly string[];
}

export interface LogRow {
  readonly node: NodeId;
  readonly tone: Tone | 'down';
  readonly epoch: number | null;
  /** The prefix that was compacted away. `reach` names the snapshot's last entry, if that is still in the log. */
  readonly snapshot: Readonly<{ index: number; epoch: number; text: string; reach?: string }> | null;
  readonly cells: readonly LogCell[];
  /** The entries that messages in flight are carrying to this node. */
  readonly incoming: readonly Pick<LogCell, 'index' | 'epoch'>[];
  /** The entries after `cells` that have arrived, but wait in their message for a slow disk. */
  readonly syncing?: readonly LogCell[];
  /** Each follower's match index (●) and next index (▲), shown on the leader's row. */
  readonly marks: readonly { readonly kind: 'match' | 'next'; readonly index: number; readonly of: NodeId }[];
}

export interface LogCell {
  readonly index: number;
  readonly epoch: number;
  /** A short label, such as 'x = 1' or 'no-op'. It is empty for an entry without a command, which shows its epoch instead. */
  readonly label: string;
  /** The label without marks that change while the entry stays the same. It is null for a gap in the log. */
  readonly content?: string | null;
  /** Replaces the epoch number in the corner, for example with the zxid '2.5'. */
  readonly corner?: string;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
  /**
   * `local`: not known to be committed (dashed). `unsynced`: not yet on this node's disk. `doomed`: a different entry
   * is committed at this index.
   */
  readonly state: 'local' | 'unsynced' | 'committed' | 'applied' | 'doomed';
  /** The server's slow disk does not have it yet, even if it is committed. */
  readonly waitsForDisk?: true;
  /** It was committed, but the cluster has gone on without it. */
  readonly isLostCommit?: true;
  /** Servers have committed different commands with this index and epoch. `first` is the one that was committed first. */
  readonly conflict?: 'first' | 'later' | undefined;
  /** The label of the committed entry that it has overwritten on this server. */
  readonly replaced?: string | undefined;
  /** How the plugin's questions name it, such as `2@3`. A click asks them. */
  readonly subject?: string | undefined;
  /** The decision that the entry belongs to, if any. It links to the moment of that decision (see `View.decision`). */
  readonly decision?: string | undefined;
}

/**
 * A grid of acceptors and slots. It shows what each acceptor has promised (a bar across its row) and accepted. The
 * column headings show what the observer knows to be chosen.
 */
export interface MatrixPanel extends PanelBase {
  readonly type: 'matrix';
  /** What the columns represent, such as 'slot'. */
  readonly corner: string;
  readonly columns: readonly MatrixColumn[];
  readonly rows: readonly MatrixRow[];
  /**
   * Each arrow shows a reported vote that determines the value of a later proposal. It ends in a cell, or at the column
   * heading if `row` is null.
   */
  readonly arrows: readonly { readonly from: MatrixPlace; readonly to: MatrixPlace; readonly text: string }[];
  readonly lines: readonly Statement[];
  readonly empty: string;
}

export interface MatrixPlace {
  readonly row: NodeId | null;
  readonly column: number;
}

export interface MatrixColumn {
  readonly key: number;
  readonly label: string;
  /** What a quorum has accepted, as the observer knows it. */
  readonly chosen: { readonly epoch: number; readonly label: string; readonly text: string } | null;
}

export interface MatrixRow {
  readonly node: NodeId;
  readonly tone: Tone | 'down';
  readonly epoch: number | null;
  readonly promised: { readonly epoch: number; readonly label: string; readonly text: string } | null;
  /** The slots that this row has compacted into a snapshot, or null. The snapshot itself may `reach` further. */
  readonly snapshot: { readonly upTo: number; readonly reach?: number; readonly text: string } | null;
  readonly cells: readonly MatrixCell[];
  /** Its last slot, which may be before the first column. */
  readonly end?: number;
}

export interface MatrixCell {
  readonly column: number;
  readonly epoch: number;
  readonly label: string;
  readonly text: string;
  /**
   * `accepted`: this node voted for the value (dashed). `chosen`: a quorum did, but this node does not know it (dashed and
   * tinted). `learned`: this node knows (tinted). `applied`: it has also executed it (hatched). `doomed`: another value
   * was chosen (struck out).
   */
  readonly state: 'accepted' | 'chosen' | 'learned' | 'applied' | 'doomed';
  /** See `LogCell.subject`. */
  readonly subject?: string | undefined;
  /** See `LogCell.decision`. */
  readonly decision?: string | undefined;
}

/**
 * Ballots as the rungs of a ladder, highest first. Each shows its proposer, its value and every acceptor's response.
 */
export interface LadderPanel extends PanelBase {
  readonly type: 'ladder';
  readonly rungs: readonly Rung[];
  readonly lines: readonly Statement[];
  readonly empty: string;
}

export interface Rung {
  readonly epoch: number;
  readonly owner: NodeId;
  /** Null until the proposer has picked a value. */
  readonly value: string | null;
  readonly state: 'preparing' | 'accepting' | 'chosen' | 'abandoned';
  readonly marks: readonly {
    readonly node: NodeId;
    readonly kind: 'promised' | 'accepted' | 'refused' | 'silent';
    readonly text: string;
  }[];
  /** Which values were safe at this ballot: 'only y', 'any value'. */
  readonly safe: string;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}

/** A strip of phases that shows which one each node is in. */
export interface PhasePanel extends PanelBase {
  readonly type: 'phases';
  readonly phases: readonly { readonly id: string; readonly label: string; readonly text: string }[];
  readonly rows: readonly PhaseRow[];
  readonly lines: readonly Statement[];
}

export interface PhaseRow {
  readonly node: NodeId;
  readonly tone: Tone | 'down';
  readonly epoch: number | null;
  /** The id of a phase, or null if the node is down or in no phase. */
  readonly phase: string | null;
  /** What it waits for, or has just done: 'DIFF from n2: 1.2 … 1.5'. */
  readonly text: string;
  /** Values such as 'acceptedEpoch 3', each coloured by its epoch. */
  readonly figures: readonly {
    readonly label: string;
    readonly text: string;
    readonly epoch: number | null;
    readonly on: Field['on'];
  }[];
}

/** Acceptors arranged in a grid, for flexible quorums in which every row intersects every column. */
export interface GridPanel extends PanelBase {
  readonly type: 'grid';
  readonly rows: number;
  readonly columns: number;
  readonly cells: readonly GridCell[];
  readonly quorums: readonly {
    readonly phase: 1 | 2;
    readonly nodes: readonly NodeId[];
    readonly reached: boolean;
    readonly text: string;
  }[];
  readonly lines: readonly Statement[];
}

export interface GridCell {
  readonly node: NodeId;
  /** Counted from 0. */
  readonly row: number;
  readonly column: number;
  readonly tone: Tone | 'down';
  readonly epoch: number | null;
  /** How the acceptor responded to the displayed ballot. */
  readonly state: 'promised' | 'accepted' | 'refused' | 'silent';
  readonly text: string;
}

/**
 * The placement that the nodes route with. It shows who owns each part of the key space, and which parts are moving.
 */
export interface RingPanel extends PanelBase {
  readonly type: 'ring';
  /**
   * `ring`: a circle of hashes, with positions as fractions of a turn. `line`: ranges in key order, with positions from
   * 0 to 1. `slots`: equal parts of a line.
   */
  readonly form: 'ring' | 'line' | 'slots';
  /** All owners, in the order in which colours are assigned. */
  readonly owners: readonly RingOwner[];
  /** The arcs in order. Each ends where the next begins. */
  readonly arcs: readonly RingArc[];
  readonly keys: readonly RingKey[];
  /** If the owners are servers with tokens, the stage draws the ring, and the panel lists the keys on each server. */
  readonly servers?: ServerRing;
  readonly lines: readonly Statement[];
  readonly empty: string;
}

export interface RingOwner {
  /** The name of a server or a group, such as 'g2'. */
  readonly id: string;
  /** The server that a click selects, or null for a group without a leader. */
  readonly node: NodeId | null;
  /** For example, 'n4' or 'g2, leader n5'. */
  readonly label: string;
  readonly tone: Tone | 'down';
  /** Its fraction of the key space and of the requests, from 0 to 1. `load` is null if requests are not counted. */
  readonly share: number;
  readonly load: number | null;
  readonly text: string;
}

export interface RingArc {
  /** The arc (from, to], as fractions. If it wraps around the top of a ring, `to` is less than `from`. */
  readonly from: number;
  readonly to: number;
  readonly owner: string;
  /** The nodes that store copies, starting with the owner. */
  readonly copies: readonly string[];
  /** `moving`: it is being transferred from another owner. `stale`: the nodes disagree about its owner. */
  readonly state: 'settled' | 'moving' | 'stale';
  /** The old and the new owner of an arc that is moving or has just moved. */
  readonly move?: { readonly from: string; readonly to: string };
  /** Its load relative to the busiest arc, from 0 to 1. By default the owner's total load is shown. */
  readonly load?: number;
  readonly label: string;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}

/**
 * A stored key and whether its copies agree. `siblings`: it has several values. `hinted`: it is stored on behalf of an
 * unreachable server.
 */
export interface RingKey {
  readonly at: number;
  readonly label: string;
  readonly state: 'agreed' | 'differs' | 'siblings' | 'hinted' | 'lost';
  readonly text: string;
}

/** A panel with only sentences, such as why something cannot be decided or what a read may miss. */
export interface StatementsPanel extends PanelBase {
  readonly type: 'statements';
  readonly statements: readonly Statement[];
  readonly empty: string;
}

/**
 * Locks over time. It compares what the service has granted with what the clients think they hold, and then lists
 * holders, queues and the protected data.
 */
export interface LockPanel extends PanelBase {
  readonly type: 'locks';
  /** A summary that stays true until the next moment. */
  readonly summary: Statement;
  /**
   * The window is at most `length` long and extends `ahead` past the present. It stops scrolling soon after
   * `quietSince`.
   */
  readonly window: { readonly length: Millis; readonly ahead: Millis; readonly quietSince: Millis | null };
  readonly lanes: readonly LockLane[];
  /** Periods in which two clients rely on the same lock, drawn across all lanes. */
  readonly conflicts: readonly LockBar[];
  readonly legend: readonly {
    readonly kind: (LockBar | LockMark | LockLine)['kind'] | 'coming';
    readonly text: string;
  }[];
  readonly holders: TablePanel;
  readonly queues: readonly { readonly title: string; readonly places: readonly QueuePlace[] }[];
  /** True if clients wait in order. The queues are then always shown, above the bars. */
  readonly queuesFirst: boolean;
  readonly lists: readonly (Figures & { readonly operations: readonly LockMark[] })[];
  readonly counts: Figures;
  /** The service's limits. `met` lists those that this run has hit. */
  readonly limits: { readonly title: string; readonly met: readonly Statement[]; readonly all: readonly Statement[] };
}

interface Figures {
  readonly title: string;
  readonly figures: readonly { readonly name: string; readonly value: string; readonly mood?: Severity }[];
}
