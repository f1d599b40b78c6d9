/**
 * A plugin as a space in which one asks whether something happens in the end. Whatever must happen in the end is free:
 * messages arrive, clients ask what they have to ask (once), timers fire again and again; only faults have budgets, and
 * nothing need be undone. Clocks stand still, so how long a timer takes is not known. It is either patient, and
 * fires when nothing else is left to happen; or early, and fires at any moment, as in a system without any bounds on time.
 */
import type { Successors } from '#checks/explore/space.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import { kindOfTimer } from '#model/protocol.ts';
import type { Setup } from '#model/search-config.ts';
import { PluginSpace } from './space.ts';
import { NODE_EVENT, DELIVER } from './steps.ts';

export class LivenessSpace extends PluginSpace {
  /** Early: timers fire at any moment. */
  private readonly early: boolean;
  private readonly slow: readonly string[];

  /** `goals`: properties of the kind `sometimes`; a step in which one is seen has the verdict of a breach. */
  constructor(plugin: ProtocolPlugin, setup: Setup, goals: readonly string[], early: boolean) {
    const properties = plugin.properties
      .filter(({ name }) => goals.includes(name))
      .map((property): Property => ({ ...property, kind: 'always' }));
    // Names distinguish steps here, so nodes keep theirs.
    super({ ...plugin, properties }, endless(setup), false);
    this.early = early;
    this.slow = setup.timers;
  }

  override expand(states: Int32Array, at: number, out: Successors): void {
    super.expand(states, at, out);
    if (this.early) return;
    for (let i = 0; i < out.count; i++) {
      const action = out.actions[i]!;
      if (this.fair(action) && !this.isSlow(action)) return out.keep((other) => !this.isSlow(other));
    }
  }

  override fair(action: number): boolean {
    if ((action & 3) !== NODE_EVENT) return (action & 3) === DELIVER;
    const { type } = this.steps.nodeEvent(action);
    return type === 'fire' || type === 'request';
  }

  private isSlow(action: number): boolean {
    if ((action & 3) !== NODE_EVENT) return false;
    const nodeEvent = this.steps.nodeEvent(action);
    return nodeEvent.type === 'fire' && this.slow.includes(kindOfTimer(nodeEvent.timer));
  }
}

/** No bounds but those on faults: a bound would end runs that go on. */
function endless(setup: Setup): Setup {
  return {
    ...setup,
    timers: [],
    clientTimers: [],
    freeTimers: [...setup.freeTimers, ...setup.timers],
    bounds: { ...setup.bounds, timeouts: 0, epochs: Infinity, inflight: Infinity },
  };
}
