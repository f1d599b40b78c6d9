/**
 * Grades must not change, so goals in a run of format 7 or older are evaluated with the checks that this format had. A
 * plugin lists where those differ from its present ones. Everything else reports the present verdicts.
 */
import type { Assumption, Property } from './property.ts';
import type { Params } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { Moment, World } from './world.ts';

/** Whether the older checks did not detect this failure, or excused it. */
export type Missed<S = unknown, M = unknown, D = unknown, G = unknown> = (
  params: Params,
  observed: G,
  moment: Moment<S, M, D>,
  was: World<S, M, D>,
) => boolean;

export interface OlderChecks<S = unknown, M = unknown, D = unknown, G = unknown> {
  readonly missed?: { readonly [property: string]: Missed<S, M, D, G> };
  /** The parts of a property that were different. */
  readonly partsOf?: (property: Property<S, M, D, G>) => Partial<Property<S, M, D, G>>;
  /** Adjusts what the observer has recorded in an event. `before` is what it had recorded until then. */
  readonly adjust?: (observed: G, before: G, moment: Moment<S, M, D>, was: World<S, M, D>) => G;
  readonly assumptions?: readonly Assumption<S, M, D>[];
  /** True if the clients had no guarantee in this scenario. */
  readonly lacksGuarantee?: (scenario: Scenario) => boolean;
}
