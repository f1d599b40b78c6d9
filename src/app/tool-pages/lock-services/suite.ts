/** The comparison of lock services, as a suite of experiments. */
import type { Suite } from '#app/tool-pages/experiments/suite.ts';
import { EXPERIMENT_IDS, EXPERIMENTS, LOCK_SERVICES, type ExperimentId, type LockService } from './experiments.ts';
import { measure, type Finding } from './measure.ts';
import { lockServiceStrings } from './strings/en.ts';

export const lockSuite: Suite<LockService, ExperimentId> = {
  systems: LOCK_SERVICES,
  experiments: EXPERIMENT_IDS,
  pair: ['zookeeper-lock', 'redlock'],
  protocolOf: (service) => service,
  titleOf: (service, plugin, language) => plugin?.strings[language].name ?? service,
  describe: (id, language) => lockServiceStrings[language].experiments[id],
  planOf: (id) => EXPERIMENTS[id].plan,
  *run(plugin, service, id) {
    const { finding, ...run } = yield* measure(plugin, EXPERIMENTS[id]);
    return {
      ...run,
      plugin,
      severity: isHarmful(finding) ? 'bad' : null,
      describe: (language) => ({
        result: lockServiceStrings[language].finding(finding),
        remark: lockServiceStrings[language].experiments[id].expected[service],
      }),
    };
  },
};

/** True where two clients relied on one lock at the same time without a pause, or an update was lost. */
function isHarmful(found: Finding): boolean {
  if (found.question === 'let-in') return found.early;
  if (found.question === 'holders') return found.holders === 'two';
  return found.question === 'late-write' && found.write === 'accepted';
}
