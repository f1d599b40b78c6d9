/** A load test as the user typed it, and its conversion to the scenarios that are measured. */
import { canonical } from '#base/fingerprint.ts';
import { assemble, chosenSettings } from '#app/share/scenario.ts';
import { assembleNew } from '#app/share/start-problem.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { defaultWarmUp, measureProblem } from '#checks/measure/limits.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import { BUCKET_MS, type Experiment } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { formSettings } from '#model/presets.ts';
import type { Millis, Plain } from '#model/protocol.ts';
import { sentence, sentenceIn, type Sentence } from '#model/sentence.ts';
import { print, readPlanned } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { withOtherNodes } from './fault-plan.ts';
import { loadTestStrings } from './strings/en.ts';

/** The most runs that are shown side by side. */
export const MAX_RUNS = 8;

/** The parts of a scenario that a variant can change. They have not been validated. */
export interface Setup {
  readonly settings: Scenario['config'];
  readonly off: readonly string[];
  readonly plan: string;
  readonly seed: string;
}

/** A run that is compared with the main one. It follows the main run in everything that it does not change. */
export interface Variant {
  /** The id of one of the experiment's variants, `design-ID` for a ready-made design, or the letter of a pinned run. */
  readonly name: string;
  readonly changes: Partial<Setup>;
  /** For a pinned design, the plan's lines that changed the design when it was pinned. It follows only the others. */
  readonly designLines?: readonly string[];
}

export interface LoadTest {
  readonly plugin: ProtocolPlugin;
  /** The ready-made experiment that it started from. */
  readonly experiment: string | null;
  /** Its settings came from the pasted configuration file. */
  readonly isFromFile?: true;
  /** Supplies the nodes, the network and the disks. */
  readonly base: Scenario;
  readonly setup: Setup;
  /** In seconds, as typed. An empty warm-up is the default for the duration. */
  readonly duration: string;
  readonly warmUp: string;
  readonly variants: readonly Variant[];
}

/** Everything that determines the numbers of one measured run. */
export interface RunSpec {
  readonly scenario: Scenario;
  readonly duration: Millis;
  readonly warmUp: Millis;
}

export interface TestProblem {
  /** A setting's key, 'plan', 'seed', 'duration' or 'warmUp'. It is null if no single field is at fault. */
  readonly field: string | null;
  readonly text: Sentence;
}

export function formatPlanLine([at, choice]: Planned): string {
  return `${at / 1000}s ${print(choice)}`;
}

function setupOf({ protocol }: ProtocolPlugin, { config, off, plan, seed }: Scenario): Setup {
  return {
    settings: completeSettings(protocol, config),
    off,
    plan: plan.map(formatPlanLine).join('\n'),
    seed: String(seed),
  };
}

export function testOfRun(plugin: ProtocolPlugin, { scenario, duration, warmUp }: RunSpec): LoadTest {
  return {
    plugin,
    experiment: null,
    base: scenario,
    setup: setupOf(plugin, scenario),
    duration: String(duration / 1000),
    warmUp: warmUp === defaultWarmUp(plugin, scenario, duration) ? '' : String(warmUp / 1000),
    variants: [],
  };
}

export function testOfExperiment(plugin: ProtocolPlugin, experiment: Experiment): LoadTest {
  const { id, scenario, until, warmUp = defaultWarmUp(plugin, scenario, until), variants = [] } = experiment;
  const test = testOfRun(plugin, { scenario, duration: until, warmUp });
  return {
    ...test,
    experiment: id,
    variants: variants
      .map((variant) => ({ name: variant.id, changes: changesBetween(test.setup, setupOf(plugin, variant.scenario)) }))
      .filter(({ changes }) => Object.keys(changes).length > 0),
  };
}

