/** The parts of the store's `Measurable` that propose runs and draw conclusions from them. */
import type { Report } from '#model/load/load.ts';
import type { Scenario } from '#model/trace.ts';
import { experimentStrings } from '#protocols/store/strings/experiments.ts';
import { storeBottleneck, storeOverload } from './bottleneck.ts';
import { storeChecklist } from './checklist.ts';
import { STORE_DESIGNS } from './designs.ts';
import { STORE_EXPERIMENTS } from './experiments.ts';
import { explainSpike, findClientTimeouts } from './explanations.ts';
import { startUpOf } from './figures.ts';
import { findIdleFaults } from './idle-faults.ts';
import { watchStore } from './outages.ts';
import { storeWarnings } from './warnings.ts';

export const storeReview = {
  experiments: STORE_EXPERIMENTS,
  titles: experimentStrings,
  designs: STORE_DESIGNS,
  warnings: storeWarnings,
  startUp: startUpOf,
  checklist: storeChecklist,
  bottleneck: storeBottleneck,
  overload: storeOverload,
  watchOutages: watchStore,
  explain: (scenario: Scenario, report: Report) => [
    ...findIdleFaults(scenario, report),
    ...findClientTimeouts(scenario, report),
  ],
  explainSpike,
};
