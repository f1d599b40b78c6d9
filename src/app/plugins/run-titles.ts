import type { Scenario } from '#model/trace.ts';

/** The titles of runs that are not among their plugin's scenarios, such as those of failed tests. */
export const runTitles = new WeakMap<Scenario, string>();
