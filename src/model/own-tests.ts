/** The tests of a protocol that a user has written, and what `verify` needs from its plugin. */
import type { ProtocolPlugin } from './plugin.ts';
import type { Millis, Params } from './protocol.ts';
import type { RandomTest, RandomTests } from './random-test.ts';
import type { Refusal } from './refusal.ts';
import type { Setup } from './search-config.ts';
import type { Scenario, Trace } from './trace.ts';
import type { NodeRecord } from './world.ts';

export const FAULTS = ['crash', 'pause', 'partition', 'latency', 'loss', 'duplication'] as const;
export type Fault = (typeof FAULTS)[number];

/** What only the tests of the Raft track have. Their failures get a `Diagnosis`. */
export interface TrackOptions {
  /** The test also fails if a step breaks one of these rules, which `checks/verify/raft` names. */
  readonly forbids?: readonly string[];
  /** The kind of random runs, and whether their elections are patient (see `track/timeline.ts`). */
  readonly runs?: 'even' | 'long';
  readonly isPatient?: boolean;
  /** A failure is only a warning. */
  readonly isAdvisory?: true;
  /** The test to run instead on a protocol that fails the first probe and passes the second. */
  readonly alternative?: { readonly probes: readonly [ScenarioTest, ScenarioTest]; readonly test: Test };
}

/** What a failing run of the Raft track shows. */
export interface Diagnosis {
  /** The first step that breaks a rule. `text` is the rule's name, followed by the parameters of its sentence. */
  readonly deviation: { readonly event: number; readonly at: Millis; readonly text: readonly unknown[] } | null;
  readonly leaders: readonly (readonly [node: string, term: number])[];
  /** No server sent a message to another one. */
  readonly isSilent: boolean;
  /** The highest applied index, or null if no client sent a request. */
  readonly applied: number | null;
  /** The names of Figure 2 for which the lab found no counterpart in the file. */
  readonly missing: readonly string[];
}

/** `protocols/own/api.ts` explains the fields of each kind of test. */
export interface ScenarioTest {
  readonly plan: string;
  readonly until?: Millis | undefined;
  readonly servers?: number | undefined;
  readonly off?: readonly string[] | undefined;
  readonly byzantine?: readonly string[] | undefined;
  readonly expect?: string | undefined;
  /** What a failure shows instead of `expect`. Only the lab's own tests have it. */
  readonly expectInWords?: string;
  readonly violates?: string | undefined;
  readonly hint?: string | undefined;
  readonly track?: TrackOptions;
  readonly about?: string | undefined;
}

export interface RandomRunsTest {
  readonly random: number;
  readonly faults?: readonly Fault[] | undefined;
  readonly elections?: boolean | undefined;
  readonly hint?: string | undefined;
  readonly track?: TrackOptions;
}

/** The number of random runs in the test that every protocol gets. */
export const RANDOM_RUNS = 100;

/** The setting with which a client waits for a write's reply even if it has another request to send. */
export const PATIENT_CLIENTS = 'patientClients';

export function withPatientClients(scenario: Scenario): Scenario {
  return { ...scenario, config: { ...scenario.config, [PATIENT_CLIENTS]: true } };
}

/** The clients of runs before format 8, which give up on a write after `retryAfter`. */
export function withHastyClients(scenario: Scenario): Scenario {
  return { ...scenario, uncorrected: ['wait-for-slow-reply'] };
}

/** How long a client waits for a reply by default. */
export const REPLY_WAIT_MS = 5_000;

/** The length of a scenario whose plan is short. */
export const DEFAULT_UNTIL_MS = 3_000;

export type Test = ScenarioTest | RandomRunsTest | SearchTest;
export type Tests = { readonly [title: string]: Test };

/** The searches that every protocol gets, in the order in which they run. */
export const SEARCHES = ['crashes', 'races', 'model'] as const;

export interface SearchTest {
  readonly search: (typeof SEARCHES)[number];
  readonly faults?: readonly Fault[] | undefined;
  readonly hint?: string | undefined;
  /** The track has no searches. */
  readonly track?: never;
}

/** How far the searches got. */
export interface SearchCoverage {
  /** The crash points that were tried, and those that did not fit into the budget. */
  readonly crashPoints: number;
  readonly crashPointsLeft: number;
  readonly races: number;
  /** The states of all model checks, their number, and how many of them reached every state within their bounds. */
  readonly states: number;
  readonly modelChecks: number;
  readonly completeModelChecks: number;
}

