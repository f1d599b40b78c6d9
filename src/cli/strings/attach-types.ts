/** The words of `attach`. */
import type { WorkloadStrings } from './workload-types.ts';

export interface AttachStrings {
  readonly workloads: WorkloadStrings;
  readonly wrong: {
    readonly noProgram: string;
    readonly noFolder: string;
    readonly notAttached: (protocol: string) => string;
    readonly onlyWith: (flag: string, other: string) => string;
    readonly notWith: (flag: string, other: string) => string;
    readonly rate: (text: string) => string;
    readonly notAFault: (line: string) => string;
    readonly noNode: (line: string, node: string, known: readonly string[]) => string;
  };
  /** `greeting`: 'init' or 'topology'; `lastLines`: what the program wrote that was no message. */
  readonly start: {
    readonly notStarted: (program: string, code: string) => string;
    readonly ended: (node: string, greeting: string, how: string, lastLines: readonly string[]) => string;
    readonly noAnswer: (
      nodes: readonly string[],
      greeting: string,
      seconds: number,
      lastLines: readonly string[],
    ) => string;
    readonly hint: (node: string, greeting: string) => string;
  };
  readonly saved: (path: string) => string;
  readonly untilInterrupt: string;
  readonly test: {
    readonly run: (index: number, seed: number, faults: number, state: 'pass' | 'fail' | 'undecided') => string;
    readonly ofSeed: (seed: number) => string;
    readonly totals: (runs: number, failed: number, undecided: number) => string;
    readonly cutShort: (why: string) => string;
    readonly shrinking: (seed: number, faults: number) => string;
    readonly left: (faults: number) => string;
    readonly shrunk: (before: number, after: number) => string;
    readonly repeat: (command: string) => string;
    readonly failsIn: (failures: number, runs: number) => string;
    readonly noNemesis: (typed: string, known: readonly string[]) => string;
  };
  readonly console: {
    readonly ready: (nodes: readonly string[]) => string;
    /** By the command. */
    readonly help: { readonly [command: string]: string };
    readonly refused: (why: string) => string;
    readonly noCount: (typed: string) => string;
    readonly noPackets: string;
    readonly held: string;
    readonly due: (time: number) => string;
    readonly repeats: (packet: string) => string;
    readonly lost: { readonly [why in 'loss' | 'cut' | 'down' | 'drop' | 'limit' | 'reset']: string };
    readonly rerunReached: (event: number) => string;
    readonly diverged: (event: number, node: string, recorded: string, instead: string | null) => readonly string[];
  };
  readonly ended: { readonly [end in 'closed' | 'events' | 'packets' | 'text']: string };
  readonly commands: {
    readonly rerunning: string;
    readonly nothingDue: string;
    readonly noLeader: string;
    readonly ownClock: string;
    readonly ownDisk: string;
    readonly notManual: (verb: string) => string;
    readonly noEvent: (event: string, last: number) => string;
  };
}
