/** The result of `summary`. Times are in virtual ms. */

export interface SummaryWait {
  readonly client: string;
  readonly from: number;
  readonly to: number;
  /** False if the client gave up, or is still waiting. */
  readonly isServed: boolean;
}

export interface SummaryPeriod {
  readonly from: number;
  readonly to: number;
  /** The event with which it began. */
  readonly event: number;
  /** What began it. The wording may change between releases. */
  readonly cause: string;
  /** The server that could commit writes. */
  readonly leader: string | null;
  readonly epoch: number | null;
  /**
   * `no-leader` and `no-quorum` are outages, and `starting` is the first election. It is `unknown` in a subject whose
   * writes do not all depend on one leader.
   */
  readonly writes: 'possible' | 'starting' | 'no-leader' | 'no-quorum' | 'unknown';
  /** The median time of the writes that began and succeeded in it. */
  readonly writeMs: number | null;
  /** The follower through which that write went. */
  readonly via: string | null;
  /** The longest time from a request to that client's next acknowledged write, if a client was held up. */
  readonly wait: SummaryWait | null;
}

export interface SummaryResult {
  readonly headline: string;
  /** The times in which no server could commit a new write. */
  readonly outages: readonly { readonly from: number; readonly to: number; readonly isOngoing: boolean }[];
  /** A fault, a repair or a change of leader begins a period. */
  readonly periods: readonly SummaryPeriod[];
  /** The headline and the table, as `--summary` prints them. */
  readonly markdown: string;
  /** What was left out. It is absent if nothing was. */
  readonly notes?: readonly string[];
}
