/** How long the run of a typed plan lasts. */
import type { Millis } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** How long a run continues after a plan that outlasts the usual end, so that the last line can take effect. */
export const AFTER_PLAN_MS = 5_000;

/** The margin for the typed plan of a measured run. A line exactly at the usual end is treated like a later one. */
export const TYPED_MARGIN_MS = 1;

/** Whether the plan's last line may have too little time to take effect. */
export function endsSoonAfterPlan({ plan }: Pick<Scenario, 'plan'>, until: Millis): boolean {
  return plan.length > 0 && plan.at(-1)![0] + AFTER_PLAN_MS > until;
}

/** The default end of a run: the usual time, or later if that leaves the plan's last line less than `margin`. */
export function endAfterPlan({ plan }: Pick<Scenario, 'plan'>, usual: Millis, margin: Millis = 0): Millis {
  const last = plan.at(-1)?.[0] ?? -Infinity;
  return last + margin > usual ? last + AFTER_PLAN_MS : usual;
}
