/** What the store's properties remember about a run. */
import { items } from '#base/sequence.ts';
import type { WrongAnswers } from '#model/load/load.ts';
import type { Observer } from '#model/property.ts';
import type { Env } from '#model/protocol.ts';
import { initialLoadObserved, observeLoad, type LoadObserved } from '#protocols/shared/load/verify/observer.ts';
import { observeBalancers, type Ledgers } from '#protocols/shared/proxy/verify/observer.ts';
import { storeConfig, withDefaults } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import { BALANCER, proxyConfigOf } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { observeAnswers } from './answers.ts';
import { isRecovered } from './durability.ts';
import { NO_ANSWERS, type AnswerParams, type Answers } from './findings.ts';
import { hasNoViolations, initialLogs, observeLogs, type ObservedLogs } from './shard-logs.ts';

export interface Observed {
  readonly config: Env['config'];
  readonly load: LoadObserved;
  readonly ledgers: Ledgers;
  readonly answers: Answers;
  readonly logs: ObservedLogs;
}

export const storeObserver: Observer<State, Message, Durable, Observed> = {
  initial(scenario) {
    const config = withDefaults(scenario.config);
    return { config, load: initialLoadObserved(scenario), ledgers: {}, answers: NO_ANSWERS, logs: initialLogs(config) };
  },
  observe(observed, moment, was) {
    const { config } = observed;
    const load = observeLoad(observed.load, moment);
    const ledgers =
      moment.node === BALANCER ? observeBalancers(observed.ledgers, moment, was, proxyConfigOf) : observed.ledgers;
    const answers = observeAnswers(observed.answers, moment, was, storeConfig(observed));
    const logs = observeLogs(observed.logs, config, moment, was);
    const isSame =
      load === observed.load && ledgers === observed.ledgers && answers === observed.answers && logs === observed.logs;
    return isSame ? observed : { config, load, ledgers, answers, logs };
  },
  isQuiet: ({ answers, logs }) => answers.latest === null && hasNoViolations(logs),
};

/** The lost writes that no restore has brought back, oldest first. */
export function listMissingWrites({ answers }: Observed): readonly AnswerParams[] {
  return items(answers.listed)
    .map(({ params }) => params as AnswerParams)
    .filter((params) => params.problem === 'lost-write' && !isRecovered(answers, params));
}

export function wrongAnswersIn({ answers }: Observed): WrongAnswers {
  const [counts, listed] = [answers.counts, items(answers.listed)];
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const recovered = listed.filter(
    ({ params }) => params['problem'] === 'lost-write' && isRecovered(answers, params as AnswerParams),
  );
  const missingWrites = (counts['AcknowledgedWritesSurvive'] ?? 0) - recovered.length;
  return { total, byProperty: counts, listed, missingWrites };
}
