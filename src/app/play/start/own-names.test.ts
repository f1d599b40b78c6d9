import { expect, test } from 'vitest';
import { readAction } from '#app/play/steps/action-text.ts';
import { firstBranch } from '#app/run/branch.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { isSamePlugin, pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import { print, printPlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { withClusterSize } from './cluster-size.ts';

const scenarioOf = (plugin: ProtocolPlugin, parts: ScenarioParts) => assemble(plugin, parts).scenario;
const LONGEST = 'etcd-prod-eu-central-ab.internal';

test.each([
  [['zk1.prod', 'zk2.prod', 'zk3.prod'], 5, ['zk1.prod', 'zk2.prod', 'zk3.prod', 'zk4.prod', 'zk5.prod']],
  [['10.0.2.1', '10.0.2.2', '10.0.2.3'], 2, ['10.0.2.1', '10.0.2.2']],
  [['db_a', 'db_b'], 3, ['db_a', 'db_b', 'db_b-2']],
  [[LONGEST], 3, [LONGEST, 'n1', 'n2']],
])('%j at size %i become %j', (servers, size, expected) => {
  expect(withClusterSize(raft, scenarioOf(raft, { servers }), size).servers).toEqual(expected);
});

test('a spare server keeps its name and its plan lines at a new size', () => {
  const servers = ['db-1', 'db-2', 'db-3', 'spare.eu'];
  const parts = { servers, settings: { members: 'db-1,db-2,db-3' }, plan: ['1s request c1 add spare.eu'] };
  const resized = withClusterSize(multiPaxos, scenarioOf(multiPaxos, parts), 4);
  expect(resized.servers).toEqual(['db-1', 'db-2', 'db-3', 'db-4', 'spare.eu']);
  expect(String(resized.config['members']).split(/[ ,]/)).toEqual(['db-1', 'db-2', 'db-3', 'db-4']);
  expect(printPlan(resized.plan)).toBe('1000ms request c1 add spare.eu');
});

test('a ballot is 1.3 with named servers and 1:n3 with the usual ones, in the same plugin', () => {
  const named = pluginFor(paxos, scenarioOf(paxos, { servers: ['a', 'b', 'c'] }));
  const usual = pluginFor(named, scenarioOf(paxos, { servers: 3 }));
  expect([named, usual].map(({ strings }) => strings.en.epochText(12))).toEqual(['1.3', '1:n3']);
  expect(isSamePlugin(named, paxos)).toBe(true);
});

test.each([
  [{ servers: ['10.0.2.1', '10.0.2.2'] }, 'write x = 1 on 10.0.2.2', 'request c1>10.0.2.2 put x 1'],
  [{ servers: ['10.0.2.1', '10.0.2.2'] }, 'cut 10.0.2.1-10.0.2.2', 'cut 10.0.2.1<>10.0.2.2'],
  [{ servers: ['db-a', 'db-b'], clients: ['app.eu'] }, 'app.eu: read x from db-b', 'request app.eu>db-b get x'],
  [THREE_REGIONS, 'crash Dublin', 'crash zone:Dublin'],
  [THREE_REGIONS, 'cut Frankfurt-Dublin', 'cut zone:Frankfurt-zone:Dublin'],
])('with %j, the Action field reads “%s”', (parts, typed, line) => {
  const action = readAction(firstBranch(raft, scenarioOf(raft, parts)), typed);
  expect('choices' in action ? print(action.choices[0]!) : action.en).toBe(line);
});
