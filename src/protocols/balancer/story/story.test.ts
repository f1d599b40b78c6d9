import { expect, test } from 'vitest';
import balancer from '#protocols/balancer/index.ts';
import { valuesOf } from '#base/sorted-map.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import type { ServerState } from '#protocols/balancer/node/state.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import type { LoadRequest, LoadResponse } from '#protocols/shared/load/node/wire.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { checkSentences, NODE, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tell } from '#testing/narration/story.ts';

test('the opening scenario reads as recorded', async () => {
  await expect(await scenarioTranscript(balancer, 'three-users')).toMatchFileSnapshot('testdata/three-users.txt');
});

test(
  'thousands of requests, a third of which fail, take a few rounds, and a typed request is still told',
  { tags: 'slow' },
  async () => {
    const { scenario } = presetNamed(balancer, 'slow-server')!;
    const plan = parsePlan('500ms crash s2\n2s request c1 get /cart');
    const config = { ...scenario.config, rate: 700, serviceTime: 1 };
    const { rounds, moments } = await tell(balancer, { ...scenario, config, plan }, 3_000);
    expect((moments.at(-1)!.world.nodes['c1']!.state as GeneratorState).requests).toBeGreaterThan(2_000);
    expect(rounds.length).toBeLessThan(20);
    expect(rounds.filter(({ text }) => text.includes('One of c1’s requests is refused'))).toHaveLength(1);
    expect(rounds.at(-1)!.text).toContain('GET /cart');
  },
);

/** Each claim reads the fields of one kind of node. */
const CLAIMS: readonly Claim<ServerState & BalancerState>[] = [
  [
    `For (c\\d)’s (\\w+) (\\S+), (\\w+) picks (\\w+)\\.`,
    ({ during }, client, method, uri, node, server) =>
      during(node, ({ requests, nodes }) =>
        valuesOf(requests).some(
          ({ request, tried }) =>
            request.id.startsWith(client) &&
            request.method === method &&
            request.uri === uri &&
            nodes[tried.at(-1)!] === server,
        ),
      ),
  ],
  [
    `${NODE} starts work on c\\d’s \\w+ (\\S+), which takes [1-9]`,
    ({ during }, node, uri) =>
      during(node, ({ running }) => running.some(({ job }) => (job.message as LoadRequest).uri === uri)),
  ],
  [
    `The queue of ${NODE} has grown to (\\d+)`,
    ({ during }, node, length) => during(node, ({ queue }) => queue.size === +length),
  ],
  [
    `${NODE} gets ${NODE}’s response`,
    ({ moments }, client, server) =>
      moments.some(({ packet }) => {
        const response = packet?.to === client ? (packet.message as LoadResponse) : null;
        return response?.server === server && response.status === 'ok';
      }),
  ],
];

test('names and counts agree with the nodes’ states under random faults', { tags: 'slow' }, async () => {
  const scenarios = disturbedScenarios(balancer.scenarios, 1);
  expect(await checkSentences(balancer, scenarios, CLAIMS)).toEqual({ untrue: [], unused: [] });
});
