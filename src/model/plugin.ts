/**
 * A plugin is everything that a folder under `protocols/` exports: a protocol with its views, properties, rules,
 * scenarios and strings. The rest of the lab works with any plugin.
 */
import { cachedPerName } from '#base/maps.ts';
import type { Founders } from '#model/start.ts';
import type { Actions } from './actions.ts';
import type { DiskModel } from './cause.ts';
import { bindToCluster, hasUsualNames, type DescribedCluster } from './described-cluster.ts';
import type { Guides } from './story/guide.ts';
import type { StageView } from './stage-view.ts';
import type { Language, Localized } from './language.ts';
import type { Presets } from './presets.ts';
import type { LivePicture } from './load/live-picture.ts';
import type { LoadForm } from './load/load-form.ts';
import type { Measurable } from './load/load.ts';
import type { Assumption, Observer, Property, Rule } from './property.ts';
import type { Env, NodeId, OpId, Outcome, Plain, Protocol, RuleId } from './protocol.ts';
import type { GlossaryEntry, ProtocolStrings } from './protocol-strings.ts';
import type { Questioner } from './question.ts';
import type { RandomTests } from './random-test.ts';
import type { ScenarioPreset } from './scenario-preset.ts';
import type { SearchConfig } from './search-config.ts';
import type { Sentence } from './sentence.ts';
import type { CommandLanguage, ExportedOperation, Guarantee, Spec } from './spec.ts';
import type { RoundTable } from './story/story.ts';
import type { Family, SubjectDescription } from './subject.ts';
import type { Scenario, Trace } from './trace.ts';
import type { View } from './view.ts';
import type { Moment, NodeRecord, Packet, World } from './world.ts';
import type { StartModel } from './start.ts';
import type { SettingConditions, UnworkableSetting, ValueInForce } from './unworkable-settings.ts';
import type { WriteRule } from './write-rule.ts';

