import { expect, test } from 'vitest';
import { assembleNew } from '#app/share/start-problem.ts';
import { linksWithin } from '#kernel/partitions.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { wasPlanned } from '#model/world.ts';
import { measureStore, playStore } from '#testing/subjects/store-run.ts';
import plugin from './index.ts';
import { findIdleFaults } from './measured/idle-faults.ts';
import { zoneOf } from './node/zones.ts';
import { storeScenario } from './scenarios/scenarios.ts';

const SETTINGS = { zones: 3, shards: 2, check: false };

/** The choices that the plan's lines became. */
function choicesOf(plan: string, until = 10): readonly string[] {
  const moments = playStore(storeScenario(SETTINGS, plan), until);
  return moments
    .filter(({ world }, seq) => seq > 0 && wasPlanned(world, moments[seq - 1]!.world))
    .map(({ choice, refused }) => print(choice!) + (refused === null ? '' : ' (refused)'));
}

function problemOf(line: string, settings: Scenario['config'] = SETTINGS): string | undefined {
  const [error] = assembleNew(plugin, { settings, plan: [`1s ${line}`] }).loadErrors;
  return error !== undefined && 'detail' in error ? error.detail.en : error?.kind;
}

test('routers and copies take the zones in turn, and the other nodes are in none', () => {
  const { config, servers } = storeScenario({ zones: 2, shards: 1, cache: true });
  expect(servers.map((node) => `${node} ${zoneOf(node, config)}`).join(', ')).toBe(
    'lb1 null, r1 z1, r2 z2, r3 z1, cache null, s1a z1, s1b z2, s1c z1, monitor null',
  );
});

test('only messages between two zones take zoneLatency, and a slowed link overrides it', () => {
  const scenario = storeScenario({ ...SETTINGS, zoneLatency: 20, rate: 50 }, '0s slow s1a-s1b 7ms');
  const delays = { slowed: new Set<number>(), between: new Set<number>(), other: new Set<number>() };
  for (const { packet } of playStore(scenario, 800)) {
    if (packet === null) continue;
    const [from, to] = [packet.from, packet.to].map((node) => zoneOf(node, scenario.config));
    const isSlowed = [packet.from, packet.to].toSorted().join() === 's1a,s1b';
    delays[isSlowed ? 'slowed' : from !== null && to !== null && from !== to ? 'between' : 'other'].add(
      packet.due - packet.sent,
    );
  }
  expect(delays).toEqual({ slowed: new Set([7]), between: new Set([20]), other: new Set([1, 2]) });
});

test.each([
  ['1 crash zone:z2', ['crash r2', 'crash s1b', 'crash s2b']],
  ['1 crash s1b\n2 crash zone:z2, r1', ['crash s1b', 'crash r2', 'crash s2b', 'crash r1']],
  ['1 pause r3,s1c\n2 resume zone:z3', ['pause r3', 'pause s1c', 'resume r3', 'resume s1c']],
  ['1 restart zone:z1', ['restart zone:z1 (refused)']],
  ['1 crash r1\n1 pause r1,r2', ['crash r1', 'pause r1 (refused)', 'pause r2']],
  ['1 request zone:z1 slowdown 2', ['request s1a slowdown 2', 'request s2a slowdown 2']],
  ['1 partition zone:z2 | zone:z1,lb1', ['partition r2,s1b,s2b | r1,s1a,s2a,lb1']],
  ['1 partition s1b | zone:z1,zone:z2', ['partition s1b | r1,s1a,s2a,r2,s2b']],
  ['1 partition zone:z2 | r1,r2,r3,s1b', ['partition r2,s1b,s2b | r1,r3']],
  ['1 cut r1-zone:z1', ['cut r1-s1a,r1-s2a']],
])('the plan %j becomes %j', (plan, expected) => {
  expect(choicesOf(plan)).toEqual(expected);
});

test('the aliases of a list are resolved together, and a follower is never the leader', () => {
  const [leader, follower, next] = choicesOf('600 crash leader:s1,follower:s1\n601 crash follower:s1', 610);
  expect(new Set([leader, follower, next])).toEqual(new Set(['crash s1a', 'crash s1b', 'crash s1c']));
  expect(follower! < next!).toBe(true);
});

test('a measured run marks each node of a zone, together with the line', () => {
  const { marks } = measureStore(storeScenario({ ...SETTINGS, rate: 5 }, '50 crash zone:z3'), 100);
  expect(marks.flatMap((mark) => (mark.kind === 'plan' ? `${print(mark.choice)}: ${print(mark.line!)}` : []))).toEqual([
    'crash r3: crash zone:z3',
    'crash s1c: crash zone:z3',
    'crash s2c: crash zone:z3',
  ]);
});

test.each([
  ['crash zone:z1,follower:s2', undefined],
  ['slow zone:z1-zone:z2 80ms', undefined],
  ['crash zone:z4', 'there is no zone z4; raise the setting zones, or use one of: zone:z1, zone:z2, zone:z3'],
  ['crash follower:s3', 'there is no shard s3; use one of: s1, s2'],
  ['crash s1a,s9a', expect.stringContaining('there is no node s9a; use one of: lb1, ')],
  ['crash backup:s1', "'backup:s1' is not a node; write s1a or c1"],
  ['cut s1a', "'s1a' is not a link; write s1a>s1b (one way) or s1a-s1b (both ways)"],
  ['partition zone:z1', 'a partition needs at least two groups; write partition s1a,s1b | s1c,s2a,s2b'],
  ['fire zone:z1 election', 'zone:z1 stands for several nodes, but a single node is needed here'],
  ['request s1a,r1 slowdown 2', expect.stringContaining('is not a command for r1')],
  ['request zone:z1 backup', expect.stringContaining('write: request monitor backup')],
])('the line “%s” has the problem %j', (line, expected) => {
  expect(problemOf(line)).toEqual(expected);
});

test('zones that would be empty are refused', () => {
  expect(problemOf('heal', { zones: 4 })).toContain('some of the 4 zones would be empty');
});

test('a fault is called idle exactly if its link carries no messages in a busy store', () => {
  const scenario = storeScenario({ shards: 2, routers: 2, copies: 2, cache: true, readFrom: 'any', rate: 150 });
  const used = new Set(playStore(scenario, 500).map(({ packet }) => `${packet?.from}>${packet?.to}`));
  const links = linksWithin([[...scenario.servers, ...scenario.clients]]);
  const isIdle = (link: string) =>
    findIdleFaults(scenario, {
      marks: [{ at: 0, kind: 'plan', choice: { type: 'cut', links: [link] }, skipped: false }],
    }).length > 0;
  expect(links.filter(isIdle)).toEqual(links.filter((link) => !used.has(link)));
});
