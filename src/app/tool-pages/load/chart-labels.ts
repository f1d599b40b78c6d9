/** The labels of a measurement's chart, while it runs and afterwards. */
import { outagesSoFar } from '#app/narration/verdicts/load-headline.ts';
import { measureStrings } from '#checks/measure/strings/strings.ts';
import type { Language } from '#model/language.ts';
import type { Counts } from '#model/load/load.ts';
import type { Outage } from '#model/load/outage.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Measurement } from './measurements.ts';

type Run = Pick<Measurement, 'spec' | 'items' | 'result'>;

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
  const totalOf = (count: keyof Counts): number => items.reduce((sum, bucket) => sum + bucket[count], 0);
  const kinds = (['refused', 'failed', 'unknown'] as const).filter((kind) => totalOf(kind) > 0);
  const count = kinds.reduce((sum, kind) => sum + totalOf(kind), 0);
  return count === 0 ? null : measureStrings[language].errorCount(count, kinds.length === 1 ? kinds[0]! : 'failed');
}
