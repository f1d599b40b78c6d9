/** What the load test page says about a measurement, and the files that it exports. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { joinSentences } from '#base/prose.ts';
import { bucketsCsv, reportJson, sweepCsv } from '#checks/measure/export.ts';
import { measureStrings } from '#checks/measure/strings/strings.ts';
import { theoryCurve } from '#checks/measure/theory.ts';
import type { Language } from '#model/language.ts';
import type { Report, SweepPoint } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { addressOfLoadTest } from './load-address.ts';
import { encodeLoadTest } from './load-link.ts';
import { keyOf, type RunSpec } from './load-test.ts';
import type { Measurement } from './measurements.ts';

export { describeTraffic } from '#checks/measure/traffic-text.ts';

export function describeLoad({ load }: Report, language: Language): string {
  return measureStrings[language].load(load);
}

export const partNames = (language: Language) => measureStrings[language].parts;

/** The reasons why a report's figures may mislead, as sentences. */
export function warningsOf({ stopped, backlog, overflowed }: Report, language: Language): readonly string[] {
  const strings = measureStrings[language];
  return [
    ...(stopped === null || stopped === 'cancelled' ? [] : [strings.stopped[stopped]]),
    ...(backlog.growing ? [strings.growing(backlog.queued)] : []),
    ...(overflowed > 0 ? [strings.overflowed(overflowed)] : []),
  ];
}

/** `write` is null while there is nothing to export. */
export function exportsOf(
  plugin: ProtocolPlugin,
  { spec, items, result }: Measurement,
  points: readonly SweepPoint[],
  variant: string | null,
) {
  const { scenario } = spec;
  const link = async () => addressOfLoadTest(scenario.protocol, await encodeLoadTest(plugin, spec));
  const name = `${scenario.protocol}-load${variant === null ? '' : `-${variant}`}`;
  return [
    {
      id: 'csv',
      file: `${name}.csv`,
      write: items.length === 0 ? null : () => bucketsCsv(items, items[0]!.frame !== undefined),
    },
    {
      id: 'json',
      file: `${name}.json`,
      write: result === null ? null : async () => reportJson(scenario, result, items, await link()),
    },
    { id: 'sweep', file: `${name}-curve.csv`, write: points.length === 0 ? null : () => sweepCsv(points) },
  ] as const;
}

/** Each point of a sweep is a run of this length. */
const POINT = { duration: 12_000, warmUp: 2_000 };
/** A system with a higher capacity, in requests per second, takes long to sweep, so the user has to ask for it. */
const MAX_AUTOMATIC_CAPACITY = 500;

/** The sweep of a scenario's system and its queueing theory. Scenarios that differ only in load or faults share one sweep. */
export function curveOf({ measurable }: ProtocolPlugin, scenario: Scenario, language: Language) {
  const strings = measureStrings[language];
  const system = { ...scenario, plan: scenario.plan.filter(([at]) => at === 0) };
  const spec: RunSpec = { ...POINT, scenario: measurable!.atRate(system, 1) };
  const model = measurable!.queueModel(spec.scenario);
  const sweep = { spec, key: keyOf(spec) };
  if (model === null) return { ...sweep, isAutomatic: false, theory: null };
  const curve = theoryCurve(model);
  const fit = strings.theory[model.caveats.length === 0 ? 'exact' : 'inexact'](curve.name);
  const theory = { ...curve, fit, caveats: joinSentences(model.caveats.map((caveat) => strings.caveats[caveat])) };
  return { ...sweep, isAutomatic: curve.capacity <= MAX_AUTOMATIC_CAPACITY, theory };
}

const LOST_WRITES = 'AcknowledgedWritesSurvive';

/** The wrong answers so far, for each kind that the plugin always shows or that has occurred. */
export function wrongCountsOf(plugin: ProtocolPlugin, { items, result }: Measurement, language: Language) {
  const titles = plugin.livePicture?.views[language].wrongAnswers ?? {};
  const counts = items.at(-1)?.frame?.wrongAnswers ?? {};
  return Object.keys({ ...titles, ...counts })
    .map((property) => ({
      property,
      title: titles[property] ?? propertyTitle(plugin, language, property),
      count: counts[property] ?? 0,
      /** How many of the lost writes are still missing at the end, once that is known. */
      missing: property === LOST_WRITES && property in counts ? (result?.wrongAnswers?.missingWrites ?? null) : null,
    }))
    .filter(({ count }, index) => index < 2 || count > 0);
}
