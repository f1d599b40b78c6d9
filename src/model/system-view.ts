/** A whole system at one moment: clients, a balancer, routers and replicated shards. It is drawn instead of a circle of servers. */
import type { NodeStatus } from './ids.ts';
import type { Severity, Tone } from './panels/panel-base.ts';
import type { NodeId } from './protocol.ts';

export interface SystemView {
  readonly titles: { readonly [column in 'clients' | 'balancer' | 'routers' | 'shards']: string };
  readonly clients: readonly SystemCard[];
  readonly balancer: SystemCard;
  readonly monitor: SystemCard;
  readonly routers: readonly SystemCard[];
  readonly cache: SystemCard | null;
  readonly shards: readonly ShardRow[];
  /** Empty if there is only one zone. The copies at the same position in each shard are in the same zone. */
  readonly zones: readonly SystemZone[];
}

export interface SystemZone {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** All its nodes are down. */
  readonly isDown: boolean;
  /** What a click does, such as 'Crash zone z2'. */
  readonly action: string;
}

export interface SystemNode {
  readonly id: NodeId;
  readonly status: NodeStatus;
  /** For screen readers and the tooltip. */
  readonly description: string;
  /** The monitor is wrong about it. */
  readonly isMisjudged: boolean;
}

interface Traffic {
  /** Requests per second, which determine the width of its links. */
  readonly rate: number;
  /** The requests that wait here. Each is drawn as a block. */
  readonly waiting: number;
  readonly mood: Severity;
}

export interface SystemCard extends SystemNode, Traffic {
  readonly title: string;
  /** Up to two short lines. A small card shows only the first. */
  readonly lines: readonly string[];
}

export interface ShardRow extends Traffic {
  readonly name: string;
  /** A spare shard has no keys yet, and is drawn faintly. */
  readonly isSpare: boolean;
  /** Such as '331 keys'. */
  readonly contents: string;
  /** Such as '330/s' or 'no leader'. */
  readonly state: string;
  /** The share of the time that its busiest copy works, from 0 to 1, or null if that is not known. */
  readonly busy: number | null;
  readonly copies: readonly ShardCopy[];
}

export interface ShardCopy extends SystemNode {
  readonly tone: Tone;
  readonly role: string;
  /** Its term, ballot or epoch, which gives it its colour. */
  readonly epoch: number | null;
  /** Its processor or its disk has been slowed down. */
  readonly isSlow: boolean;
}