/** True if the test is a ready-made experiment, apart from pinned runs and variants that were removed. */
export function isUnchangedExperiment({ plugin, experiment, setup, duration }: LoadTest): boolean {
  const original = plugin.measurable!.experiments.find(({ id }) => id === experiment);
  if (original?.until !== parseSeconds(duration)) return false;
  return Object.keys(changesBetween(setupOf(plugin, original.scenario), setup)).length === 0;
}

/** The parts and settings of `to` that differ from `from`. */
export function changesBetween(from: Setup, to: Setup): Partial<Setup> {
  const settings = Object.entries(to.settings).filter(([key, value]) => String(value) !== String(from.settings[key]));
  return {
    ...(settings.length > 0 && { settings: Object.fromEntries(settings) }),
    ...(to.off.join() !== from.off.join() && { off: to.off }),
    ...(to.plan !== from.plan && { plan: to.plan }),
    ...(to.seed !== from.seed && { seed: to.seed }),
  };
}

export function withChanges(setup: Setup, changes: Partial<Setup>): Setup {
  return { ...setup, ...changes, settings: { ...setup.settings, ...changes.settings } };
}

/** Like `withChanges`, but also adapts the plan's partitions if the store's nodes change. */
export function changedSetup({ plugin, base, setup }: LoadTest, changes: Partial<Setup>): Setup {
  const changed = withChanges(setup, changes);
  if (plugin.livePicture === undefined || !changed.plan.includes('partition')) return changed;
  const nodesWith = ({ settings, plan }: Setup) => {
    const { servers, clients } = assemble(plugin, { ...base, settings, plan: plan.split('\n') }).scenario;
    return [...servers, ...clients];
  };
  return { ...changed, plan: withOtherNodes(changed.plan, nodesWith(setup), nodesWith(changed)) };
}

export const isPinned = ({ name }: Pick<Variant, 'name'>): boolean => /^[A-Z]$/.test(name);

/** A pinned run or a compared design sets everything, whereas an experiment's variant sets only what it is about. */
export const isCopy = (variant: Pick<Variant, 'name'>): boolean =>
  isPinned(variant) || variant.name.startsWith('design-');

/** The values that the form shows, for the settings that have an effect. A value that is not valid is shown as typed. */
export function formValues({ plugin, setup: { settings: typed } }: LoadTest): ReadonlyMap<string, Plain> {
  const valid = chosenSettings([], plugin.protocol.settings, typed);
  const isPreset = (key: string) => key === plugin.presets?.setting.key;
  return new Map([
    ...formSettings(plugin, valid).map(({ setting, value }) => [setting.key, value] as const),
    ...Object.entries(typed).filter(([key]) => isPreset(key) || !(key in valid)),
  ]);
}

/** Leaves out the settings that describe the users. Returns null if the plugin's form does not tell them apart. */
export function designSettings({ loadForm }: ProtocolPlugin, settings: Setup['settings']): Setup['settings'] | null {
  const load = loadForm?.en.groups.find(({ isLoad }) => isLoad);
  const isOwn = ([key]: readonly [string, Plain]) => !load!.common.includes(key) && !load!.rare.includes(key);
  return load === undefined ? null : Object.fromEntries(Object.entries(settings).filter(isOwn));
}

/** Adds a copy of the main run that later changes do not affect. A pinned design still follows the users and faults. */
export function withPinnedRun(test: LoadTest): LoadTest {
  const name = 'ABCDEFGH'.split('').find((letter) => test.variants.every((variant) => variant.name !== letter))!;
  const settings = designSettings(test.plugin, test.setup.settings);
  const { off, plan } = test.setup;
  const designLines = plan.split('\n').filter((line) => changesDesign(test.plugin, line));
  const pinned = settings === null ? { name, changes: test.setup } : { name, changes: { settings, off }, designLines };
  return { ...test, variants: [...test.variants, pinned] };
}

function changesDesign({ livePicture }: ProtocolPlugin, line: string): boolean {
  const choice = readPlanned(line)?.[1];
  return choice?.type === 'request' && livePicture?.changesDesign(choice.command) === true;
}

