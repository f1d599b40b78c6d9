/** The options and the result of `survive`. */
import type { ScenarioOptions } from './types.ts';

export interface SurviveOptions extends Omit<ScenarioOptions, 'plan'> {
  /** The number of runs of each failure that stops writes. The default is 20. */
  readonly seeds?: number | undefined;
}

export interface SurviveCell {
  /** The row's title, such as `Dublin goes down`. Its wording may change between releases. */
  readonly failure: string;
  /** The row's kind, such as `site-down`, with the sites that it strikes. */
  readonly kind: string;
  readonly sites: readonly string[];
  /** The site of the leader before the failure, or null if there are no sites. */
  readonly leaderIn: string | null;
  /**
   * `no-quorum` and `no-leader` mean that writes stop for good, and `unstable` that they never settle. The others pass:
   * with `no-client`, writes are possible but the client is cut off, and with `cannot-lead`, that site never led.
   */
  readonly verdict: 'survives' | 'no-client' | 'cannot-lead' | 'no-quorum' | 'no-leader' | 'unstable';
  readonly runs: number;
  /** Null if writes do not resume for good. */
  readonly outageMs: { readonly median: number; readonly worst: number } | null;
  /** The write time after the failure, or null if the client cannot write. */
  readonly writeMs: { readonly min: number; readonly max: number } | null;
  /** Opens the run with the median outage, or the one that failed. */
  readonly link: string | null;
}

export interface SurviveResult {
  readonly headline: string;
  /** False if writes stop for good or never settle in any cell, or if no server can lead. */
  readonly survives: boolean;
  /**
   * How many servers can be down at once, according to the protocol's quorum. It is null if the runs show that a quorum
   * is not enough, as when the timeouts are too short for the distances.
   */
  readonly margin: {
    /** The servers that count towards a quorum. */
    readonly voters: readonly string[];
    readonly quorum: number;
    /** How many voters can be down at once. */
    readonly canFail: number;
    /** The sites that have voters and can be lost, and how many more voters can then fail. */
    readonly afterSiteLoss: readonly { readonly site: string; readonly canFail: number }[];
  } | null;
  /** The client whose writes are timed. */
  readonly client: string;
  readonly seeds: number;
  readonly cells: readonly SurviveCell[];
  /** The headline and the table, as `consensus-lab survive` prints them. */
  readonly markdown: string;
}
