import { expect, test } from 'vitest';
import threePhase from '#protocols/three-phase/index.ts';
import type { Message, State } from '#protocols/three-phase/node/state.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';

const PARTS = { network: { latency: '10ms' }, servers: 3, settings: { variant: 'e3pc' } };
const CRASH = '100ms request c1 put x 1; put y 1; 125ms crash n1';

test('a site that backs off without a late reply does not extend its own deadline', () => {
  const waitsTooLong = withBug<State, Message>(threePhase, ([state, effects]) => {
    if (state.kind !== 'server') return [state, effects];
    const backOff = { factor: 256, expired: [] };
    const live = Object.fromEntries(Object.entries(state.live).map(([tid, one]) => [tid, { ...one, backOff }]));
    return [{ ...state, live }, effects];
  });
  expect(planResults(waitsTooLong, `${CRASH}; 30s heal`, PARTS).violated).toContain('NB');
});

test('sites that have backed off on a slow network get more time to decide', { tags: 'slow' }, () => {
  const { violated, world } = planResults(threePhase, `${CRASH}; 125ms latency 5s; 70s latency 10ms; 150s heal`, PARTS);
  expect(violated).toEqual([]);
  expect(world.nodes['n2']!.state).toHaveProperty('locks', {});
});
