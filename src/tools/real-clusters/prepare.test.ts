import { expect, test } from 'vitest';
import { readArguments } from './arguments.ts';
import { listCaveats, prepareJob } from './prepare.ts';
import { ETCD, ZOOKEEPER } from './systems.ts';

test('a pasted command of the lab is accepted', () => {
  const args = 'consensus-lab run zab --set syncLimit=20 --set initLimit=30 --plan'.split(' ');
  const { system, chosen } = readArguments([...args, '1s heal']);
  expect(system).toBe(ZOOKEEPER);
  expect(chosen[0]![1]).toMatchObject({ plan: '1s heal', settings: { syncLimit: '20', initLimit: '30' } });
});

test.each([
  ['etcd --plan a.plan --plan b.plan', '--plan can be given only once'],
  ['etcd --plan missing.plan', "not 'missing.plan'"],
  ['etcd --scenario new-leader --seed x', "not 'x'"],
  ['etcd --scenario new-leader --record', '--record needs'],
  ['etcd all --servers 3', 'cannot be combined'],
  ['paxos all', 'Choose zookeeper'],
])('the arguments "%s" are refused', (args, reason) => {
  expect(() => readArguments(args.split(' '))).toThrow(reason);
});

test.each([
  'slow n1-n2 100ms',
  'clock n1 rate 2',
  'reset n1-n2',
  'crash n1 lose 1',
  'crash c1',
  'restart n1 from backup',
  'fire n2 election',
  'request n1 stop',
  'request c1 get x lease',
  'request c1 members n1,n2',
  'request c1 workload 400ms',
])('"%s" is refused by name', (line) => {
  expect(() => prepareJob(ETCD, { plan: `0s fire n1 election; 900ms ${line}` })).toThrow(`'900ms ${line}'`);
});

test.each([
  [{ scenario: 'figure-8-panels' }, 'starting disks'],
  [{ plan: '1s write x = 1 on n1; 1s write x = 2 on n2' }, 'different servers at the same time'],
  [{ plan: '2s heal', until: 1_000 }, 'after --until'],
  [{ network: { latency: '300ms' } }, 'latency'],
  [{ plan: '0s isolate n1; 0s fire n1 election' }, 'does not choose the first leader'],
])('%j is refused', (options, reason) => {
  expect(() => prepareJob(ETCD, options)).toThrow(reason);
});

test('a setting without a real counterpart is reported', () => {
  const { scenario } = prepareJob(ETCD, { settings: { checkQuorum: false, preVote: false, followers: 'forward' } });
  expect(listCaveats(ETCD, scenario)).toEqual([expect.stringContaining('checkQuorum')]);
});

test.each(['committedLogLimit', 'notificationMax', 'finalizeWait'])('%s is reported as the lab’s alone', (key) => {
  const { scenario } = prepareJob(ZOOKEEPER, { settings: { [key]: 400 } });
  expect(listCaveats(ZOOKEEPER, scenario)).toEqual([expect.stringContaining(key)]);
});

test('a fault during the first election is reported', () => {
  const { scenario } = prepareJob(ZOOKEEPER, { plan: '0s cut n1-n2; 0s pause n3; 100ms crash n4; 1s crash n5' });
  expect(listCaveats(ZOOKEEPER, scenario)).toEqual([
    expect.stringContaining('pause n3'),
    expect.stringContaining('crash n4'),
  ]);
});

test('times are scaled to the tick, and only a settled cluster is inspected', () => {
  const job = prepareJob(ZOOKEEPER, { settings: { tickTime: 100 }, plan: '1s crash n1; 3s restart n1; 3s heal' });
  expect(job).toMatchObject({ scale: 10, checkpoints: [3_000], until: 4_500 });
});