export interface ProtocolPlugin<S = unknown, M = unknown, D = unknown, G = unknown> {
  readonly protocol: Protocol<S, M, D>;
  /** How the protocol is displayed, in each language. */
  readonly views: Localized<View<S, M, D, G>>;
  /** Loads the values and words on the stage. Without it, the stage shows the badges and labels of `views`. */
  readonly stageView?: () => Promise<Localized<StageView<S, M, D, G>>>;
  readonly strings: Localized<ProtocolStrings>;
  /**
   * Each note's source in the literature, and the rule that controls it, if any. A `notable` note makes its moment a
   * key event.
   */
  readonly notes: {
    readonly [note: string]: {
      readonly source: string;
      readonly rule: RuleId | null;
      readonly notable?: true;
      /** The explanation omits this note, because `View.event` already covers it. */
      readonly minor?: true;
      /** Coverage omits this note, because it says nothing about the protocol's own code. */
      readonly uncounted?: true;
    };
  };
  readonly observer: Observer<S, M, D, G>;
  readonly properties: readonly Property<S, M, D, G>[];
  /** The acknowledged writes that the observer knows to be lost, each with the reason. */
  lostWrites?(
    observed: G,
    isAcknowledgedWrite: (op: OpId) => boolean,
  ): readonly { readonly op: OpId; readonly why: Sentence }[];
  /** Present if all writes depend on one leader. The lab can then tell when they were possible. */
  readonly writeRule?: WriteRule;
  /** Why a server did nothing with the operator's command in this event, or null. `run` reports such plan lines. */
  whyIgnored?(moment: Moment<S, M, D>): Sentence | null;
  /** True if nothing is decided by agreement, so that `run` lists the clients' operations and their results instead. */
  readonly listsOperations?: true;
  /** Faults after which none of the properties is guaranteed. */
  readonly assumptions?: readonly Assumption<S, M, D>[];
  /** True for a server whose disk may be erased or replaced by a backup without ending any guarantee. By default none may. */
  readonly toleratesDiskLoss?: (server: NodeId) => boolean;
  /** Tells which failures can depend on a disk that was erased or replaced. */
  readonly diskModel?: DiskModel<M, D, G>;
  /** For an audit that cannot read a chosen copy: the data of the running servers, grouped by those that must agree. */
  readonly copies?: (world: World) => readonly (readonly (readonly [server: NodeId, data: Plain])[])[];
  /** The keys that a write may change twice if this packet arrives twice. By default duplicates excuse nothing. */
  readonly keysAtRiskOfRepeat?: (packet: Packet, world: World) => readonly string[];
  /** Finds settings with which the cluster cannot serve. The scenario has all its settings, which may be invalid. */
  readonly unworkableSettings?: (scenario: Scenario) => readonly UnworkableSetting[];
  /** Why the plan of a new run is too large, or null. The scenario has all its settings. Saved runs are not checked. */
  readonly planProblem?: (scenario: Scenario) => Sentence | null;
  /** For the settings that have an effect only together with others. A subject with `presets` says that there. */
  readonly settingConditions?: SettingConditions;
  /** For the settings that others limit. Unlike `unworkableSettings`, this never excuses a failure in a random test. */
  readonly valuesInForce?: (env: Env) => readonly ValueInForce[];
  /** Whether a client that has failed may block the others for good, as the holder of a lock without a lease does. */
  readonly waitsForFailedClients?: (scenario: Scenario) => boolean;
  readonly rules: readonly Rule[];
  readonly spec: Spec | null;
  readonly commands: CommandLanguage;
  /** The requests on each node's card. Unless the protocol sets `addsClients`, they use the clients where they are. */
  readonly actions?: Actions<S, M, D>;
  readonly scenarios: readonly ScenarioPreset[];
  /** Present if a setting chooses between several products. Forms then show only the settings that apply. */
  readonly presets?: Presets;
  /**
   * Loads the written guides. A scenario without one gets a guide generated from its run. If `scenario` is given, the
   * guides of other scenarios may be left out.
   */
  readonly guides?: (scenario?: string) => Promise<Localized<Guides>>;
  /** Loads the table that names the rounds of a run. Without it, they are narrated from the notes or the messages. */
  readonly roundTable?: () => Promise<Localized<RoundTable>>;
  /** Loads what the lab needs to answer "Can this still happen?". */
  readonly questions?: () => Promise<Questioner>;
  /** Present if the settings can list the first members. The other servers are then spare. */
  readonly founders?: Founders;
  /** The servers among which the keys are divided, if that depends on the size of the cluster. */
  readonly keyOwners?: (env: Env) => readonly NodeId[];
  /** Loads what completes, checks and edits the initial disks. */
  readonly startModel?: () => Promise<StartModel>;
  /** Loads explanations of the terms in the plugin's headings and labels. */
  readonly glossary?: () => Promise<Localized<readonly GlossaryEntry[]>>;
  /** Returns the event that a step moves to, for plugins that skip some events. */
  stepFrom?(moments: readonly Moment[], cursor: number, direction: 1 | -1): number;
  /** The kinds of timers that random tests may fire. Its order decides the run of each seed. */
  readonly timers: readonly string[];
  /** The consistency that clients are guaranteed in this scenario with all rules on, or null if there is no `spec`. */
  guarantee(scenario: Scenario): Guarantee | null;
  /** Loads the generator of random tests, which the page does not need until then. */
  readonly randomTests: () => Promise<RandomTests>;
  readonly search: SearchConfig<S, M, D, G>;
  /** Present if the protocol's clients generate load, so that its runs can be measured. */
  readonly measurable?: Measurable<S>;
  /** The form of the load test page. Without it, the page lists all settings and offers faults only as a plan. */
  readonly loadForm?: Localized<LoadForm>;
  /** Draws a measured run as a picture of the whole system, in which the user can inject faults. */
  readonly livePicture?: LivePicture;
  /** Formats an epoch for machine-readable output if it is not a plain number, such as the ballot '3.2'. */
  readonly epochKey?: (epoch: number) => string;
  /** A node's state for the command line and exports, with the field names of the paper. */
  report(record: NodeRecord<S, D>, id: NodeId): { readonly [field: string]: Plain };
  /** Replaces the report in the command line's summary, if the report is mostly nested values that would be abbreviated. */
  briefReport?(record: NodeRecord<S, D>): { readonly [field: string]: Plain };
  /** Figures about the whole run, such as lost writes and downtime, for the command line and the library. */
  measurements?(observed: G, world: World<S, M, D>, language: Language): Measurements;
  /**
   * Converts an operation's call (`outcome` null) or return for an exported history, or returns null to omit it. The
   * default comes from `Spec`.
   */
  readonly exported?: (command: Plain, outcome: Outcome | null, result: Plain) => ExportedOperation | null;
  /**
   * For plugins whose properties, specification and commands depend on the settings. Use `pluginFor` instead of calling
   * this.
   */
  readonly variant?: (scenario: Scenario) => ProtocolPlugin;
}

