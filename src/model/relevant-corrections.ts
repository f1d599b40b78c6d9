/** Tells which of the kernel's corrections can have affected a run. */
import { BOUNDED_BUFFERS } from './network-corrections.ts';
import { CHOOSE_READY_CLIENT } from './routing-corrections.ts';
import type { Scenario } from './trace.ts';

/** The missing corrections that are worth a warning. Unbounded buffers do no harm until the network is full. */
export function relevantCorrections(
  missing: readonly string[],
  { plan }: Scenario,
  hasFilledNetwork: boolean,
): readonly string[] {
  return missing.filter((name) => {
    if (name === CHOOSE_READY_CLIENT) return plan.some(([, line]) => 'routed' in line);
    return hasFilledNetwork || name !== BOUNDED_BUFFERS;
  });
}
