/** Starting states: how a protocol checks its servers' initial disks against each other, and completes them. */
import type { OriginModel } from './origin.ts';
import type { Env, NodeId, Plain } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** The most entries in one server's initial log. */
export const MAX_INITIAL_ENTRIES = 1_000_000;
/** A search keeps many versions of each log, so its memory grows faster than their length. */
export const MAX_SEARCHED_ENTRIES = { perLog: 30_000, total: 100_000 };
/** The most uncommitted initial entries for which `ask` searches if no question is named. */
export const MAX_LISTED_ENTRIES = 750;
/** The most entries that can precede the end of a Raft log. */
export const MAX_SNAPSHOT_INDEX = 1_000_000_000;

/** The disk fields that stand for the omitted beginning of a log. */
export const PREFIX_FIELDS = ['snapshot', 'base', 'counterOffset'];

/** The parameters of each reason why no run can produce a start. The texts are in `app/play/start/strings`. */
export interface StartReasons {
  logMatching: [one: NodeId, other: NodeId, index: number, term: number, differing: number];
  twoCommands: [one: NodeId, other: NodeId, entry: string];
  termBeginsTwice: [one: NodeId, other: NodeId, term: number, oneIndex: number, otherIndex: number];
  termNotReached: [node: NodeId, term: number, behind: readonly NodeId[]];
  twoValues: [one: NodeId, other: NodeId, ballot: string];
  alreadyChosen: [node: NodeId, value: string, chosen: string, ballot: string];
  notPromised: [node: NodeId, ballot: string, behind: readonly NodeId[]];
  roundNotUsed: [proposer: NodeId, ballot: string];
  gap: [node: NodeId, zxid: string, missing: string];
  twoHistories: [one: NodeId, other: NodeId, zxid: string];
  epochNotAccepted: [node: NodeId, epoch: number, behind: readonly NodeId[]];
  epochNotJoined: [node: NodeId, epoch: number, behind: readonly NodeId[]];
  otherHistory: [node: NodeId, currentEpoch: number, other: NodeId, zxid: string];
}

/** A server, and a position in its log that counts from 0. */
export type StartCell = readonly [node: NodeId, position: number];

export interface Contradiction {
  readonly reason: { [K in keyof StartReasons]: readonly [K, ...StartReasons[K]] }[keyof StartReasons];
  readonly cells: readonly StartCell[];
}

export type Disks = Scenario['disks'];
export type DiskFields = { readonly [field: string]: Plain };

/** One entry of a log, or an acceptor's vote. */
export interface TypedCell {
  /** The term, ballot or zxid. */
  readonly id: string;
  /** The command or value, if one was given. It is empty for a ballot that was only promised. */
  readonly value?: string;
}

/** What the lab assumed in order to read a start. The texts are in `app/share/strings/en-table.ts`. */
export type Assumed =
  | readonly ['prefix', index: number, term: number]
  | readonly ['history', zxid: string]
  | readonly ['lowered', typed: string, shown: string]
  | readonly ['extended', node: NodeId, first: string]
  | readonly ['laterTerm', term: number]
  | readonly ['plainBallots', example: number];

export interface Expanded {
  readonly disks: Disks;
  readonly assumed: readonly Assumed[];
  /** A log that begins later than the others, at an entry whose predecessors no log shows. */
  readonly unplaced?: readonly [node: NodeId, first: string];
}

export type StartKind = 'logs' | 'votes' | 'histories';

/** All functions but `toDisk` and `expand` need disks that `Protocol.format` accepts. */
export interface StartModel {
  readonly kind: StartKind;
  /** The disk fields that are edited beside the cells. */
  readonly fields: readonly ('currentTerm' | 'promised' | 'currentEpoch' | 'acceptedEpoch')[];
  /** Tests necessary conditions only, so null does not prove that a run can reach the state. */
  findContradiction(disks: Disks, env: Env): Contradiction | null;
  /** Gives omitted fields the values that agree with the other disks. Given values never change. */
  fill(disks: Disks, env: Env): Disks;
  cellsOf(disk: DiskFields, env: Env): readonly TypedCell[];
  /**
   * Completes what people leave out, such as the beginning of long logs. It leaves invalid disks for `Protocol.format` to report.
   * `isQuick` leaves out what needs a search.
   */
  expand(disks: Disks, env: Env, isQuick?: boolean): Expanded;
  toDisk(cells: readonly TypedCell[], firstIndex?: number): DiskFields;
  /** The epoch that gives a cell its colour, or 0 if the id is not valid. */
  epochOf(id: string, cluster: Pick<Env, 'servers'>): number;
  /** Loads the code that says whether and how a run can reach the state. */
  readonly origin?: () => Promise<OriginModel>;
}

export interface Founders {
  /** Empty if the settings leave the members and their places to the defaults. */
  listedIn(scenario: Scenario): readonly NodeId[];
  /** The settings that make the first `size` of these servers the members. */
  resize(config: Scenario['config'], servers: readonly NodeId[], size: number): Scenario['config'];
  /** The number of servers that the scenario needs with these further settings, if they decide that. */
  serversFor?(scenario: Scenario, settings: Scenario['config']): number | undefined;
  /** The settings that give the servers places that are easy to read, without changing what the plan does. */
  arrange?(scenario: Scenario): Scenario['config'];
  /** The server that takes each one's part after resizing, if the settings give out parts instead of naming servers. */
  rename?(
    before: Pick<Scenario, 'servers' | 'config'>,
    after: Pick<Scenario, 'servers' | 'config'>,
  ): ReadonlyMap<NodeId, NodeId | undefined>;
}
