/** What the store's properties remember about a run. Each part takes constant time per event. */
import { items } from '#base/sequence.ts';
import type { WrongAnswers } from '#model/load.ts';
import type { Observer } from '#model/property.ts';
import type { Env } from '#model/protocol.ts';
import { initialLoadObserved, observeLoad, type LoadObserved } from '#protocols/load/verify/observer.ts';
import { withDefaults } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { NO_ANSWERS, observeAnswers, type Answers } from './answers.ts';
import { initialLogs, observeLogs, type ObservedLogs } from './shard-logs.ts';

export interface Observed {
  readonly config: Env['config'];
  readonly load: LoadObserved;
  readonly answers: Answers;
  readonly logs: ObservedLogs;
}

export const storeObserver: Observer<State, Message, Durable, Observed> = {
  initial(scenario) {
    const config = withDefaults(scenario.config);
    return { config, load: initialLoadObserved(scenario), answers: NO_ANSWERS, logs: initialLogs(config) };
  },
  observe(observed, moment, was) {
    const { config } = observed;
    const load = observeLoad(observed.load, moment);
    const answers = observeAnswers(observed.answers, moment);
    const logs = observeLogs(observed.logs, config, moment, was);
    const isSame = load === observed.load && answers === observed.answers && logs === observed.logs;
    return isSame ? observed : { config, load, answers, logs };
  },
};

export function wrongAnswersIn({ answers: { counts, listed } }: Observed): WrongAnswers {
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  return { total, byProperty: counts, listed: items(listed) };
}
