/** What the clients and the balancers of a measured run saw, as an access log and a statistics page would show it. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';

/** A kind that did not occur has no entry. */
export type Tally<Kind extends string = string> = { readonly [kind in Kind]?: number };

/** Why a balancer could not use a server. `tried` means that the request had already failed there. */
export type Unavailability = 'ejected' | 'marked-down' | 'disabled' | 'full' | 'tried';

export interface ServerTraffic {
  /** How often a balancer chose it, including for retries and hedges. */
  readonly tries: number;
  /** The tries that failed: `connect-error`, `connect-timeout`, `reset`, `timeout`, or a status such as `503`. */
  readonly errors: Tally;
  /** The tries that were still open when their client stopped waiting. */
  readonly abandoned: number;
  /** The tries that timed out or were abandoned while it had a backlog, and the longest queue that one of them met. */
  readonly backlogTimeouts: number;
  readonly longestBacklog: number;
  /** How often passive checks took it out of the pool, and how often active checks did. */
  readonly ejections: number;
  readonly markedDown: number;
  /** Its state whenever a request was rejected because no server was available. */
  readonly unavailable: Tally<Unavailability>;
}

/** The counts cover the whole run, including the warm-up. */
export interface Traffic {
  /** The responses that clients were waiting for, by HTTP status. `closed` is a connection that ended without one. */
  readonly responses: Tally;
  /** The attempts that got no response within the client's timeout. */
  readonly clientTimeouts: number;
  /** Those of them for which one of the balancer's timeouts was still running. */
  readonly cutShort: Tally<'connect' | 'response' | 'queue'>;
  /** The balancers' retries and hedges. */
  readonly retries: number;
  readonly hedges: number;
  /** By reason, the requests that a balancer rejected itself, and the failures that it passed on instead of retrying. */
  readonly rejections: Tally;
  readonly notRetried: Tally;
  /** The POST requests that servers executed more than once. */
  readonly repeatedWrites: number;
  /** With two layers, the inner balancers are listed too. */
  readonly servers: { readonly [node: NodeId]: ServerTraffic };
  /** The changes of servers' health beyond `LOAD_LIMITS.healthMarks`, which have no mark. */
  readonly unmarked: number;
}

/** The balancer `node` took a server out of its pool, or uses it again. */
export interface HealthMark {
  readonly kind: 'health';
  readonly at: Millis;
  readonly node: NodeId;
  readonly server: NodeId;
  readonly change: 'ejected' | 'marked-down' | 'back';
}

/** A statement that a run's counts support. It is either a cause of errors, or a warning about what the numbers mean. */
export interface Finding {
  readonly kind: string;
  readonly isWarning: boolean;
  readonly text: Sentence;
}
