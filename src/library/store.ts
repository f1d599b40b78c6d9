/** The result of a measured run of the whole store, for both the library and the command line. */
import { violationText } from '#app/plugins/property-strings.ts';
import { bucketFields, withErrorsAsUnknown, wrongAnswerFields } from '#checks/measure/export.ts';
import type { Bucket, Report } from '#model/load/load.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import { LANGUAGE } from './input.ts';
import type { MeasureOptions, StoreResult } from './measure-types.ts';
import {
  isOpenEnded,
  measureResult,
  measureSetup,
  setupFor,
  withEarlyEnd,
  withIgnoredOptions,
  type MeasuredRun,
} from './measure.ts';

const LISTED_WRONG_ANSWERS = 100;

export function measureStore(plugin: ProtocolPlugin, options: MeasureOptions): StoreResult {
  const setup = setupFor(plugin, options);
  const buckets: Bucket[] = [];
  const report = measureSetup(plugin, setup, (bucket) => options.buckets === true && buckets.push(bucket));
  const measured = withIgnoredOptions(storeResult(plugin, { setup, report }), plugin, setup, options);
  const result = isOpenEnded(options)
    ? withEarlyEnd(measured, plugin, { setup, report }, 'the option duration')
    : measured;
  return options.buckets === true ? { ...result, buckets: buckets.map(bucketFields).map(withErrorsAsUnknown) } : result;
}

/** Drops the wrong answers that a result does not list. A sweep would otherwise keep millions of them. */
export function shortReport(report: Report): Report {
  const { wrongAnswers: all } = report;
  return all === undefined
    ? report
    : { ...report, wrongAnswers: { ...all, listed: all.listed.slice(0, LISTED_WRONG_ANSWERS) } };
}

export function storeResult(general: ProtocolPlugin, { setup: { scenario }, report }: MeasuredRun): StoreResult {
  const plugin = pluginFor(general, scenario);
  const measurable = plugin.measurable!;
  const { buckets: _, causes: _causes, ...measured } = measureResult(plugin, scenario, report);
  const { protocol, seed, begun, ok, refused, unknown, open, throughput, latency, ...details } =
    withErrorsAsUnknown(measured);
  const bottleneck = measurable.bottleneck?.(scenario, report);
  return {
    // The main figures come first, for people who read the JSON.
    ...{ protocol, seed, begun, ok, refused, unknown, open, throughput, latency },
    latencyParts: report.latencyParts ?? null,
    ...wrongAnswerFields(report),
    bottleneck:
      bottleneck === undefined
        ? null
        : { node: bottleneck.node, saturated: bottleneck.saturated, text: bottleneck.text[LANGUAGE] },
    risks: (measurable.warnings?.(scenario) ?? []).map(({ id, text, experiment }) => ({
      id,
      text: text[LANGUAGE],
      scenario: experiment,
    })),
    ...details,
    openGrowing: report.openGrowing === true,
    firstWrongAnswers: shortReport(report).wrongAnswers!.listed.map(({ at, seq, property, params }) => ({
      at,
      event: seq,
      property,
      text: violationText(plugin, LANGUAGE, property, params),
    })),
  };
}