/** What a variant measures. A pinned design leaves out the faults of nodes that it does not have. */
export function setupOfVariant(test: LoadTest, { changes, designLines }: Variant): Setup {
  const { plugin, base } = test;
  const lines = test.setup.plan.split('\n');
  if (designLines === undefined) return changedSetup(test, changes);
  const followed = lines.filter((line) => designLines.includes(line) || !changesDesign(plugin, line));
  const plan = [...followed, ...designLines.filter((line) => !lines.includes(line))].join('\n');
  const setup = changedSetup(test, { ...changes, plan });
  const fits = (line: string): boolean =>
    assemble(plugin, { ...base, settings: setup.settings, plan: [...designLines, line] }).loadErrors.length === 0;
  return {
    ...setup,
    plan: setup.plan
      .split('\n')
      .filter((line) => designLines.includes(line) || fits(line))
      .join('\n'),
  };
}

export function keyOf(spec: RunSpec): string {
  return canonical(spec);
}

function problemOf(field: string | null, say: (strings: typeof loadTestStrings.en, language: Language) => string) {
  return { field, text: sentence((language) => say(loadTestStrings[language], language)) };
}

/** Parses seconds, and rounds them to a multiple of `step`. Returns NaN for anything else. */
export function parseSeconds(text: string, step: Millis = BUCKET_MS): Millis {
  const seconds = Number(/^\s*(\d+(?:\.\d+)?|\.\d+)\s*s?\s*$/.exec(text)?.[1] ?? NaN);
  return Math.round((seconds * 1000) / step) * step;
}

/** Returns the main run followed by the variants, or the first reason why they cannot be measured. */
export function specsOf(test: LoadTest): readonly RunSpec[] | TestProblem {
  const duration = parseSeconds(test.duration);
  const warmUp = test.warmUp.trim() === '' ? null : parseSeconds(test.warmUp);
  if (!(duration > 0)) return problemOf('duration', (strings) => strings.notADuration(test.duration));
  if (!((warmUp ?? 0) < duration)) return problemOf('warmUp', (strings) => strings.notAWarmUp(test.warmUp));
  const specs: RunSpec[] = [];
  for (const variant of [null, ...test.variants]) {
    const scenario = scenarioOf(
      test,
      variant === null ? changedSetup(test, {}) : setupOfVariant(test, variant),
      duration,
    );
    if (!('field' in scenario))
      specs.push({
        scenario,
        duration,
        warmUp: warmUp ?? specs[0]?.warmUp ?? defaultWarmUp(test.plugin, scenario, duration),
      });
    else if (variant === null) return scenario;
    else
      return problemOf(null, (strings, language) =>
        strings.inVariant(titleOf(test.plugin, variant.name, language), sentenceIn(scenario.text, language)),
      );
  }
  return specs;
}

export function titleOf({ measurable }: ProtocolPlugin, id: string, language: Language): string {
  const titles = measurable?.titles[language];
  return (titles?.[id] ?? titles?.[id.replace(/^design-/, 'design/')])?.title ?? id;
}

function scenarioOf({ plugin, base }: LoadTest, setup: Setup, duration: Millis): Scenario | TestProblem {
  if (!/^-?\d+$/.test(setup.seed)) return problemOf('seed', (strings) => strings.notASeed(setup.seed));
  const parts = { ...base, ...setup, seed: Number(setup.seed), plan: setup.plan.split('\n') };
  const { scenario, loadErrors } = assembleNew(plugin, parts);
  const [error] = loadErrors;
  if (error !== undefined) return problemOf(fieldOf(error), (_, language) => explain(error, language, plugin));
  const text = measureProblem(plugin, scenario, duration);
  return text === null ? scenario : { field: null, text };
}

function fieldOf(error: LoadError): string | null {
  if (error.kind === 'bad-setting') return error.setting.key;
  return error.kind === 'bad-plan' ? 'plan' : error.kind === 'bad-number' ? error.field : null;
}
