/**
 * A plugin: a protocol with its looks, properties, rules, scenarios and words: all that a folder under `protocols/` exports.
 * The rest of the lab knows no protocol by name.
 */
import type { Millis, NodeId, Outcome, Plain, Protocol, RuleId, Params } from './protocol.ts';
import type { Guides } from './guide.ts';
import type { Language } from './language.ts';
import type { SearchConfig } from './search-config.ts';
import type { Scenario } from './trace.ts';
import type { NodeRecord, Moment, World } from './world.ts';
import type { View, Why } from './view.ts';

/** What properties remember of the past: a fold over moments, itself immutable, so that any moment can be checked again. */
export interface Observer<S = unknown, M = unknown, D = unknown, G = unknown> {
  initial(scenario: Scenario): G;
  observe(observed: G, moment: Moment<S, M, D>, was: World<S, M, D>): G;
}

/**
 * A safety claim of the paper. Checked at every moment, after the observer has seen it; may compare with the world
 * before. By induction a property need only look at what changed. null: nothing to say; for `always`: the terms of the
 * violation (nodes, terms, indices); for `sometimes`: the terms of the sighting that the run is expected to have.
 */
export interface Property<S = unknown, M = unknown, D = unknown, G = unknown> {
  readonly name: string;
  readonly kind: 'always' | 'sometimes';
  /** 'Raft §5.2, Election Safety' */
  readonly source: string;
  /**
   * The moments in which its result may change; in others it is not checked. facts: a node claims one; disks: that, or
   * the acting node has another disk than before; states: that, or another state in memory.
   */
  readonly of?: 'moments' | 'facts' | 'disks' | 'states';
  /**
   * It limits how long something takes, or forbids something while there are no faults. A search, in which time stands
   * still, cannot check it.
   */
  readonly timed?: true;
  /** It checks what clients are promised (see `ProtocolPlugin.guarantee`). */
  readonly promise?: 'convergent';
  /** It is about all transactions of a run together: `checks/transactions` checks it by that consistency model. */
  readonly isolation?: { readonly workload: 'list-append' | 'rw-register'; readonly model: string };
  /**
   * Whether there is anything in a moment for it to check: a property about reads has nothing to say while nobody reads. Absent:
   * whatever changes what it looks at (see `of`).
   */
  appliesTo?(moment: Moment<S, M, D>, was: World<S, M, D>, observed: G): boolean;
  /** False: by what is observed it has nothing to say; it is not asked until something else is observed. Absent: it may always have. */
  waits?(observed: G): boolean;
  /** It has not held, after a fault under which it is not promised: that is said, and is no violation. */
  excused?(observed: G): boolean;
  check(moment: Moment<S, M, D>, was: World<S, M, D>, observed: G): Params | null;
}

/** A safety rule that a scenario may switch off, to see what breaks. */
export interface Rule {
  readonly id: RuleId;
  readonly source: string;
  /** The names of the properties that guard it, most significant first. */
  readonly guards: readonly string[];
  /** The first format of links and files that knows it: runs that were saved in an older one go on without the rule. */
  readonly since?: number;
}

/** What clients were promised. Nodes replicate it, the checker checks by it. */
export interface Spec {
  readonly initial: Plain;
  /** The state that a scenario's disks hold together. Absent: they do not show it. */
  given?(disks: Scenario['disks']): Plain;
  apply(state: Plain, command: Plain): readonly [next: Plain, result: Plain];
  /** The independent objects that a command is about (its keys): commands that share none do not see each other. Absent: all see all. */
  touches?(command: Plain): readonly string[];
  /** True if it never changes anything. Absent: it is not known. */
  reads?(command: Plain): boolean;
  /** The command in an exported history, whose answer is its result. Absent: its `op`, `key` and `value` say it. */
  exported?(command: Plain): { readonly f: string; readonly key: string; readonly value: Plain };
  /** The lab cannot see where servers keep the state, and so does not look for lost writes. */
  readonly isHidden?: true;
  /** What is known of such stores helps to check long histories: commands on single keys have `op`, `key`, `value`, `old` and `new`. */
  readonly store?: 'key-value';
}

/** A call or a return in Jepsen's words. `hasFailed`: it was answered, and Jepsen counts that answer as a failure. */
export interface ExportedOperation {
  readonly f: string;
  readonly key?: Plain;
  readonly value: Plain;
  readonly hasFailed?: boolean;
}

