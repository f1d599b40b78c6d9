/** Builds the text of the comparison table for the page and the command line. */
import { valueText } from '#app/site/exports/events.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { findsLostWrites } from '#checks/lost-writes.ts';
import type { PropertyResult } from '#checks/property-states.ts';
import type { PropertyState } from '#model/property.ts';
import type { Language } from '#model/language.ts';
import { resultValue } from './meanings.ts';
import { mapPair, type Pair } from './pair.ts';
import type { Summary } from './summary.ts';
import { comparisonStrings, type Measure } from './strings/en.ts';

export interface Row {
  readonly title: string;
  /** Explains how the value is measured. */
  readonly hint?: string;
  readonly cells: Pair<string>;
  readonly bad?: Pair<boolean>;
  /** The cell shows a failure that the protocol allows. */
  readonly warns?: Pair<boolean>;
}

export interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}

/** The maximum number of operations listed. */
const LISTED = 12;
const NONE = '–';

export function tableOf(summaries: Pair<Summary>, language: Language): readonly Section[] {
  const strings = comparisonStrings[language].table;
  const row = (measure: Measure, cell: (of: Summary) => string, isBad = (_: Summary) => false): Row => ({
    ...strings.measures[measure],
    cells: mapPair(summaries, cell),
    bad: mapPair(summaries, isBad),
  });
  const lostWrites = row(
    'lostWrites',
    (summary) => (findsLostWrites(summary.plugin) ? strings.number(summary.lostWrites.length) : NONE),
    (summary) => summary.lostWrites.length > 0,
  );
  const verdicts = [
    {
      ...row(
        'laws',
        (summary) => strings.properties(countIn(summary, 'violated'), countIn(summary, 'failed-not-guaranteed')),
        (summary) => countIn(summary, 'violated') > 0,
      ),
      warns: mapPair(summaries, (summary) => countIn(summary, 'failed-not-guaranteed') > 0),
    },
    ...propertyRows(summaries, language),
    row('linearizable', ({ linearizable }) => strings.linearizable(linearizable)),
    ...(summaries.some(({ plugin }) => findsLostWrites(plugin)) ? [lostWrites] : []),
  ];
  const costs = [
    row('messages', ({ messages }) => strings.number(messages)),
    row('roundTrips', ({ roundTrips }) => (roundTrips === null ? NONE : strings.number(roundTrips))),
    row('forcedWrites', ({ forcedWrites }) => strings.number(forcedWrites)),
    row('responseTime', ({ responseTime }) => (responseTime === null ? NONE : strings.millis(responseTime))),
    row('withoutService', ({ withoutService }) => strings.millis(withoutService)),
  ];
  const outcomes = row('operations', ({ operations }) =>
    strings.outcomes(operations.map(({ returned }) => returned?.outcome ?? null)),
  );
  const { rows, total } = operationRows(summaries, language);
  return [
    { title: strings.verdicts, rows: verdicts },
    { title: strings.costs, rows: costs },
    { title: strings.clients(rows.length, total), rows: [outcomes, ...rows] },
  ];
}

function countIn({ results }: Summary, wanted: PropertyState): number {
  return results.filter(({ state }) => state === wanted).length;
}

/** One row for each property that failed in either run. Runs of different protocols are matched by the property's title. */
function propertyRows(summaries: Pair<Summary>, language: Language): readonly Row[] {
  const byTitle = mapPair(
    summaries,
    ({ results, plugin }) => new Map(results.map((result) => [propertyTitle(plugin, language, result.name), result])),
  );
  const failed = (['violated', 'failed-not-guaranteed'] as const).flatMap((wanted) =>
    byTitle.flatMap((own) => [...own].flatMap(([title, { state }]) => (state === wanted ? [title] : []))),
  );
  return [...new Set(failed)].map((title) => {
    const results = mapPair(byTitle, (own) => own.get(title));
    return {
      title,
      bad: mapPair(results, (result) => result?.state === 'violated'),
      warns: mapPair(results, (result) => result?.state === 'failed-not-guaranteed'),
      cells: mapPair(results, (result) => (result === undefined ? NONE : stateText(result, language))),
    };
  });
}

function stateText({ state, unchecked, exemption }: PropertyResult, language: Language): string {
  const { states, nothingToCheck } = outcomeStrings[language];
  return unchecked === 'no-case' && exemption === null ? nothingToCheck : states[state];
}

/** Lists the latest operations, giving priority to those whose results differ between the runs. */
function operationRows(summaries: Pair<Summary>, language: Language): { rows: readonly Row[]; total: number } {
  const { answer, table: strings } = comparisonStrings[language];
  const byId = mapPair(summaries, ({ operations, comparableId }) => {
    const compared = operations.filter(({ op }) => comparableId(op) !== null);
    return new Map(compared.map((one) => [comparableId(one.op)!, one]));
  });
  const ids = [...new Set(byId.flatMap((operations) => [...operations.keys()]))];
  const told = (op: string) =>
    mapPair(summaries, ({ plugin }, side) => {
      const operation = byId[side].get(op);
      if (operation?.returned == null) return null;
      const { outcome, result } = operation.returned;
      return answer(outcome, resultValue(plugin, operation.command, result));
    });
  const conflicts = ids.filter((op) => {
    const [a, b] = told(op);
    return a !== null && b !== null && a !== b;
  });
  const listed = new Set([...new Set([...conflicts.toReversed(), ...ids.toReversed()])].slice(0, LISTED));
  const rowOf = (op: string): Row => {
    const commands = summaries.flatMap(({ plugin }, side) => {
      const operation = byId[side]!.get(op);
      return operation === undefined ? [] : [valueText(plugin, operation.command)];
    });
    return {
      title: strings.operation(op, [...new Set(commands)]),
      cells: mapPair(told(op), (text, side) => text ?? (byId[side].has(op) ? strings.waiting : strings.notSent)),
    };
  };
  return { rows: ids.filter((op) => listed.has(op)).map(rowOf), total: ids.length };
}
