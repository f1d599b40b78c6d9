import { expect, test } from 'vitest';
import { withClusterSize } from '#app/play/start/cluster-size.ts';
import { startProblem } from '#app/share/start-problem.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { print } from '#model/text.ts';
import sharded from '#protocols/sharded/index.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';

function resized(id: string, size: number) {
  const { config, plan } = withClusterSize(sharded, presetNamed(sharded, id)!.scenario, size);
  return { config, lines: plan.flatMap(([, choice]) => (choice.type === 'request' ? [] : [print(choice)])).join('; ') };
}

test('in a cluster of another size, groups keep their own servers, and the plan follows their leaders', () => {
  expect(resized('forgotten-commit', 7)).toMatchObject({
    config: { ownServers: true, groups: 2, shards: 4 },
    lines: 'fire n1 election:g0; fire n2 election:g1; fire n5 election:g2; cut n5>n2; heal',
  });
  expect(resized('coordinator-dies', 9).lines).toBe(
    'fire n1 election:g0; fire n4 election:g1; fire n7 election:g2; crash n7',
  );
  expect(resized('coordinator-dies', 3).lines).toMatch(/fire n3 election:g2; crash n3$/);
});

test('with too few servers, groups share them and keep their other settings', () => {
  expect(resized('second-join', 3).config).toMatchObject({ ownServers: false, groups: 3, joined: 1, shards: 4 });
});

test('ownServers with too few servers is refused with advice', () => {
  const scenario = { ...presetNamed(sharded, 'second-join')!.scenario, servers: servers(3), plan: [] };
  expect(startProblem({ plugin: sharded, scenario })?.en).toMatch(/at least 4 servers.* has 3; add servers/);
  expect(sharded.views.en.cluster!(sharded.observer.initial(scenario)).columns).toBeUndefined();
});