/** The words that clients understand: `put x 1`. */
export interface CommandLanguage {
  /** Throws a TextError that says what is wrong and what would be right. */
  parse(text: string): Plain;
  print(command: Plain): string;
  /** What the request dialog offers, each a complete command. */
  readonly examples: readonly string[];
  /** What it begins with, where the examples make no sense in turn. */
  readonly usual?: string;
}

/** A run worth showing, replayed in tests to the end that its words claim. */
export interface ScenarioPreset {
  readonly id: string;
  readonly scenario: Scenario;
  /** Where the scenario ends, virtual ms. */
  readonly until: number;
  /** The property that it breaks, if it was made to break one. */
  readonly violates: string | null;
  /** The names of scenarios that it took the place of, in which all its rules were on: they still open. */
  readonly also?: readonly string[];
}

/** The scenario of that name, or the one that took its place. */
export function presetNamed(
  { scenarios }: Pick<ProtocolPlugin, 'scenarios'>,
  name: string,
): ScenarioPreset | undefined {
  return scenarios.find(({ id, also }) => id === name || also?.includes(name));
}

/** The same run as under that name: under an earlier one all rules are on. */
export function presetUnderName(preset: ScenarioPreset, name: string): ScenarioPreset {
  return preset.id === name ? preset : { ...preset, scenario: { ...preset.scenario, off: [] }, violates: null };
}

/** A term of the field, explained for newcomers. */
export interface GlossaryEntry {
  /** As headings and labels write it, without regard to capitals; the first is its title. */
  readonly forms: readonly string[];
  /** Those of the forms that are not explained within sentences, where they are everyday words: 'next', 'state'. */
  readonly labelsOnly?: readonly string[];
  readonly text: string;
}

/**
 * What clients may count on, as the literature names it (Herlihy & Wing 1990; Lamport 1979). convergent: once nobody writes and
 * nothing fails, all copies become equal (Vogels, Eventually consistent, 2009); that is checked by a property of the plugin.
 */
export type Guarantee = 'linearizable' | 'sequential' | 'convergent';

/** A run under random faults, made by a seed: all of it, so that the seed and the rules that are off are enough to have it again. */
export interface RandomTest {
  readonly scenario: Scenario;
  /** Where it ends, virtual ms. */
  readonly until: Millis;
  /** One step of a server in so many is torn and its node goes down; 0: none. */
  readonly tears: number;
  /** Up to this virtual time no step is torn; without it, from the beginning. */
  readonly tearsFrom?: Millis;
  /** From this virtual time on no step is torn; without it, to the end. */
  readonly tearsUntil?: Millis;
}

/** A random test by its seed. The plugin survives each with all rules on: its properties and its promise to clients hold. */
export type RandomTests = (seed: number, off: readonly RuleId[]) => RandomTest;

/**
 * The text for terms at a node, in a run whose rules `off` are switched off (absent: none), because a rule's promise
 * does not hold without it. A method, so that a plugin's string table can have exact types for its own terms and rules.
 */
export interface Explanation<T = Params, R extends RuleId = RuleId> {
  say(params: T, node: NodeId, off?: readonly R[]): Why;
}

/** A language's words for one plugin. */
export interface ProtocolStrings {
  /** 'Raft' */
  readonly name: string;
  /** 'term' */
  readonly epoch: string;
  /** How an epoch is written beside that word: '3', or a ballot's '3:n2'. */
  epochText(epoch: number): string;
  /** How a decision's slot is written, if it is more than a number: a zxid's '2.5'. */
  slotText?(slot: number): string;
  readonly promise: string;
  /** What it survives and what it does not, a line each: for the page on which a visitor chooses. */
  readonly survives: readonly string[];
  readonly fails: readonly string[];
  readonly rules: { readonly [rule: RuleId]: { readonly title: string; readonly text: string } };
  readonly properties: {
    readonly [property: string]: { readonly title: string; readonly text: string; violation(params: Params): string };
  };
  readonly notes: { readonly [note: string]: Explanation['say'] };
  readonly scenarios: { readonly [scenarioId: string]: { readonly title: string; readonly watch: string } };
  readonly settings: { readonly [key: string]: { readonly title: string; readonly text: string } };
  /** What settings may be, and their units. Symbols are the same in every language, and have none. */
  readonly values: { readonly [value: string]: string };
  /** The names of timers: 'election timeout'. */
  readonly timers: { readonly [timer: string]: string };
}

