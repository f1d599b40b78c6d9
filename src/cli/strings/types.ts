/** The words of the command line. */
import type { Promised } from '#checks/histories/choose-checker.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import type { RunDocument, ExploreDocument, LivenessDocument, MoveDocument, PlaceDocument } from '#cli/documents.ts';
import type { Measures } from '#placement/measures.ts';
import type { AttachStrings } from './attach-types.ts';
import type { CompareStrings } from './compare-types.ts';
import type { GradeStrings } from './grade-types.ts';

type PlanLine =
  | 'request'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'fire'
  | 'clock'
  | 'partition'
  | 'cut'
  | 'reset'
  | 'heal'
  | 'hold'
  | 'slow'
  | 'lossy'
  | 'latency'
  | 'drop';

export interface CliStrings {
  readonly attach: AttachStrings;
  readonly compare: CompareStrings;
  readonly earlierScenarioName: (opens: string) => string;
  readonly help: {
    readonly title: string;
    readonly more: (protocols: readonly string[]) => string;
    readonly exitCodes: string;
    /** For each line of a plan that is shown, what it does. */
    readonly planLines: { readonly [line in PlanLine]: string };
    readonly planNotes: readonly string[];
    readonly fileNotes: readonly string[];
    readonly documentNotes: readonly string[];
    /** Of the JSON documents of a run, of place and of move, each field. */
    readonly fields: { readonly [field in keyof RunDocument]: string };
    readonly placeFields: { readonly [field in keyof PlaceDocument]-?: string };
    readonly moveFields: { readonly [field in keyof MoveDocument]: string };
    readonly nodesNotes: readonly string[];
    /** Examples of nodes, and how they are read. */
    readonly nodesLines: readonly (readonly [example: string, about: string])[];
  };
  readonly wrong: WrongStrings;
  readonly summary: SummaryStrings;
  readonly grade: GradeStrings;
  readonly node: NodeStrings;
  readonly check: CheckStrings;
  readonly serve: ServeStrings;
  readonly fuzz: FuzzStrings;
  readonly explore: ExploreStrings;
  readonly place: PlaceStrings;
  /** A setting's range. */
  readonly range: (min: number, max: number, unit: string) => string;
}

/** Bad input, one line each; `flag` is as it was written. */
export interface WrongStrings {
  readonly noCommand: (known: readonly string[]) => string;
  readonly unknownCommand: (name: string, known: readonly string[]) => string;
  readonly unknownOption: (name: string, known: readonly string[]) => string;
  readonly noValue: (flag: string) => string;
  readonly needlessValue: (flag: string, value: string) => string;
  readonly unknownFormat: (name: string, known: readonly string[]) => string;
  readonly unknownScenario: (name: string, known: readonly string[]) => string;
  readonly severalScenarios: (name: string, protocols: readonly string[]) => string;
  readonly noProtocol: (known: readonly string[]) => string;
  readonly otherProtocol: (name: string, its: string, wanted: string) => string;
  /** What a command takes as its only word. */
  readonly runOrFile: string;
  readonly missing: (what: string) => string;
  readonly tooMuch: (word: string, what: string) => string;
  readonly tooMuchFor: (word: string, command: string) => string;
  readonly aProtocol: string;
  readonly noStore: (protocol: string) => string;
  readonly noFile: string;
  readonly noFolder: string;
  readonly directory: string;
  readonly notAllowed: string;
  readonly emptyFile: string;
  /** What a file holds instead, and who takes it. */
  readonly otherKind: { readonly [kind in 'run' | 'plan' | 'history' | 'trace']: string };
  /** Formats of runs that a trace of another tool does not have. */
  readonly notOfForeign: (name: string, known: readonly string[]) => string;
  readonly noExpression: (why: string) => string;
  readonly theLink: string;
  readonly noRun: string;
  readonly untilAndEvents: string;
  readonly saveAndJson: string;
  /** Without a limit it is infinite. */
  readonly notWhole: (flag: string, text: string, least: number, most: number) => string;
  readonly noUnit: (flag: string, text: string) => string;
  readonly notOnOff: (flag: string, text: string) => string;
  readonly noSetting: (text: string) => string;
  readonly longest: (at: number, max: number) => string;
  readonly failed: (why: string) => string;
}

