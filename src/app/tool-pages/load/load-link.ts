/**
 * The query of the load test page. `experiment=ID` alone names a ready-made experiment. Otherwise `s` holds the scenario as
 * in any link, `for` and `warmUp` are in milliseconds, and `v` holds the variants. `run` names the variant on screen, and
 * `charts=all` draws all runs together.
 */
import * as v from 'valibot';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { plain } from '#app/share/checked.ts';
import { decodeLink, encodeLink, packJson, unpackJson } from '#app/share/codec.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { FIRST_STRICT_FORMAT, readOldPlan } from '#app/share/old-plans.ts';
import { assemble, checkedPlan } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { defaultWarmUp } from '#checks/measure/limits.ts';
import { CATEGORY } from '#model/choice.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { traceUntil, type Planned, type Scripted } from '#model/trace.ts';
import {
  changedSetup,
  MAX_RUNS,
  testOfExperiment,
  testOfRun,
  type LoadTest,
  type RunSpec,
  type Variant,
} from './load-test.ts';
import { loadTestStrings } from './strings/en.ts';

export const DEFAULT_DURATION_MS = 20_000;
/** How much of an unknown name an error message repeats. */
const MAX_NAME_LENGTH = 60;

export async function encodeLoadTest(
  plugin: ProtocolPlugin,
  { scenario, duration, warmUp }: RunSpec,
  { experiment = null, variants = [] }: Partial<Pick<LoadTest, 'experiment' | 'variants'>> = {},
): Promise<string> {
  const shared = { trace: traceUntil(scenario, [], 0), position: 0, checksum: null };
  const { fragment } = await encodeLink(plugin, shared);
  return [
    ...(experiment === null ? [] : [`experiment=${experiment}`]),
    `for=${duration}&warmUp=${warmUp}`,
    fragment.replace(/&t=0$/, ''),
    ...(variants.length === 0 ? [] : [`v=${await packJson(variants)}`]),
  ].join('&');
}

/** The user's faults and commands as lines of a plan, which cannot repeat actions on single messages and timers. */
export function repeatableActions(script: readonly Scripted[]): readonly Planned[] {
  return script
    .filter(([, , choice]) => CATEGORY[choice.type] !== 'step' && !('packet' in choice))
    .map(([, at, choice]) => [at, choice]);
}

export interface LoadView {
  /** The variant whose details are shown, or null for the main run. */
  readonly selected: string | null;
  /** If set, the charts show all runs together. */
  readonly overlay: boolean;
}

export function withView(query: string, { selected, overlay }: LoadView): string {
  return [
    ...query.split('&').filter((part) => part !== '' && !/^(?:run|charts)=/.test(part)),
    ...(selected === null ? [] : [`run=${selected}`]),
    ...(overlay ? ['charts=all'] : []),
  ].join('&');
}

export function decodeView(query: string): LoadView {
  const parameters = new URLSearchParams(query);
  return { selected: parameters.get('run'), overlay: parameters.get('charts') === 'all' };
}

/** Links up to this format kept `isolate` and `reconnect` in their variants. Formats 13 and 14 have the translated lines. */
const LAST_UNTRANSLATED_FORMAT = 12;

/** Rewrites the plan of an old link's variant, so that it runs as it did. */
function withOldPlan(test: LoadTest, variant: Variant): Variant {
  if (variant.changes.plan === undefined) return variant;
  const { plugin, base } = test;
  const { settings, plan: text } = changedSetup(test, variant.changes);
  const lines = text.split('\n');
  const { scenario } = assemble(plugin, { ...base, settings, plan: lines });
  const read = (format: number) => {
    const loadErrors: LoadError[] = [];
    return { loadErrors, plan: checkedPlan(loadErrors, plugin, scenario, lines, format, format < FIRST_STRICT_FORMAT) };
  };
  const plan = readOldPlan(variant.changes.plan, read(LAST_UNTRANSLATED_FORMAT), read(NEWEST_FORMAT));
  return { ...variant, changes: { ...variant.changes, plan } };
}

