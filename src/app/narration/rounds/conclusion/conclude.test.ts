import { expect, test } from 'vitest';
import { storyStrings } from '#app/narration/rounds/strings/en.ts';
import { parsePlan } from '#model/text.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tell, tellScenario } from '#testing/narration/story.ts';

async function conclude(
  plugin: ProtocolPlugin,
  id: string,
  plan: string,
  until = 8_000,
  config = {},
): Promise<Conclusion> {
  const { scenario } = presetOf(plugin, id);
  const changed = {
    ...scenario,
    config: { ...scenario.config, ...config },
    plan: parsePlan(plan.replaceAll(' / ', '\n')),
  };
  return (await tell(plugin, changed, until)).ending;
}

const STALE_WRITE = '1500ms partition n3,c1 | n1,n2 / 1510ms request c1>n3 put x 1';

test.each([
  [
    '700ms partition n1 | n2,n3',
    ['n1'],
    'n3 leads term 1, and n2 follows it. n1 is cut off and keeps raising its term.',
  ],
  [
    '700ms partition n3 | n1,n2',
    ['n3'],
    'n1 leads term 2. n3 still acts as a leader, but is cut off and cannot commit.',
  ],
  [
    '700ms cut n1>n3 / 700ms cut n2>n3',
    ['n1', 'n2', 'n3'],
    'n1 and n2 will start no election, because n3’s heartbeats still arrive, so no new write can commit.',
  ],
])('after %s, the headline says who is stuck and why', { tags: 'slow' }, async (plan, stuck, text) => {
  expect(await conclude(raft, 'election-and-write', plan)).toMatchObject({ name: 'Conclusion', text, stuck });
});

test.each([
  ['600ms request c1>n3 put x 1 / 616ms crash n3', 'committed', 'x = 1 survived its leader, n3'],
  [STALE_WRITE, 'lost', 'n3 was cut off, and the new leader'],
  ['700ms crash n1 / 700ms crash n2 / 710ms request c1>n3 put x 1', 'open', 'in the log of n3'],
  ['700ms request c1>n3 put x 1 / 705ms pause n3', 'open', 'the request can still reach n3'],
  ['700ms request c1>n3 put x 1 / 705ms crash n3', 'never-received', 'never received'],
])('after %s, the unacknowledged write is %s', { tags: 'slow' }, async (plan, fate, phrase) => {
  const { writes, lines } = await conclude(raft, 'election-and-write', plan);
  expect(writes).toMatchObject([{ op: 'c1.1', command: 'put x 1', told: 'unknown', fate }]);
  expect(lines[0]!.text).toContain(phrase);
});

test('a write whose entry is lost stays open while its client will retry it', { tags: 'slow' }, async () => {
  const plan = `${STALE_WRITE} / 1600ms pause c1`;
  const fateAfter = async (more: string): Promise<string> =>
    (
      await conclude(raft, 'election-and-write', plan + more, 8_000, {
        sessions: true,
        retryAfter: 300,
        giveUpAfter: 6_000,
      })
    ).writes[0]!.fate;
  expect(await fateAfter('')).toBe('open');
  expect(await fateAfter(' / 2500ms heal / 2700ms resume c1')).toBe('committed');
  expect(await fateAfter(' / 2500ms crash c1')).toBe('lost');
});

test.each([
  ['empty-disk', raft, 'unknown'],
  ['votes-doubled', twoPhase, 'unknown'],
  ['persist-off', ring, 'lost'],
])(
  'in %s, an acknowledgement does not make the write count as committed',
  { tags: 'slow' },
  async (id, plugin, fate) => {
    const { writes, failed } = (await tellScenario(plugin, id)).ending;
    expect(writes).toMatchObject([{ told: 'ok', fate }]);
    expect(failed).not.toEqual([]);
  },
);

test('a ZAB server that cannot join is named', { tags: 'slow' }, async () => {
  const { ending } = await tellScenario(zab, 'zk-1732');
  expect(ending).toMatchObject({ leader: 'n3', stuck: ['n1'], text: expect.stringContaining('n1 could not serve') });
});

test.each([
  ['stale-read', zab],
  ['new-then-old', ring],
])('the anomalous read of %s is reported', { tags: 'slow' }, async (id, plugin) => {
  const { rounds, ending } = await tellScenario(plugin, id);
  expect(rounds.map(({ text }) => text).join()).toContain('That read is stale');
  expect(ending.failed).toContain('linearizability');
});

test('another subject says what its client was told, and that its server is paused', { tags: 'slow' }, async () => {
  const { lines } = await conclude(etcdLock, 'two-clients', '50ms pause n1 / 3s request c1 lock x', 4_000);
  expect(lines).toEqual([
    { kind: 'clients', text: 'c1’s lock request for x got no result so far. c1 last contacted n1, which is paused.' },
  ]);
});

test('a planned write that never finds a leader is accounted for', { tags: 'slow' }, async () => {
  const plan = '550ms crash n2,n3 / 600ms request c1>leader put x 1';
  const { lines } = await conclude(raft, 'election-and-write', plan);
  expect(lines).toEqual([{ kind: 'open', text: 'c1’s write x = 1 waits for a leader that can serve it.' }]);
});

test.each([
  ['125ms request n3 vote no', 'The transaction is aborted, because n3 voted no.'],
  ['125ms crash n1', 'The transaction is aborted, because n1 crashed before n2, n3 and n4 had voted.'],
])('after %s, only participants that were asked have voted', async (line, text) => {
  const plan = `100ms request c1>n1 put x 1; put y 2; put z 3 / ${line}`;
  expect(await conclude(twoPhase, 'all-or-nothing', plan)).toMatchObject({ text });
});

test('a run that is cut short says so, and still accounts for its writes', async () => {
  const { name, writes } = await conclude(raft, 'election-and-write', '600ms request c1>n3 put x 1', 620);
  expect([name, writes[0]!.fate]).toEqual([storyStrings.en.ending.stopped, 'open']);
});
