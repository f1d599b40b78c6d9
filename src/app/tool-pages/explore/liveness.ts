/** Checks whether a model can loop forever or terminate without making progress. */
import { checkLiveness } from '#hosts/explore/questions.ts';
import type { LivenessResult, SearchRequest } from './job.ts';

/** The maximum number of states kept in memory. */
const STATES = 4_000;

/**
 * First checks with timers that fire only when nothing else can happen, and if that passes, with timers that fire at
 * any time. Rejects if the worker fails.
 */
export async function livenessOf({
  setup,
}: Extract<SearchRequest, { readonly kind: 'explore' }>): Promise<LivenessResult> {
  const patient = await checkLiveness(setup, false, STATES);
  if (patient.verdict !== 'reached') return { ...patient, early: false };
  const early = await checkLiveness(setup, true, STATES);
  return early.trace === null ? { ...patient, early: false } : { ...early, early: true };
}
