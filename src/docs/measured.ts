/** Generates the sections of a protocol's page about measured runs: designs, experiments, the checklist and results. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Measurable } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { code, table, type Section } from './markdown.ts';

export function measuredSections({ measurable, protocol }: ProtocolPlugin): readonly Section[] {
  if (measurable === undefined) return [];
  return [
    { title: 'Designs', text: designTable(measurable) },
    { title: 'Experiments', text: experimentTable(measurable) },
    { title: 'Checklist', text: checklistTable(measurable) },
    { title: 'Result fields', text: protocol.name === 'store' ? STORE_RESULTS : '' },
  ].filter(({ text }) => text !== '');
}

function describe({ titles }: Measurable, id: string): string {
  const { title, watch } = titles[FIXED_LANGUAGE][id]!;
  return `**${title}.** ${watch}`;
}

function designTable(measurable: Measurable): string {
  const [first] = measurable.designs ?? [];
  if (first === undefined) return '';
  return table(
    ['name', '', `settings that differ from ${code(first.id)}`],
    measurable.designs!.map(({ id, settings }) => [
      code(id),
      describe(measurable, `design/${id}`),
      Object.entries(settings)
        .filter(([key, value]) => value !== first.settings[key])
        .map(([key, value]) => code(`${key}=${String(value)}`))
        .join(', '),
    ]),
  );
}

function experimentTable(measurable: Measurable): string {
  const heads = ['name', '', 'variants', ...(measurable.warnings === undefined ? [] : ['warning'])];
  const rows = measurable.experiments.map(({ id, scenario, variants = [] }) => {
    const warning = measurable.warnings?.(scenario).find(({ experiment }) => experiment === id);
    return [
      code(id),
      describe(measurable, id),
      variants.map((variant) => code(variant.id)).join(', '),
      warning === undefined ? '' : `${warning.text.en} (${warning.settings.map((key) => code(key)).join(', ')})`,
    ].slice(0, heads.length);
  });
  return table(heads, rows);
}

function checklistTable(measurable: Measurable): string {
  if (measurable.checklist === undefined) return '';
  return table(
    ['name', 'kind', ''],
    measurable
      .checklist(measurable.experiments[0]!.scenario)
      .map(({ id, kind, title, criterion }) => [code(id), kind, `**${title.en}.** ${criterion.en}`]),
  );
}

const STORE_FIELDS = table(
  ['field', 'meaning'],
  [
    [
      '`headline`, `outages`',
      'What happened in one sentence, and what was down. See [the headline](../measuring.md#the-headline).',
    ],
    ['`begun`', 'The requests that users started. It is exactly `ok` + `refused` + `unknown` + `open`.'],
    ['`refused`', 'Rejected without taking effect.'],
    [
      '`unknown`',
      'May or may not have taken effect, because it timed out, its client crashed, or it ended with an error. `errorResponses` counts the last kind, and there is no field `failed`.',
    ],
    ['`open`', 'Had not ended when the run did.'],
    [
      '`throughput`, `latency`',
      'Successful requests per second, and their `mean`, `p50`, `p90`, `p95`, `p99` and `max` in ms. Both leave out the warm-up. `latency` is null if no request succeeded after it.',
    ],
    [
      '`latencyParts`',
      'The mean ms of `network`, `queue`, `service`, `groupCommit`, `fsync`, `replication`, `lock` and `retry`, which add up to the mean latency. It is null if `latency` is.',
    ],
    ['`openGrowing`', 'Whether the number of open requests was still growing at the end.'],
    [
      '`wrongAnswers`',
      'The number of wrong answers, including those that the settings permit. `wrongAnswersByProperty` counts them by kind, and `firstWrongAnswers` lists the first 100.',
    ],
    ['`missingWrites`', 'The lost writes that no restore has brought back by the end of the run.'],
    [
      '`bottleneck`',
      'What limited the run: its `text`, the `node` at fault if there is one, and whether anything was `saturated`.',
    ],
    ['`risks`', 'The warnings about the settings, each with a `scenario` that shows the risk.'],
    ['`linearizability`', 'The general checker’s `verdict`. Only short runs have it.'],
    ['`expectations`', 'For each `--expect`, whether it was `met`, and the `actual` figure of every run.'],
    ['`link`, `failureLink`', 'Open the run in the page, and its first wrong answer or violation.'],
  ],
);

const STORE_RESULTS = `\`store --json\` prints these fields, and [those of any measured run](../measuring.md#reading-the-results).

${STORE_FIELDS}`;
