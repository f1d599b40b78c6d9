/** The comparison of replicated systems, as a suite of experiments. */
import type { Cell, Suite } from '#app/tool-pages/experiments/suite.ts';
import { EXPERIMENT_IDS, EXPERIMENTS, protocolOf, SYSTEMS, type ExperimentId, type System } from './experiments.ts';
import { measure, type Finding, type Write } from './measure.ts';
import { replicationStrings } from './strings/en.ts';

/** A client that waits this long has noticed an outage. */
const SLOW_MS = 1_000;

export const replicationSuite: Suite<System, ExperimentId> = {
  systems: SYSTEMS,
  experiments: EXPERIMENT_IDS,
  pair: ['postgres-async', 'postgres-sync'],
  protocolOf,
  titleOf: (system, _plugin, language) => replicationStrings[language].systems[system],
  describe: (id, language) => replicationStrings[language].experiments[id],
  planOf: (id) => EXPERIMENTS[id].plan,
  *run(plugin, system, id) {
    const { finding, ...run } = yield* measure(plugin, system, EXPERIMENTS[id]);
    return {
      ...run,
      plugin,
      severity: severityOf(finding),
      describe: (language) => ({
        result: replicationStrings[language].finding(finding),
        remark: replicationStrings[language].experiments[id].remarks[system],
      }),
    };
  },
};

const isPrompt = ({ outcome, after }: Write): boolean => outcome === 'ok' && after < SLOW_MS;

function severityOf(found: Finding): Cell['severity'] {
  switch (found.question) {
    case 'latency':
      return isPrompt(found.write) ? null : 'warn';
    case 'outage':
      return found.after !== null && found.after < SLOW_MS ? null : 'warn';
    case 'durability':
      return found.isLost ? 'bad' : isPrompt(found.write) ? null : 'warn';
    case 'rejoin':
      return found.isLost || found.differs ? 'bad' : found.hasRejoined ? null : 'warn';
    case 'conflict':
      return found.acknowledged > 1 ? 'bad' : 'warn';
    case 'freshness':
      return found.isStale ? 'warn' : null;
    case 'delete':
      return found.isGone ? 'bad' : null;
  }
}
