import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { sum } from '#base/numbers.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { tell } from '#testing/narration/story.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { sample } from '#testing/vitest/sample.ts';
import { tellBranch, tellRun } from './tell-run.ts';

function scenarioOf(plugin: ProtocolPlugin, parts: ScenarioParts) {
  const { scenario, loadErrors } = assemble(plugin, parts);
  expect(loadErrors).toEqual([]);
  return scenario;
}

const ETCD_TIMEOUTS = { electionTimeout: 1_000, heartbeat: 100, sessions: false };

/** dub-2 is the leader before the first of these lines. */
function raftWith(lines: readonly string[], cluster: ScenarioParts = THREE_REGIONS) {
  return scenarioOf(raft, { ...cluster, settings: ETCD_TIMEOUTS, plan: ['10ms fire dub-2 election', ...lines] });
}

async function faultsIn(lines: readonly string[], until: Millis = 800, cluster?: ScenarioParts) {
  const { rounds } = await tell(raft, raftWith(lines, cluster), until);
  return rounds.filter(({ kind }) => kind === 'fault');
}

describe('a fault names the sites that it strikes', () => {
  test.each([
    ['crash Dublin', 'Dublin goes down, with dub-2, the leader, and dub-1.'],
    ['crash Frankfurt', 'Frankfurt goes down, with fra-1 and fra-2.'],
    ['crash Frankfurt,Virginia', 'Frankfurt goes down, with fra-1 and fra-2. Virginia goes down, with iad-1.'],
    ['crash fra-1,fra-2', 'fra-1 and fra-2 crash.'],
    ['partition Dublin | Frankfurt,Virginia', 'The network splits, separating Dublin from Frankfurt and Virginia.'],
    [
      'partition Virginia,dub-1 | Frankfurt,dub-2',
      'The network splits, separating Virginia and dub-1 from Frankfurt and dub-2.',
    ],
    ['isolate Dublin', 'The network splits, separating Dublin from Frankfurt and Virginia.'],
    ['cut Frankfurt-Dublin', 'Messages between Frankfurt and Dublin no longer get through.'],
    ['cut fra-1-dub-1', 'Messages between fra-1 and dub-1 no longer get through.'],
    [
      'slow Frankfurt-Dublin 125ms',
      'Messages between Frankfurt and Dublin now take 125 ms. That is a round trip of 250 ms.',
    ],
    ['slow Frankfurt>Dublin 125ms', 'Messages from Frankfurt to Dublin now take 125 ms.'],
    ['latency 20ms', 'Messages now take at least 20 ms.'],
  ])('%s', async (line, text) => {
    expect((await faultsIn([`600ms ${line}`])).map((round) => round.text)).toEqual([text]);
  });

  test('a site’s restart is one sentence, and its servers’ recoveries are details', async () => {
    const [, back] = await faultsIn(['600ms crash Dublin', '700ms restart Dublin']);
    expect(back).toMatchObject({
      name: 'Site back',
      text: 'Dublin comes back, and dub-1 and dub-2 restart with what they had on disk.',
    });
    expect(back!.details!.join(' ')).toMatch(/dub-2 restarts?\. (?:It|Each) keeps/);
  });

  test('a site is not back while one of its servers is down', async () => {
    const [, restart] = await faultsIn(['600ms crash Dublin', '700ms restart dub-1']);
    expect(restart!.text).toMatch(/^dub-1 restarts\./);
  });

  test('a click on a site is one round', async () => {
    const lab = await idleLab(raft, raftWith([]));
    await goTo(lab, 600);
    for (const line of ['crash zone:Dublin', 'restart zone:Dublin']) await lab.choose(parse(line));
    const { rounds } = await tellBranch(lab.store.getState().branch, 'en');
    expect(rounds.slice(-2).map(({ name }) => name)).toEqual(['Site down', 'Site back']);
    lab.dispose();
  });

  test.each(LANGUAGES)('in %s, the sentence names the site and both of its servers', async (language) => {
    const scenario = raftWith(['600ms crash Dublin']);
    const { moments } = await tell(raft, scenario, 600);
    const { rounds } = await tellRun(raft, { version: 1, scenario, script: [], length: moments.length - 1 }, language);
    expect(rounds.at(-1)!.text).toMatch(/^Dublin .*dub-2.*dub-1/);
  });
});

test('more than four named servers are counted', async () => {
  const servers = ['fra-1', 'fra-2', 'fra-3', 'dub-1', 'dub-2', 'dub-3'];
  const [round] = await faultsIn(['600ms isolate dub-2'], 800, { servers });
  expect(round!.text).toBe('The network splits, separating dub-2 from 5 other servers and c1.');
});

test.each([
  ['crash Frankfurt,Dublin', 'Frankfurt and Dublin were down, so only 1 of 5 servers was running'],
  ['partition Virginia,c1 | Frankfurt,Dublin', 'c1 reached only Virginia, which was cut off from the majority'],
])(
  'after “%s”, the conclusion names the sites as the cause of a failed write',
  { tags: 'slow' },
  async (fault, cause) => {
    const { ending } = await tell(raft, raftWith([`600ms ${fault}`, '700ms request c1>iad-1 put x 1']), 12_000);
    expect(ending.text).toContain(cause);
  },
);

const FIRST_WRITES: readonly (readonly [ProtocolPlugin, string, ScenarioParts['settings']])[] = [
  [raft, 'hold request c1 put x 1', ETCD_TIMEOUTS],
  [paxos, 'request c1>fra-1 propose tea', {}],
  [multiPaxos, 'hold request c1 put x 1', {}],
  [zab, 'hold request c1 put x 1', {}],
  [twoPhase, 'hold request c1 put x 1; put y 2', {}],
  [ring, 'request c1>fra-1 put x 1', {}],
];

const NAMED_WRITES = FIRST_WRITES.map(([plugin, line, settings]) => ({
  name: plugin.protocol.name,
  plugin,
  line,
  settings,
}));

test.each(sample('rounds in regions', NAMED_WRITES, { oneIn: 5 }))(
  '$name: a start and one write take at most a quarter more rounds in three regions',
  { tags: 'slow' },
  async ({ plugin, line, settings }) => {
    const countRounds = async (cluster: ScenarioParts): Promise<number> => {
      const plan = [`10ms ${line}`];
      const seeds = Array.from({ length: 10 }, (_, index) => index + 1);
      const runs = seeds.map((seed) => tell(plugin, scenarioOf(plugin, { ...cluster, seed, settings, plan }), 3_500));
      const told = await Promise.all(runs);
      for (const { ending } of told) expect(ending.writes.map(({ told }) => told)).toEqual(['ok']);
      return sum(told.map(({ rounds }) => rounds.length));
    };
    const servers = Object.values(THREE_REGIONS.servers).flat();
    const usual = await countRounds({ servers, network: { latency: '8-20ms' } });
    expect(await countRounds(THREE_REGIONS)).toBeLessThanOrEqual(1.25 * usual);
  },
);