/** What `node` says to its clients in errors, and to people of lines that it cannot use. */
export interface NodeStrings {
  readonly wrong: { readonly [wrong in 'not-json' | 'not-a-message' | 'no-type' | 'not-ours']: string };
  readonly ignored: (why: string, text: string) => string;
  readonly initNeeds: string;
  readonly initTwice: string;
  readonly beforeInit: string;
  readonly noRequest: (type: string) => string;
  readonly without: (type: string, field: string) => string;
  readonly createIfNotExists: string;
  readonly tooMuch: string;
  readonly noKey: string;
  readonly otherValue: string;
  readonly notServed: string;
  readonly noAnswer: string;
}

/** Of `serve`, which shows the page. */
interface ServeStrings {
  readonly notBuilt: string;
  readonly noPort: (text: string, max: number) => string;
  /** `isTaken`: by another program; else this machine forbids it. */
  readonly portRefused: (port: number, isTaken: boolean) => string;
  readonly noBrowser: (address: string) => string;
}

/** The first words of lines are as wide as `heads` says; the rest is what stands behind them. */
export interface SummaryStrings {
  readonly title: (name: string, servers: number, clients: number, seed: number, events: number, now: number) => string;
  readonly heads: {
    readonly leaders: string;
    readonly decided: string;
    readonly messages: string;
    readonly operations: string;
    readonly properties: string;
    readonly broken: string;
    readonly clients: string;
    readonly lost: string;
    readonly idle: string;
    readonly link: string;
  };
  readonly none: string;
  readonly nothing: string;
  readonly messages: (sent: number, delivered: number, lost: number, forcedWrites: number) => string;
  readonly operations: (called: number, ok: number, failed: number, unknown: number) => string;
  readonly allHold: (count: number, unchecked: readonly string[], nothingToJudge: readonly string[]) => string;
  readonly violatedAt: (event: number, at: number, violation: string) => string;
  readonly withoutEffect: (line: string, why: string) => string;
  readonly lostWrite: (op: string, command: string) => string;
  /** Why nobody can tell whether the operations of clients are linearizable. */
  readonly undecided: { readonly [why in NonNullable<RunDocument['undecided']>]: string };
  /** Said where it was not promised. */
  readonly notLinearizable: string;
  readonly hidden: (count: number) => string;
  readonly listOf: (field: string, length: number) => string;
}

/** A part of the seeds: the `index`th of `count`. */
type Part = { readonly index: number; readonly count: number };

/** Of `fuzz --shard` and `fuzz --merge`. `its`: of the file in question; `wanted`: of most others. */
interface ShardStrings {
  readonly part: (part: Part, from: number, last: number) => string;
  readonly noShard: (text: string) => string;
  readonly tooMany: (count: number, seeds: number) => string;
  readonly onlyFiles: (flag: string) => string;
  readonly noFile: string;
  readonly none: (refused: readonly { readonly file: string; readonly why: string }[]) => string;
  readonly noDocument: string;
  readonly whole: string;
  readonly otherProtocol: (its: string, wanted: string) => string;
  readonly otherRules: (its: readonly string[], wanted: readonly string[]) => string;
  readonly otherShape: (its: string | null, wanted: string | null) => string;
  readonly otherVersion: (its: string, wanted: string) => string;
  readonly otherSeeds: (its: Part, wanted: Part) => string;
  readonly missing: (shards: readonly number[], count: number) => string;
  readonly doubled: (shards: readonly number[]) => string;
}

