/** The rounds of the runs on the page. */
import type { Branch, Stops } from '#app/run/branch.ts';
import type { Language } from '#model/language.ts';
import type { Moment } from '#model/world.ts';
import type { Conclusions } from './conclusion/conclude.ts';
import { MOST_EVENTS_AHEAD, Reading } from './reading.ts';
import { loadVoice } from './voice.ts';

/** By the initial moment, so that all branches of a run share one reading, and it is dropped with them. */
const readings = new WeakMap<Moment, Map<string, Reading>>();

/** Rejects if the protocol's story cannot be fetched. It can be retried. */
export async function readingOf(branch: Branch, language: Language): Promise<Reading> {
  const { plugin, scenario, wholePlan, moments } = branch;
  const voice = await loadVoice(plugin, wholePlan ? { ...scenario, plan: wholePlan } : scenario, language);
  const first = moments[0]!;
  const known = readings.get(first) ?? new Map<string, Reading>();
  // An old recording's branches may go on with the current code.
  const key = `${language} ${scenario.uncorrected === undefined}`;
  const reading = known.get(key) ?? new Reading(voice, first);
  readings.set(first, known.set(key, reading));
  return reading;
}

const conclusions = new WeakMap<Reading, Promise<Conclusions>>();

/** Rejects if the code cannot be fetched. It can be retried. */
export function conclusionsOf(reading: Reading): Promise<Conclusions> {
  const known = conclusions.get(reading);
  if (known !== undefined) return known;
  const loading = import('./conclusion/conclude.ts').then(({ loadPageConclusions }) => loadPageConclusions(reading));
  conclusions.set(reading, loading);
  loading.catch(() => conclusions.delete(reading));
  return loading;
}

/** The stops for one leap. The next round is found once, so that the look-ahead is not repeated for every new event. */
export function stopsOf(reading: Reading): Stops {
  let next: number | null | undefined;
  return {
    mostEvents: MOST_EVENTS_AHEAD,
    after(branch, seq) {
      next ??= reading.after(branch, seq)?.to ?? null;
      return next !== null && next < branch.moments.length ? next : null;
    },
    before: (branch, seq) => reading.latest(branch, seq - 1)?.round.to ?? Math.min(seq, endOfStart(branch)),
  };
}

/** A single stop, at an event that may lie beyond the end of the branch. */
export function stopAt(seq: number): Stops {
  return {
    mostEvents: MOST_EVENTS_AHEAD,
    after: ({ moments }) => (seq < moments.length ? seq : null),
    before: () => seq,
  };
}

/** The event at which all nodes have started. */
export function endOfStart({ moments }: Branch): number {
  const first = moments.findIndex(
    ({ choice, world }, seq) => seq > 0 && (choice?.type !== 'restart' || world.nodes[choice.node]!.boots > 1),
  );
  return first < 0 ? moments.length - 1 : first - 1;
}
