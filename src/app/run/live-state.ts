/** The state of the live run that a page follows, apart from its events. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { BranchId } from './branch.ts';

/** What `consensus-lab attach` reports about its session. */
export interface LiveStatus {
  readonly now: Millis;
  readonly isStopped: boolean;
  /** `idle`: only the user sends requests. `finishing`: faults have ended, and the final reads are pending. */
  readonly clients: 'idle' | 'running' | 'finishing' | 'finished';
  /** `closed` if the process is exiting, otherwise the limit that the run has reached. */
  readonly end: 'closed' | 'events' | 'packets' | 'text' | null;
  /** Starts at 1 and increases with each rerun. */
  readonly generation: number;
  readonly rerun: { readonly reached: number; readonly until: number } | null;
  /** In the earlier run, `node` wrote `recorded` at event `seq`. `instead` is what it wrote this time, or null. */
  readonly divergence: {
    readonly seq: number;
    readonly node: NodeId;
    readonly recorded: string;
    readonly instead: string | null;
  } | null;
  /** Present once the clients have finished. `summary` lists the properties, or says what failed or why nothing is decided. */
  readonly verdict: { readonly state: 'pass' | 'fail' | 'undecided'; readonly summary: string } | null;
  /** Faults that apply to all messages of a type, for example `hold n0>n2 tell`. */
  readonly standing: readonly string[];
  /** The number of commands from pages that have been handled. */
  readonly answered: number;
}

export interface LiveState extends Omit<LiveStatus, 'now' | 'answered'> {
  readonly isConnected: boolean;
  /** The branch on which the programs are running. Other branches are left over from reruns. */
  readonly branchId: BranchId;
  /** True if the view follows the latest event. */
  readonly isFollowing: boolean;
  /** Commands issued at a past event, which wait for the user to choose how to apply them. */
  readonly offer: { readonly seq: number; readonly commands: readonly string[] } | null;
}

/** Whether the live run currently accepts commands. */
export function isSteerable(live: LiveState): boolean {
  return live.isConnected && live.end !== 'closed' && live.rerun === null;
}

/** The command that ends one of the `standing` faults. */
export function commandToEnd(fault: string): string {
  return `release ${/\w+>\w+ \S+/.exec(fault)![0]}`;
}
