/** A run's rounds and its conclusion, as plain data. These declarations are published, so the file imports nothing. */

type Count = { readonly have: number; readonly need: number; readonly of: number; readonly nodes: readonly string[] };

/** What happens in one message delay, or one fault. */
export interface Round {
  /** The numbers of its first and last event. Rounds follow each other without a gap. */
  readonly from: number;
  readonly to: number;
  /** The virtual time at which it ends, in ms. */
  readonly at: number;
  /** A `failure` is that of a property which the run does not guarantee. */
  readonly kind: 'protocol' | 'fault' | 'violation' | 'failure';
  readonly name: string;
  readonly text: string;
  /** In a fault, its kind, such as `crash`, `heal` or `holdLink`. */
  readonly action?: string;
  /** In a violation or a failure, the checker's sentence, with which `text` ends. */
  readonly verdict?: string;
  /** The quorum that is being collected: `have` of `of` nodes count so far, and `need` are enough. */
  readonly quorum?: Count & {
    /** In a joint configuration, the count among the old voters. The other fields then count the new voters. */
    readonly old?: Count;
  };
  /** After a fault, what is still possible. */
  readonly outlook?: string;
  /** What the network or a clock has to do with it, such as the loss behind a timeout. */
  readonly network?: string;
  /** Further sentences, which the page shows in the Timeline. */
  readonly details?: readonly string[];
  /** In a built-in story, the title of the part that begins with this round. */
  readonly chapter?: string;
}

export interface RoundsResult {
  readonly rounds: readonly Round[];
  /** Present if the link or file has further runs, which are not told. */
  readonly notes?: readonly string[];
  /** How the run turned out. Not every subject fills in `stuck` and `writes`. */
  readonly ending: {
    readonly name: string;
    /** The headline. */
    readonly text: string;
    /** In a headline that tells of harm, the end of `text` that gives the cause. */
    readonly cause?: string;
    readonly rank: 'harm' | 'answer' | 'loss' | 'blocked' | 'result' | 'state' | 'detail';
    /** What the headline leaves out, with the most important first. */
    readonly facts: readonly { readonly rank: RoundsResult['ending']['rank']; readonly text: string }[];
    /** The event that it describes. */
    readonly event: number;
    /** The full account of the writes or clients, and the checker's verdict. */
    readonly lines: readonly {
      readonly kind: 'succeeded' | 'lost' | 'open' | 'clients' | 'violation' | 'failure';
      readonly text: string;
    }[];
    readonly details: readonly string[];
    /** In Raft and ZAB, the running leader with the highest term or epoch. */
    readonly leader: string | null;
    readonly stuck: readonly string[];
    readonly writes: readonly {
      readonly op: string;
      readonly client: string;
      readonly command: string;
      readonly fate: 'committed' | 'stored' | 'overwritten' | 'lost' | 'open' | 'never-received' | 'unknown';
      /** The servers that have it. */
      readonly servers: readonly string[];
      /** The outcome that its client has recorded, if any. */
      readonly told: 'ok' | 'fail' | 'unknown' | null;
    }[];
    /** The names of the properties that have failed. */
    readonly failed: readonly string[];
    /** The step by which the run survived the user's faults. `round` counts from 1. */
    readonly turningPoint?: { readonly round: number; readonly event: number; readonly text: string };
    /** The rule behind that step. `text` is the headline of the same run without it. */
    readonly withoutRule?: { readonly rule: string; readonly title: string; readonly text: string };
  };
}