/** A timer in words. Of a kind of which there are many, such as `votes:c1.3`, the string table knows the kind. */
export function timerText({ timers }: Pick<ProtocolStrings, 'timers'>, timer: string): string {
  const colon = timer.indexOf(':');
  const kind = colon < 0 ? undefined : timers[timer.slice(0, colon)];
  return timers[timer] ?? (kind === undefined ? timer : `${kind} ${timer.slice(colon + 1)}`);
}

export interface ProtocolPlugin<S = unknown, M = unknown, D = unknown, G = unknown> {
  readonly protocol: Protocol<S, M, D>;
  /** Looks and words, a language at a time. */
  readonly views: { readonly [language in Language]: View<S, M, D, G> };
  readonly strings: { readonly [language in Language]: ProtocolStrings };
  /** Where each note comes from, and the switch that turns its rule off, if there is one. `notable`: the way from key event to key event stops at it. */
  readonly notes: {
    readonly [note: string]: {
      readonly source: string;
      readonly rule: RuleId | null;
      readonly notable?: true;
      /** The card does not explain it: `View.event` says all. */
      readonly minor?: true;
    };
  };
  readonly observer: Observer<S, M, D, G>;
  readonly properties: readonly Property<S, M, D, G>[];
  readonly rules: readonly Rule[];
  readonly spec: Spec | null;
  readonly commands: CommandLanguage;
  readonly scenarios: readonly ScenarioPreset[];
  /** For scenarios with a written guide; fetched when one is opened. */
  readonly guides?: () => Promise<{ readonly [language in Language]: Guides }>;
  /** The words that its headings and labels take for granted; fetched once there is a label to explain. */
  readonly glossary?: () => Promise<{ readonly [language in Language]: readonly GlossaryEntry[] }>;
  /** Where a step leads, if it passes over some events. */
  stepFrom?(moments: readonly Moment[], cursor: number, direction: 1 | -1): number;
  /** Kinds of timers that random tests let fire. Seeds draw from the list: its order never changes. */
  readonly timers: readonly string[];
  /** What clients may count on in this scenario while its rules are on; null: there is no `spec` to check by. */
  guarantee(scenario: Scenario): Guarantee | null;
  /** Fetched by random tests: the page does not need it before. */
  readonly randomTests: () => Promise<RandomTests>;
  readonly search: SearchConfig<S, M, D, G>;
  /** How programs know an epoch that people read otherwise: a ballot's '3.2'. */
  readonly epochKey?: (epoch: number) => string;
  /** For the command line and exports: a node under the names of the paper. */
  report(record: NodeRecord<S, D>, id: NodeId): { readonly [field: string]: Plain };
  /** An operation in an exported history, at its call (`outcome` null) and its return; null: it is left out. Absent: see `Spec`. */
  readonly exported?: (command: Plain, outcome: Outcome | null, result: Plain) => ExportedOperation | null;
  /** Where settings decide which properties, specification and commands a run has. Ask `pluginFor`. */
  readonly variant?: (scenario: Scenario) => ProtocolPlugin;
}

/** The plugin as a run of this scenario has it. */
export function pluginFor(general: ProtocolPlugin, scenario: Scenario): ProtocolPlugin {
  return general.variant?.(scenario) ?? general;
}

/** A run in a format that other tools know for this protocol alone, as lines of text. */
export type OwnFormat = (scenario: Scenario, beginning: World, moments: Iterable<Moment>) => Iterable<string>;

/** A plugin by its protocol's name, fetched when it is asked for: the page begins with one and has many. */
export interface PluginSource {
  readonly name: string;
  /** In lists it stands under this heading, after those without one. */
  readonly group?: 'locks';
  /** Its saved runs open, but it cannot be chosen. */
  readonly unlisted?: true;
  /** Rejects if its code cannot be fetched; may be asked again. */
  readonly load: () => Promise<ProtocolPlugin>;
  /** Of the first one: the plugin that `load` gives, there at once, and until then without the explanations of its notes. */
  readonly early?: ProtocolPlugin;
  /** Beside the formats that every run has. */
  readonly formats?: { readonly [name: string]: () => Promise<OwnFormat> };
}

/** The one place where a protocol's types are forgotten. */
export function definePlugin<S, M, D, G>(parts: ProtocolPlugin<S, M, D, G>): ProtocolPlugin {
  return parts as unknown as ProtocolPlugin;
}
