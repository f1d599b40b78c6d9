import { describe, expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { presetNamed, versionsOf } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import ring from '#protocols/ring/index.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { sweep } from '#testing/vitest/sweep.ts';

/** The replicas of x are n3, n4 and n5, and n6 is not on the ring. Every message takes 10 ms. */
const STORY = versionsOf(presetNamed(ring, 'clockwise-write')!).at(-1)!;
const WRITE = '100ms request c1>n1 put x 1';

/** What each operation returned, or else how it ended. */
function resultsOf(lines: readonly string[], config: Scenario['config'] = {}, size = 6): readonly Plain[] {
  const plan = lines.flatMap((line) => parsePlan(line)).toSorted(([a], [b]) => a - b);
  const scenario = { ...STORY, servers: servers(size), disks: {}, plan, config: { ...STORY.config, ...config } };
  const schedule = clockSchedulerUntil(scenario, plan.at(-1)![0] + 1_001);
  return [...play(ring.protocol, scenario, schedule, LIMITS.moments)]
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.type === 'reply' ? [effect.result ?? effect.outcome] : []));
}

const isolate = (node: NodeId): string =>
  `partition ${node} | c1,${servers(6)
    .filter((other) => other !== node)
    .join()}`;

sweep(['n3', 'n4', 'n5'].flatMap((node) => [`crash ${node}`, `pause ${node}`, isolate(node)]))(
  'a forwarded write succeeds and is read once after "%s" at any of its steps',
  (fault) => {
    for (const sloppy of [true, false])
      for (const at of [0, 105, 115, 125, 135, 145])
        expect(resultsOf([`${at}ms ${fault}`, WRITE, '250ms request c1>n2 get x'], { sloppy }), `${at} ms`).toEqual([
          'ok',
          '1',
        ]);
  },
);

test('without failover, a write that is forwarded to a dead replica times out', () => {
  expect(resultsOf(['0ms crash n3', WRITE], { failover: false })).toEqual(['unknown']);
});

test('a write is forwarded to the only replica again if the first attempt is lost', () => {
  const config = { copies: 1, writeQuorum: 1, sloppy: false };
  expect(resultsOf(['0ms cut n1>n3', WRITE, '200ms heal'], config)).toEqual(['ok']);
});

test('a server outside the ring finds a fallback server when all replicas are down', () => {
  expect(resultsOf(['0ms crash n3,n4,n5', '100ms request c1>n6 put x 1'])).toEqual(['ok']);
});

test('a coordinator that is waiting for fallback servers is not replaced', () => {
  const lines = ['0ms crash n4,n5', '0ms cut n3-n2', '0ms cut n3-n1', '100ms request c1>n6 put x 1', '400ms heal'];
  expect(resultsOf([...lines, '900ms request c1>n1 get x'])).toEqual(['ok', '1']);
});

function subsets(nodes: readonly NodeId[], size: number): readonly (readonly NodeId[])[] {
  if (size === 0) return [[]];
  return nodes.flatMap((node, i) => subsets(nodes.slice(i + 1), size - 1).map((rest) => [node, ...rest]));
}

test.each([1, 2, 3])(
  'with W = %i, any W of nine servers complete the first write in time',
  { tags: 'slow' },
  (writeQuorum) => {
    for (const live of subsets(servers(9), writeQuorum))
      for (const contact of live) {
        const dead = servers(9).filter((node) => !live.includes(node));
        const lines = [`0ms crash ${dead.join()}`, `100ms request c1>${contact} put x 1`];
        expect(resultsOf(lines, { writeQuorum, members: '', positions: '' }, 9), lines.join(' / ')).toEqual(['ok']);
      }
  },
);

describe('when the first coordinator resumes after the write was retried and overwritten', () => {
  const lines = [
    '0ms pause n3',
    WRITE,
    '500ms request c1>n4 get x',
    '600ms request c1>n4 put x 2',
    '900ms resume n3',
    '1500ms request c1>n4 get x',
  ];

  test('the later write still wins under last-writer-wins', () => {
    expect(resultsOf(lines, { conflicts: 'last-writer-wins' })).toEqual(['ok', '1', 'ok', '2']);
  });

  test('the old value becomes a sibling under version vectors', () => {
    expect(resultsOf(lines)).toEqual(['ok', '1', 'ok', ['1', '2']]);
  });
});
