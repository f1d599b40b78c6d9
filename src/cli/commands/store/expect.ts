/** `--expect`: conditions on the figures of a run. */
import { matchName } from '#base/names.ts';
import { errorShare } from '#checks/measure/sweep.ts';
import { splitList } from '#cli/arguments.ts';
import { BadInput } from '#cli/command.ts';
import { storeEnglish } from '#cli/strings/en-store.ts';
import { withSuggestion } from '#library/input.ts';
import type { StoreResult } from '#library/measure-types.ts';
import { TIME_UNITS_MS } from '#model/setting-value.ts';
import { stuckRequests } from '#model/load/stuck-requests.ts';

const strings = storeEnglish.expect;

const LATENCIES = ['mean', 'p50', 'p90', 'p95', 'p99', 'max'] as const;
const COUNTS = ['errors', 'wrongAnswers', 'begun', 'ok', 'refused', 'unknown', 'open'] as const;
const FIGURES = [...LATENCIES, 'throughput', ...COUNTS] as const;

const OPERATORS = {
  '<': (actual, limit) => actual < limit,
  '<=': (actual, limit) => actual <= limit,
  '>': (actual, limit) => actual > limit,
  '>=': (actual, limit) => actual >= limit,
  '=': (actual, limit) => actual === limit,
  '==': (actual, limit) => actual === limit,
} satisfies { readonly [operator: string]: (actual: number, limit: number) => boolean };

/** Plain data, so that the parts of a sweep can carry it to `--merge`. */
export interface Expectation {
  readonly text: string;
  readonly figure: (typeof FIGURES)[number];
  readonly operator: keyof typeof OPERATORS;
  readonly limit: number;
  readonly unit: 'ms' | '/s' | '%' | '';
}

export interface CheckedExpectation {
  readonly expect: string;
  readonly met: boolean;
  readonly unit: Expectation['unit'];
  /** `run` is null if there is only one. `actual` is null if the run has no such figure, or stopped early. */
  readonly runs: readonly { readonly run: string | null; readonly actual: number | null; readonly met: boolean }[];
}

/** Throws BadInput. */
export function parseExpectations(flags: readonly string[] = []): readonly Expectation[] {
  // A comma between digits groups thousands, and any other separates conditions.
  return flags.flatMap((flag) => splitList(flag.replace(/(?<=\d),(?=\d{3}(?!\d))/g, ''))).map(parseExpectation);
}

function parseExpectation(text: string): Expectation {
  const [, name, operator, amount, typedUnit = ''] =
    /^(?:latency\.)?([\w-]+)\s*(<=?|>=?|==?)\s*(\d+(?:\.\d+)?|\.\d+)\s*([a-z/%]*)$/i.exec(text) ?? [];
  if (name === undefined) throw new BadInput(strings.notACondition(text));
  const figure = FIGURES.find((one) => one === matchName(name.replace(/[-_]/g, ''), FIGURES));
  if (figure === undefined) throw new BadInput(withSuggestion(strings.unknownFigure(name, FIGURES), name, FIGURES));
  const [limit, unit] = [Number(amount), typedUnit.toLowerCase()];
  const parsed = { text, figure, operator: operator as Expectation['operator'], limit };
  if (LATENCIES.some((one) => one === figure)) {
    if (unit !== '' && !Object.hasOwn(TIME_UNITS_MS, unit)) throw new BadInput(strings.needsTime(text));
    return { ...parsed, limit: Number((limit * (TIME_UNITS_MS[unit] ?? 1)).toPrecision(12)), unit: 'ms' };
  }
  if (figure === 'throughput') {
    if (unit !== '' && unit !== '/s') throw new BadInput(strings.needsRate(text));
    return { ...parsed, unit: '/s' };
  }
  const allowsShare = figure !== 'wrongAnswers' && figure !== 'begun' && figure !== 'open';
  if (unit === '%' && allowsShare) return { ...parsed, unit };
  if (unit !== '' || !Number.isInteger(limit)) throw new BadInput(strings.needsCount(text, allowsShare));
  return { ...parsed, unit: '' };
}

/** A run in which nothing ended has no errors to count, and one in which nothing succeeded has no answers to check. */
function figureOf(result: StoreResult, { figure, unit }: Expectation): number | null {
  if (result.stopped !== null) return null;
  switch (figure) {
    case 'throughput':
    case 'begun':
    case 'open':
      return result[figure];
    case 'wrongAnswers':
      return result.ok + result.wrongAnswers === 0 ? null : result.wrongAnswers;
    case 'errors':
    case 'ok':
    case 'refused':
    case 'unknown': {
      if (errorShare(result) === null) return null;
      // An outage at the end of a run must not pass just because its requests have not timed out yet.
      const stuck = figure === 'errors' || figure === 'ok' ? stuckRequests(result) : 0;
      const count = figure === 'errors' ? result.refused + result.unknown + stuck : result[figure];
      return unit === '%' ? (100 * count) / (result.begun - result.open + stuck) : count;
    }
    default:
      return result.latency?.[figure] ?? null;
  }
}

export interface NamedResult {
  readonly name: string | null;
  readonly result: StoreResult;
}

export function checkExpectations(
  expectations: readonly Expectation[],
  results: readonly NamedResult[],
): readonly CheckedExpectation[] {
  return expectations.map((expectation) => {
    const { text, operator, limit, unit } = expectation;
    const runs = results.map(({ name, result }) => {
      const actual = figureOf(result, expectation);
      return { run: name, actual, met: actual !== null && OPERATORS[operator](actual, limit) };
    });
    return { expect: text, met: runs.every(({ met }) => met), unit, runs };
  });
}
