/** The actions on the cards of load generators and of nodes whose work takes time. */
import type { ActionOffer } from '#model/actions.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import type { Working } from '#protocols/shared/load/node/work-state.ts';

export function loadOffer({ schedule: { loop, rate, users } }: GeneratorState): ActionOffer {
  return (loop === 'closed' ? users : rate) > 0
    ? { kind: 'stopLoad', operation: 'load off' }
    : { kind: 'startLoad', operation: 'load 20/s' };
}

export function speedOffer({ slowdown }: Working<unknown>): ActionOffer {
  return slowdown > 1
    ? { kind: 'normalWork', operation: 'slowdown off' }
    : { kind: 'slowWork', operation: 'slowdown 3' };
}