export interface Measurements {
  /** The JSON field `measurements`. */
  readonly values: { readonly [name: string]: Plain };
  /** The same as sentences for the summary of a run. A label has at most 11 characters. */
  readonly lines: readonly { readonly label: string; readonly text: string }[];
}

/** Returns the variant of the plugin that applies to this scenario. */
export function pluginFor(general: ProtocolPlugin, scenario: Scenario): ProtocolPlugin {
  const unbound = originals.get(general) ?? general;
  const plugin = unbound.variant?.(scenario) ?? unbound;
  const { servers, sites } = scenario;
  return isOwnCluster(plugin, scenario) ? withCluster(plugin, JSON.stringify({ servers, sites })) : plugin;
}

/** Whether the user has named the servers, or put them in sites. */
export function isOwnCluster({ protocol }: ProtocolPlugin, { servers, sites }: Scenario): boolean {
  return (
    (sites !== undefined || !hasUsualNames(servers)) && protocol.nodes === undefined && protocol.attached === undefined
  );
}

const originals = new WeakMap<ProtocolPlugin, ProtocolPlugin>();

const TEXT_PARTS: readonly string[] = ['views', 'stageView', 'strings', 'roundTable', 'questions', 'startModel'];

/** The plugin with texts that know a cluster, given as JSON. It is always the same object, because caches are keyed by it. */
const withCluster = cachedPerName((plugin: ProtocolPlugin, cluster: string): ProtocolPlugin => {
  const texts = Object.entries(plugin).filter(([key]) => TEXT_PARTS.includes(key));
  const variant = { ...plugin, ...bindToCluster(Object.fromEntries(texts), JSON.parse(cluster) as DescribedCluster) };
  originals.set(variant, plugin);
  return variant;
});

/** Whether two runs have the same plugin, whatever their clusters are. */
export function isSamePlugin(a: ProtocolPlugin, b: ProtocolPlugin): boolean {
  return (originals.get(a) ?? a) === (originals.get(b) ?? b);
}

/** The notes whose coverage is reported after a search. */
export function countedNotes({ notes }: ProtocolPlugin): readonly string[] {
  return Object.keys(notes).filter((note) => notes[note]!.uncounted !== true);
}

/** Returns the plugin as the model checker sees it. */
export function pluginForSearch(plugin: ProtocolPlugin): ProtocolPlugin {
  const { extension, ...search } = plugin.search;
  if (extension === undefined) return plugin;
  return {
    ...plugin,
    search,
    observer: extension.observer,
    properties: [...new Map([...plugin.properties, ...extension.properties].map((one) => [one.name, one])).values()],
  };
}

/** Exports a run as lines of text, in a format that other tools use for this particular protocol. */
export type OwnFormat = (scenario: Scenario, beginning: World, moments: Iterable<Moment>) => Iterable<string>;

/** A plugin that is loaded on demand, because the page starts with only one of many. */
export interface PluginSource {
  readonly name: string;
  /** The heading under which the site lists it. */
  readonly family?: Family;
  /** Loads what the site says about it, without loading the plugin. Only listed plugins have this. */
  readonly describe?: () => Promise<SubjectDescription>;
  /** The plugin has `measurable`. The load test page reads this, so that it need not load every plugin. */
  readonly measurable?: true;
  /** Its saved runs still open, but it is not offered in lists. */
  readonly unlisted?: true;
  /** Rejects if the code cannot be fetched. It can be retried. Only the source of users' protocols reads `name`. */
  readonly load: (name?: string) => Promise<ProtocolPlugin>;
  /** Plays a shared run where it cannot block the caller. Rejects with a CodeError if the code gets stuck in it. */
  readonly tryRun?: (trace: Trace) => Promise<void>;
  /** Export formats in addition to the standard ones. */
  readonly formats?: { readonly [name: string]: () => Promise<OwnFormat> };
}

/** Erases a protocol's type parameters. No other code does this. */
export function definePlugin<S, M, D, G>(parts: ProtocolPlugin<S, M, D, G>): ProtocolPlugin {
  return parts as unknown as ProtocolPlugin;
}
