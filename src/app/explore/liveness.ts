/** Whether what was searched can go on for ever, or come to an end, without anything good. */
import { checkLiveness } from '#hosts/explore/questions.ts';
import type { LivenessResult, SearchRequest } from './job.ts';

/** States that are held at the most. */
const STATES = 4_000;

/** With patient timers; if all goes well with those, with timers that fire at any moment. Rejects with an Error if the worker fails. */
export async function livenessOf({
  setup,
}: Extract<SearchRequest, { readonly kind: 'explore' }>): Promise<LivenessResult> {
  const patient = await checkLiveness(setup, false, STATES);
  if (patient.verdict !== 'reached') return { ...patient, early: false };
  const early = await checkLiveness(setup, true, STATES);
  return early.trace === null ? { ...patient, early: false } : { ...early, early: true };
}