const Variants = v.pipe(
  v.array(
    v.strictObject({
      name: v.pipe(v.string(), v.regex(/^[\w-]{1,60}$/)),
      changes: v.strictObject({
        settings: v.exactOptional(v.record(v.string(), plain)),
        off: v.exactOptional(v.array(v.string())),
        plan: v.exactOptional(v.string()),
        seed: v.exactOptional(v.string()),
      }),
      designLines: v.exactOptional(v.array(v.string())),
    }),
  ),
  v.maxLength(MAX_RUNS - 1),
);

const explained = (error: LoadError, plugin: ProtocolPlugin | null = null): Sentence =>
  sentence((language) => explain(error, language, plugin));

/** Returns the test that a query describes, or why it cannot be read. An empty query gives the first experiment of `subject`. */
export async function decodeLoadTest(
  sources: readonly PluginSource[],
  query: string,
  subject: string | null = null,
): Promise<LoadTest | Sentence> {
  const test = await decodeRuns(sources, query, subject);
  const { selected } = decodeView(query);
  if (!('plugin' in test) || selected === null || test.variants.some(({ name }) => name === selected)) return test;
  return sentence((language) => loadTestStrings[language].unknownRun(selected.slice(0, MAX_NAME_LENGTH)));
}

async function decodeRuns(
  sources: readonly PluginSource[],
  query: string,
  subject: string | null,
): Promise<LoadTest | Sentence> {
  const parameters = new URLSearchParams(query);
  if (subject !== null && !parameters.has('subject')) parameters.set('subject', subject);
  if (!parameters.has('s')) return findExperiment(sources, parameters);
  const { plugin, shared, loadError } = await decodeLink(sources, `#${query}`);
  if (plugin === null || loadError !== null) return explained(loadError!, plugin);
  if (plugin.measurable === undefined)
    return sentence((language) => loadTestStrings[language].notMeasurable(plugin.strings[language].name));
  const packed = parameters.get('v');
  const variants = packed === null ? [] : await unpackJson(packed, Variants, (read): readonly Variant[] => read);
  if ('kind' in variants) return explained(variants);
  const duration = Number(parameters.get('for') ?? DEFAULT_DURATION_MS);
  const warmUp = Number(parameters.get('warmUp') ?? defaultWarmUp(plugin, shared.trace.scenario, duration));
  const experiment = plugin.measurable.experiments.find(({ id }) => id === parameters.get('experiment'))?.id ?? null;
  const test = testOfRun(plugin, { scenario: shared.trace.scenario, duration, warmUp });
  return {
    ...test,
    experiment,
    variants:
      Number.parseInt(parameters.get('s')!) < FIRST_STRICT_FORMAT
        ? variants.map((one) => withOldPlan(test, one))
        : variants,
  };
}

/** Looks in the plugin that `subject` names, or else in all measurable ones. */
async function findExperiment(sources: readonly PluginSource[], query: URLSearchParams): Promise<LoadTest | Sentence> {
  const [wanted, subject] = [query.get('experiment'), query.get('subject')];
  const measurable = sources.filter((source) => source.measurable === true);
  const known: string[] = [];
  for (const name of subject === null ? measurable.map((source) => source.name) : [subject]) {
    const plugin = await pluginNamed(measurable, name.slice(0, MAX_NAME_LENGTH));
    if ('kind' in plugin) return explained(plugin);
    const { experiments } = plugin.measurable!;
    const found = experiments.find(({ id }) => id === (wanted ?? id));
    if (found !== undefined) return testOfExperiment(plugin, found);
    known.push(...experiments.map(({ id }) => id));
  }
  const name = (wanted ?? '').slice(0, MAX_NAME_LENGTH);
  return sentence((language) => loadTestStrings[language].unknownExperiment(name, known));
}
