/** A panel with one row per server: the requests that it is working on, and those that are waiting. */
import type { TimeCharts } from './charts.ts';
import type { PanelBase, Severity, Statement } from './panel-base.ts';
import type { NodeId } from '#model/protocol.ts';

export interface QueuesPanel extends PanelBase {
  readonly type: 'queues';
  /** What matters most at this moment, in one sentence. */
  readonly summary: Statement;
  readonly rows: readonly QueueRow[];
  /** The most recent choices of a server, oldest first, as indices into `rows`. */
  readonly picks: readonly number[];
  readonly charts?: TimeCharts;
}

export interface QueueRow {
  readonly node: NodeId;
  readonly label: string;
  readonly status: 'up' | 'paused' | 'down';
  /** Short remarks, such as 'weight 3' or 'marked down'. */
  readonly tags: readonly { readonly text: string; readonly mood: Severity }[];
  /** One item per worker. It is null if the worker is idle. */
  readonly working: readonly (QueuedRequest | null)[];
  /** The first requests of the queue. `length` counts all of them. */
  readonly waiting: readonly QueuedRequest[];
  readonly length: number;
  /** The number of requests that have been sent to this server. */
  readonly received: number;
  /** The full description, for screen readers. */
  readonly text: string;
}

export interface QueuedRequest {
  readonly id: string;
  /** `slow`: it has used more than half of its time. `abandoned`: its sender has stopped waiting for the response. */
  readonly state: 'fresh' | 'slow' | 'abandoned';
  /** The tooltip. */
  readonly text: string;
}