export interface TestFailure {
  /**
   * - `violation`: `property` was violated, and `params` are those of its verdict.
   * - `goal`: the run did not reach `params.goal`. Without that parameter, it broke a rule that the test forbids.
   * - `not-violated`: the run was meant to violate `params.property`, but did not.
   * - `too-long`: the run had not ended after `params.events` events.
   * - `hidden-state`: `params.node` acts differently if top-level variables keep their values.
   * - `stopped`: one call into the code took more than `params.seconds`, in an earlier test unless `params.wasStarted`.
   * - `unsuitable`: the test cannot be run on this protocol, for the reason in `params.why`.
   */
  readonly kind: 'violation' | 'goal' | 'not-violated' | 'too-long' | 'hidden-state' | 'stopped' | 'unsuitable';
  readonly property: string | null;
  readonly params: Params;
  /** Ends at the failure, or at the end of the run if something did not happen. Null if there is no run to show. */
  readonly trace: Trace | null;
  /** Which of the test's runs failed, counting from 1. */
  readonly run?: number;
  /** The code ran for too long in that run, so no later test is run. */
  readonly isEndless?: true;
  readonly diagnosis?: Diagnosis;
  /** The last crash within a step: the server, the time, and the last call that took effect. */
  readonly tear?: readonly [node: string, at: Millis, call: string];
}

/** Why a scenario may not test what it appears to: the name of a text, followed by its parameters. */
export type Doubt =
  | [kind: 'idle', line: string, why: Refusal, isInEveryRun: boolean]
  | [kind: 'unreached', lines: readonly string[], until: Millis]
  | [kind: 'outOfReach', line: string, client: string, server: string]
  | [kind: 'notSplit', line: string, invalidPart: string]
  | [kind: 'unknownName', condition: string, why: string]
  | [kind: 'trueAtStart', goal: string];

export interface TestResult {
  readonly title: string;
  readonly hint: string | null;
  readonly failure: TestFailure | null;
  /** Only a test that passed has it, because the runs of a failed one depend on the number of threads. */
  readonly coverage?: TestCoverage;
  /** An advisory test would have failed. Its hint is the warning. */
  readonly isWarning?: true;
  readonly doubts?: readonly Doubt[];
}

/** What the runs of a test exercised. */
export interface TestCoverage {
  readonly sent: number;
  readonly succeeded: number;
  /** The properties that had something to check, and the handlers that ran. */
  readonly exercised: readonly string[];
  readonly searched: SearchCoverage;
  /** For a scenario, the properties in `eventually` that came due in none of its runs. */
  readonly neverDue: readonly string[];
}

/** A likely mistake that does not stop the file from running. `reason` is in English, like that of an exception. */
export interface CodeWarning {
  readonly reason: string;
  readonly line: number;
  readonly column: number;
}

export interface OwnDescription {
  readonly name: string;
  /** The size of the cluster, if the file fixes it. */
  readonly servers?: number | undefined;
  /** The fields of the initial state. */
  readonly fields: readonly string[];
  readonly isKeyValue: boolean;
  readonly hasLeaders: boolean;
  readonly clientRetries: boolean;
  readonly timers: readonly string[];
  readonly faults: readonly Fault[];
  readonly maxDown: number;
  readonly byzantine: number;
  readonly recoversWithin?: Millis | undefined;
  readonly controller?: string | undefined;
  readonly eventually: readonly string[];
  readonly scenarios: { readonly [title: string]: ScenarioTest };
}

/** In a `graded` test, the file's `faults` and `byzantine` are ignored, because they could make the test easier. */
export interface OwnPlugin extends ProtocolPlugin {
  readonly description: OwnDescription;
  /** A server's state, or its disk while it is down. */
  fieldsOf(record: NodeRecord): { readonly [field: string]: unknown };
  /** The test must be valid, which `testProblem` checks. */
  setUp(test: ScenarioTest, graded: boolean): { readonly scenario: Scenario; readonly until: Millis };
  randomRuns(test: RandomRunsTest, graded: boolean): RandomTests;
  /** Short runs in which requests overlap with each other and with faults. */
  races(faults: readonly Fault[], graded: boolean): RandomTests;
  /** Ends the faults, except that the servers in `down` stay down, and with `probes` sends last requests. */
  withEnding(scenario: Scenario, options: { readonly down: readonly string[]; readonly probes: boolean }): RandomTest;
  /** Setups for model checking, with growing bounds. */
  modelChecks(faults?: readonly Fault[], graded?: boolean): readonly Setup[];
}

export function isOwnPlugin(plugin: ProtocolPlugin): plugin is OwnPlugin {
  return 'randomRuns' in plugin;
}

/**
 * A user's file inside its sandbox. Calls take and return text, and their results depend only on their arguments. A call
 * throws a `CodeError` if the user's code throws or exceeds a limit.
 */
export type Guest = (operation: GuestOperation, input: string, state: string) => string;
export type GuestOperation = 'describe' | 'tests' | 'step' | 'fast-step' | 'check' | 'execute';
