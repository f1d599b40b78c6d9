/** The table of a comparison in words, for the page and the command line. */
import { valueText } from '#app/exports/events.ts';
import { lawTitle } from '#app/explore/property-strings.ts';
import type { Language } from '#model/language.ts';
import { mapPair, type Pair } from './pair.ts';
import type { Summary } from './summary.ts';
import type { Measure } from './strings/types.ts';
import { comparisonWords } from './strings/strings.ts';

export interface Row {
  readonly title: string;
  /** How it is measured. */
  readonly hint?: string;
  readonly cells: Pair<string>;
  readonly bad?: Pair<boolean>;
}

export interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}

/** Operations that get a row each. */
const LISTED = 12;
const NONE = '–';

export function tableOf(summaries: Pair<Summary>, language: Language): readonly Section[] {
  const words = comparisonWords[language].table;
  const row = (measure: Measure, cell: (of: Summary) => string, isBad = (_: Summary) => false): Row => ({
    ...words.measures[measure],
    cells: mapPair(summaries, cell),
    bad: mapPair(summaries, isBad),
  });
  const verdicts = [
    row(
      'laws',
      ({ broken }) => words.laws(broken.length),
      ({ broken }) => broken.length > 0,
    ),
    ...lawRows(summaries, language),
    row('linearizable', ({ linearizable }) => words.linearizable(linearizable)),
    row(
      'lostWrites',
      ({ lostWrites }) => words.number(lostWrites.length),
      ({ lostWrites }) => lostWrites.length > 0,
    ),
  ];
  const costs = [
    row('messages', ({ messages }) => words.number(messages)),
    row('roundTrips', ({ roundTrips }) => (roundTrips === null ? NONE : words.number(roundTrips))),
    row('forcedWrites', ({ forcedWrites }) => words.number(forcedWrites)),
    row('responseTime', ({ responseTime }) => (responseTime === null ? NONE : words.millis(responseTime))),
    row('withoutService', ({ withoutService }) => words.millis(withoutService)),
  ];
  const outcomes = row('operations', ({ operations }) =>
    words.outcomes(operations.map(({ returned }) => returned?.outcome ?? null)),
  );
  const { rows, total } = operationRows(summaries, language);
  return [
    { title: words.verdicts, rows: verdicts },
    { title: words.costs, rows: costs },
    { title: words.clients(rows.length, total), rows: [outcomes, ...rows] },
  ];
}

/** One for each law that is violated in either run. */
function lawRows(summaries: Pair<Summary>, language: Language): readonly Row[] {
  const { violated } = comparisonWords[language].table;
  const titles = mapPair(summaries, ({ broken, exhibit }) => broken.map((law) => lawTitle(exhibit, language, law)));
  return [...new Set(titles.flat())].map((title) => {
    const bad = mapPair(titles, (own) => own.includes(title));
    return { title, bad, cells: mapPair(bad, (is) => (is ? violated : NONE)) };
  });
}

/** The latest operations; those that ended differently in the two runs are kept before all others. */
function operationRows(summaries: Pair<Summary>, language: Language): { rows: readonly Row[]; total: number } {
  const { answer, table: words } = comparisonWords[language];
  const byId = mapPair(summaries, ({ operations }) => new Map(operations.map((one) => [one.op, one])));
  const ids = [...new Set(byId.flatMap((operations) => [...operations.keys()]))];
  const told = (op: string) =>
    mapPair(byId, (operations) => {
      const returned = operations.get(op)?.returned;
      return returned == null ? null : answer(returned.outcome, returned.result);
    });
  const conflicts = ids.filter((op) => {
    const [a, b] = told(op);
    return a !== null && b !== null && a !== b;
  });
  const listed = new Set([...new Set([...conflicts.toReversed(), ...ids.toReversed()])].slice(0, LISTED));
  const rowOf = (op: string): Row => {
    const commands = summaries.flatMap(({ exhibit }, side) => {
      const operation = byId[side]!.get(op);
      return operation === undefined ? [] : [valueText(exhibit, operation.command)];
    });
    return {
      title: words.operation(op, [...new Set(commands)]),
      cells: mapPair(told(op), (text, side) => text ?? (byId[side].has(op) ? words.waiting : words.notSent)),
    };
  };
  return { rows: ids.filter((op) => listed.has(op)).map(rowOf), total: ids.length };
}
