/** The headline of a measurement and the labels of its chart, while it runs and afterwards. */
import { headlineOfReport, headlineSoFar, outagesSoFar, totalOf } from '#app/narration/verdicts/load-headline.ts';
import { measureStrings } from '#checks/measure/strings/strings.ts';
import type { Language } from '#model/language.ts';
import type { LoadHeadline } from '#model/load-headline.ts';
import type { Outage } from '#model/outage.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Measurement } from './measurements.ts';

type Run = Pick<Measurement, 'spec' | 'items' | 'result'>;

export function headlineOf(plugin: ProtocolPlugin, { spec, items, result }: Run, language: Language): LoadHeadline {
  return result === null
    ? headlineSoFar(plugin, spec, items, language)
    : headlineOfReport(plugin, spec.scenario, result, language);
}

/** The longest comes first. */
export function outagesOf(
  plugin: ProtocolPlugin,
  { spec, items, result }: Run,
  language: Language,
): readonly (Outage & { readonly label: string })[] {
  const writer = plugin.measurable!.writer[language];
  const outages = result?.outages ?? outagesSoFar(plugin, spec.scenario, items);
  return outages.map((outage) => ({ ...outage, label: writer.outageLabel(outage) }));
}

/** '568 timed out', or null if there were no errors. */
export function errorsLabel({ items }: Run, language: Language): string | null {
  const kinds = (['refused', 'failed', 'unknown'] as const).filter((kind) => totalOf(items, kind) > 0);
  const count = kinds.reduce((sum, kind) => sum + totalOf(items, kind), 0);
  return count === 0 ? null : measureStrings[language].errorCount(count, kinds.length === 1 ? kinds[0]! : 'failed');
}
