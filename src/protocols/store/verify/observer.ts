/** What the store's properties remember about a run. */
import type { Observer } from '#model/property.ts';
import type { Env } from '#model/protocol.ts';
import { initialLoadObserved, observeLoad, type LoadObserved } from '#protocols/load/verify/observer.ts';
import { withDefaults } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Message } from '#protocols/store/node/wire.ts';

export interface Observed {
  readonly config: Env['config'];
  readonly load: LoadObserved;
}

export const storeObserver: Observer<State, Message, Durable, Observed> = {
  initial: (scenario) => ({ config: withDefaults(scenario.config), load: initialLoadObserved(scenario) }),
  observe(observed, moment) {
    const load = observeLoad(observed.load, moment);
    return load === observed.load ? observed : { ...observed, load };
  },
};
