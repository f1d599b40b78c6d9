import { assemble } from '#app/share/scenario.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { usualRate } from '#checks/measure/sweep.ts';
import type { Scenario } from '#model/trace.ts';
import { withoutMissingNodes } from './fault-plan.ts';
import { isPinned, withChanges, type LoadTest } from './load-test.ts';

/** An experiment's rate is meant for its own servers. For a smaller pool it drops to the command line's default rate. */
function rateFor({ plugin, base, setup }: LoadTest, scenario: Scenario): Scenario['config'] {
  const { rate } = setup.settings;
  if (rate !== base.config['rate'] || startProblem({ plugin, scenario }) !== null) return {};
  const usual = usualRate(plugin, scenario);
  return plugin.measurable!.queueModel(scenario) !== null && usual < Number(rate) ? { rate: usual } : {};
}

/**
 * Applies the settings of a configuration file, and keeps the faults and any load that the user chose. The experiment's variants are dropped,
 * because they would override the file. Faults of servers that the file does not have become comments.
 */
export function withConfigFile(test: LoadTest, settings: Scenario['config']): LoadTest {
  const changed = withChanges(test.setup, { settings });
  const { scenario } = assemble(test.plugin, { ...test.base, settings: changed.settings, plan: [] });
  const { servers, clients } = scenario;
  const setup = withChanges(changed, { settings: rateFor(test, scenario) });
  return {
    ...test,
    experiment: null,
    isFromFile: true,
    setup: { ...setup, plan: withoutMissingNodes(setup.plan, [...servers, ...clients]) },
    variants: test.variants.filter(isPinned),
  };
}
