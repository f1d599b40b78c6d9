/** A picture of a whole system under load. It is drawn from the buckets of a measured run, so it changes every 100 ms. */
import type { NodeStatus } from './ids.ts';
import type { Localized } from './language.ts';
import type { Bucket, Frame } from './load.ts';
import type { NodeId } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { World } from './world.ts';

export interface LivePicture {
  /** Called at the end of every bucket. The result must be small, plain data. */
  frame(world: World, observed: unknown): Frame;
  readonly views: Localized<LiveView>;
  /** Roughly the most requests per second that the design can serve. The page's sweep goes up to it. */
  capacity(scenario: Scenario): number;
}

export interface LiveView {
  /** Draws the end of the last of these buckets. Rates are averages over all of them. There are none at time zero. */
  draw(scenario: Scenario, recent: readonly Bucket[]): SystemPicture;
  /** Clauses such as 'the backup was completed', for what changed between two frames and has no `Mark`. */
  changes(before: Frame, after: Frame): readonly string[];
  /** The name of each property's wrong answers, such as 'Stale reads'. The first two are shown even if there are none. */
  readonly wrongAnswers: { readonly [property: string]: string };
}

export interface SystemPicture {
  /** The layers in front of the shards, starting with the users. */
  readonly layers: readonly { readonly title: string; readonly nodes: readonly PictureNode[] }[];
  readonly cache: PictureNode | null;
  readonly shards: readonly PictureShard[];
  readonly monitor: PictureNode;
  /** Short facts about the services, such as 'Last backup at 10 s'. */
  readonly facts: readonly string[];
  readonly flows: readonly Flow[];
  /** What an operator can do to the system as a whole. */
  readonly actions: readonly LiveAction[];
}

export interface PictureNode {
  readonly id: NodeId;
  readonly title: string;
  readonly status: NodeStatus | 'cut-off';
  readonly isLeader: boolean;
  /** A few words about its work, such as '12 open'. It can be empty. */
  readonly note: string;
  /** The share of the time that it was working, from 0 to 1. It is null if its work takes no time. */
  readonly busy: number | null;
  readonly queue: number;
  /** Its state in words, and the same according to the monitor, if the monitor is running and watches it. */
  readonly actual: string;
  readonly believed: string | null;
  /** The monitor is wrong about this node, or this is the monitor and it is wrong about another. */
  readonly isMisjudged: boolean;
  readonly actions: readonly LiveAction[];
}

export interface PictureShard {
  readonly id: string;
  /** `spare` owns no keys, and `stalled` cannot serve writes. */
  readonly state: 'serving' | 'spare' | 'stalled';
  readonly note: string;
  readonly keys: number;
  readonly nodes: readonly PictureNode[];
}

/** Requests per second from a node to another node or a shard. */
export interface Flow {
  readonly from: string;
  readonly to: string;
  readonly rate: number;
  readonly isBroken: boolean;
}

export interface LiveAction {
  readonly id: string;
  readonly label: string;
  /** Plan lines without their time. */
  readonly lines: readonly string[];
  /** Why it cannot be done now, as a sentence. */
  readonly obstacle?: string;
}
