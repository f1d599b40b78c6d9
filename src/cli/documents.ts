/** The JSON documents that commands print. Scripts read them, so a change to a documented field needs an upgrade step. */
import type { RuleOff } from '#app/narration/rules/rules-off.ts';
import type { SummaryResult } from '#library/summary-types.ts';
import type { PlaceResult, PropertyStates, RoundsResult, RunReport, RunResult } from '#library/types.ts';
import type { Plain, RuleId } from '#model/protocol.ts';
import type { ExploreResult } from '#hosts/explore/pool.ts';
import type { Bounds } from '#model/search-config.ts';
import type { LivenessAnswer } from '#checks/explore/plugin/liveness.ts';
import type { Disruption } from '#placement/measures.ts';

export interface RunDocument
  extends
    RunReport,
    PropertyStates,
    Partial<Omit<RoundsResult, 'notes'>>,
    Pick<RunResult, 'linearizable' | 'undecided' | 'lostWrites' | 'withoutEffect'> {
  readonly protocol: string;
  readonly events: number;
  /** Absent if the run has all the rules. */
  readonly rulesOff?: readonly RuleOff[];
  /** Present if a limit leaves the run without a verdict: on its events, or on the check of its clients' guarantee. */
  readonly limit?: 'events' | 'history';
  /** Present if the lab's limit on messages in flight dropped any. `at` is the time of the first. */
  readonly messageLimit?: { readonly at: number; readonly text: string };
  /** Present if the default end of the run comes before its answer. */
  readonly earlyEnd?: string;
  /** The state of each server, with fields named as in the protocol's paper. */
  readonly nodes: RunResult['servers'];
  /** Present with `--summary`. */
  readonly summary?: SummaryResult;
  /** These three are present only if the run has them. Only `replay` has `next`. */
  readonly title?: string;
  readonly remarks?: readonly string[];
  readonly next?: readonly RunDocument[];
  /** The fragment of a link to this run, with its title, remarks and further runs. */
  readonly link: string;
}

interface NoticeEntry {
  readonly line: number;
  readonly directive: string;
  readonly reason: string;
}

/** What `balance --json` prints without load options. */
export interface BalanceDocument {
  readonly product: 'nginx' | 'haproxy';
  readonly pool: string;
  /** The names of all pools in the file. */
  readonly pools: readonly string[];
  /** The algorithm in the product's own words. */
  readonly method: string;
  /** In the order of the file. In nginx a server's name is its address. */
  readonly servers: readonly { readonly name: string; readonly weight: number }[];
  /** The names of the servers that are backups, and of those that are marked as down. */
  readonly backups: readonly string[];
  readonly down: readonly string[];
  /** Null for a request that no server can take. */
  readonly picks: readonly (string | null)[];
  /** True if the real program's picks differ from run to run. */
  readonly random: boolean;
  readonly notModelled: readonly NoticeEntry[];
  readonly warnings: readonly NoticeEntry[];
  /** Everything that was read, as settings of the subject `balancer`. */
  readonly settings: { readonly [key: string]: Plain };
}

interface SearchLimits extends Bounds {
  readonly servers: number;
  readonly clients: number;
  readonly commands: readonly string[];
  readonly timers: readonly string[];
}

/** What `explore --json` prints. */
export interface ExploreDocument extends PropertyStates {
  /** The name of the protocol or reference model. */
  readonly subject: string;
  readonly off: readonly RuleId[];
  /** The bounds of the search. It is null for a reference model, which has only a size. */
  readonly within: SearchLimits | null;
  /** After a ready-made search, the protocol's other ones, which `--variant` selects. */
  readonly otherVariants: readonly {
    readonly name: string;
    readonly settings: { readonly [setting: string]: Plain };
    readonly within: SearchLimits;
  }[];
  readonly distinct: number;
  /** The number of generated states, including duplicates. */
  readonly generated: number;
  /** The number of levels, that is, the number of states on the longest shortest path. */
  readonly depth: number;
  /** True if every schedule within the bounds was searched. */
  readonly complete: boolean;
  readonly end: ExploreResult['end'];
  /** The number of interchangeable servers if there were too many for symmetry reduction, and otherwise 0. */
  readonly toldApart: number;
  /** How many times each property had something to check. */
  readonly cases: { readonly [property: string]: number };
  /** Whether each `sometimes` property was reached. */
  readonly sometimes: { readonly [property: string]: boolean };
  readonly coverage: { readonly fired: readonly string[]; readonly never: readonly string[] };
  /** The link to the first violation. It is null if there is none, and for reference models, which have no links. */
  readonly violation: string | null;
  /** The steps that lead to the first violation. */
  readonly steps: readonly string[];
  readonly seconds: number;
  readonly statesPerSecond: number;
  readonly bytesPerState: number;
  /** A one-sentence summary of the result. */
  readonly answer: string;
}

/** What `explore --liveness --json` prints. */
export interface LivenessDocument {
  readonly subject: string;
  readonly off: readonly RuleId[];
  readonly liveness: {
    /** The `sometimes` properties, at least one of which must be reached. */
    readonly goal: readonly string[];
    /** See `LivenessAnswer`. */
    readonly verdict: LivenessAnswer['verdict'];
    /** `patient` timers fire only when nothing else can happen, and `early` timers can fire at any time. */
    readonly timers: 'patient' | 'early';
    readonly states: number;
    readonly stem: readonly string[];
    readonly loop: readonly string[];
    /** A link to a run that consists of the stem and two rounds of the loop. */
    readonly link: string | null;
  };
  /** A one-sentence summary of the result. */
  readonly answer: string;
}

export interface MoveDocument
  extends
    Pick<Disruption, 'moved' | 'share' | 'least' | 'fromSurvivors' | 'pairs'>,
    Pick<PlaceResult, 'assumes' | 'lost'> {
  /** With --replicas: the fraction of all copies that move. */
  readonly copiesShare?: number;
  /** With --ring-size and --replicas: the old and new replicas of each key for which they change. */
  readonly replicas?: { readonly [key: string]: readonly [from: readonly string[], to: readonly string[]] };
  readonly scheme: string;
  /** The fraction of these keys that hash % n over the running nodes would move. */
  readonly modulo: number;
  /** The old and new owner of each key that moves. null means that no node is up. */
  readonly keys: { readonly [key: string]: readonly [from: string | null, to: string | null] };
}

export type Points = readonly (readonly [position: string, node: string])[] | null;

export interface PlaceDocument extends Omit<PlaceResult, 'warnings'> {
  /**
   * With --points: the ring positions, table slots or lower bounds of ranges, or null if the scheme has none. Positions
   * are strings because a JSON number cannot hold 64 bits.
   */
  readonly points?: Points;
}