/** Of `fuzz` and `shrink`. */
export interface FuzzStrings {
  readonly title: (
    name: string,
    off: readonly string[],
    runs: number,
    events: number,
    hours: number,
    seconds: number,
  ) => string;
  readonly holds: string;
  readonly broken: (property: string, seed: number, events: number) => string;
  readonly small: (events: number, choices: number, before: number, choicesBefore: number) => string;
  readonly coverage: (fired: number, all: number, never: readonly string[]) => string;
  readonly shards: ShardStrings;
  readonly wrong: {
    readonly positive: (flag: string, text: string) => string;
    readonly unknownFault: (name: string, known: readonly string[]) => string;
  };
}

export interface ExploreStrings {
  readonly noOrder: (order: string) => string;
  /** `laws`: how many were tried; `said`: the violation in the plugin's words; null: of a model. */
  readonly answer: (
    name: string,
    epoch: string,
    within: ExploreDocument['within'],
    result: Pick<ExploreDocument, 'distinct' | 'complete' | 'end'>,
    properties: number | null,
    property: string | null,
    said: string | null,
  ) => string;
  readonly figures: (
    generated: number,
    depth: number,
    seconds: number,
    statesPerSecond: number,
    bytesPerState: number,
  ) => string;
  readonly unseen: (properties: readonly string[]) => string;
  readonly notTried: (properties: readonly string[]) => string;
  readonly nothingToJudge: (properties: readonly string[]) => string;
  readonly toldApart: (servers: number) => string;
  readonly coverage: (fired: number, all: number, never: readonly string[]) => string;
  readonly noGoal: (name: string, known: readonly string[]) => string;
  readonly noLiveness: (model: string) => string;
  readonly liveness: (name: string, found: Omit<LivenessDocument['liveness'], 'link'>) => string;
  /** Stands between the stem and the loop. */
  readonly round: string;
}

/** Of `place`, `move` and `schemes`. */
export interface PlaceStrings {
  readonly move: {
    /** null: nobody. */
    readonly step: (from: string | null, to: string | null) => string;
    /** Shares: that moved, the least, that hash % n would move. `survivors`: keys that left somebody who still serves. */
    readonly answer: (
      scheme: string,
      moved: number,
      keys: number,
      share: number,
      least: number,
      modulo: number,
      survivors: number,
    ) => string;
  };
  readonly nobody: string;
  readonly load: (keys: number, share: number) => string;
  readonly hidden: (count: number) => string;
  readonly measures: (measures: Measures) => string;
  readonly noWeights: (scheme: string) => string;
  readonly oddNames: (names: readonly string[]) => string;
  readonly carriageReturns: (file: string) => string;
  readonly wrong: {
    readonly noScheme: (known: readonly string[]) => string;
    readonly aScheme: string;
    readonly noSettings: (scheme: string) => string;
    readonly emptyName: (flag: string) => string;
    readonly noWeight: (flag: string, entry: string) => string;
    readonly noDomain: (flag: string, entry: string) => string;
    readonly unknownNode: (flag: string, name: string, known: readonly string[]) => string;
    readonly noApart: (name: string, known: readonly string[]) => string;
    readonly noChange: string;
  };
}

/** Of a history that was checked. */
export interface CheckStrings {
  /** What the command takes. */
  readonly what: string;
  readonly verdict: (verdict: HistoryVerdict, consistency: Promised) => string;
  readonly sorted: string;
  /** Transactions that show nothing of each other. */
  readonly unrelated: (consistency: Promised) => string;
  readonly nothingAsked: string;
  readonly characters: (count: number) => string;
  readonly about: (format: string, model: string, operations: number, milliseconds: number) => string;
  readonly firstBad: (index: number, operation: string) => string;
  readonly states: (states: readonly string[]) => string;
  /** Models that know the same operations. */
  readonly otherModels: (models: readonly string[]) => string;
  /** Of transactions; `name` as Elle has it. */
  readonly anomaly: (name: string, count: number) => string;
  readonly transaction: (name: string, event: number, line: number | null, text: string) => string;
  /** `not`: the weakest models that do not hold. */
  readonly ruledOut: (not: readonly string[]) => string;
  readonly noPromise: (protocol: string) => string;
  readonly promisesLess: (protocol: string) => string;
  readonly knownBeginning: string;
  readonly unknownBeginning: string;
}
