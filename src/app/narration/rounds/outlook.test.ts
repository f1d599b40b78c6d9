/** The sentences of the outlook in particular situations. Each protocol's own tests check them by simulation. */
import { describe, expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Round } from '#model/story/story.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { tell, tellScenario } from '#testing/narration/story.ts';

const PLUGINS: { readonly [name: string]: ProtocolPlugin } = {
  raft,
  paxos,
  zab,
  'multi-paxos': multiPaxos,
  'two-phase': twoPhase,
  'three-phase': threePhase,
};
const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const CALM = presetNamed(raft, 'election-and-write')!.scenario;

/** The round of the last fault. The lines of the plan are separated by ' / '. */
async function lastFault(protocol: string, lines: string, changes: Partial<Scenario> = {}): Promise<Round> {
  const plan = parsePlan(lines.replaceAll(' / ', '\n'));
  const nodes = { servers: FIVE.slice(0, 3), clients: ['c1', 'c2'], disks: {}, network: DEFAULT_NETWORK };
  const scenario = { protocol, config: {}, off: [], seed: 1, ...nodes, ...changes, plan };
  const { rounds } = await tell(PLUGINS[protocol]!, scenario, plan.at(-1)![0]);
  return rounds.findLast(({ action }) => action !== undefined)!;
}

const outlookOf = async (...run: Parameters<typeof lastFault>) => (await lastFault(...run)).outlook;

describe('after a disk is replaced', () => {
  const WRITE = '500ms backup n1 / 600ms request c1 put x 1 / 900ms crash n1 / 910ms restart n1';
  const PROPOSE = '10ms backup n1 / 30ms request c1>n2 propose tea / 900ms crash n1 / 910ms restart n1';

  test.each([
    ['raft', `1ms fire n3 election / ${WRITE} empty`, 'its vote for n3 in term 1 and log entries 1 and 2'],
    ['raft', `1ms fire n3 election / ${WRITE} from backup`, 'log entry 2'],
    ['paxos', `${PROPOSE} empty`, 'its vote for tea in ballot 1:n2'],
    ['paxos', `${PROPOSE} from backup`, 'its vote for tea in ballot 1:n2'],
    ['zab', `${WRITE} empty`, 'its history up to 1.1 and the record that it accepted epoch 1'],
    ['multi-paxos', `1ms fire n3 election / ${WRITE} from backup`, 'its vote in one slot'],
  ])('%s says what was lost and predicts nothing: %s', async (protocol, plan, lost) => {
    const changes = protocol === 'paxos' ? {} : { config: { sessions: false } };
    const { text, details } = await lastFault(protocol, plan, changes);
    expect(text).toContain(` has lost ${lost}, and `);
    expect(details).toBeUndefined();
    expect(await outlookOf(protocol, `${plan} / 1s crash n2`, changes)).toBe(
      'n1 lost data that the protocol relies on, so the lab cannot predict what happens next.',
    );
  });

  test('the outlook stays if the backup is up to date', async () => {
    const round = await lastFault('raft', '700ms backup n1 / 710ms crash n1 / 720ms restart n1 from backup', CALM);
    expect(round).toMatchObject({
      text: 'n1 restarts from an old backup. It keeps term 1, its vote and its log up to entry 1, forgets its commit index, and is a follower.',
      outlook: expect.stringMatching(/can commit/),
    });
  });
});

describe('the outlook counts the current voters', () => {
  const GROW = '1ms fire n1 election / 500ms crash n3 / 600ms request c1 add n4';

  test.each([
    ['raft', 'voters'],
    ['multi-paxos', 'members'],
  ])('of %s', { tags: 'slow' }, async (protocol, setting) => {
    const spares = { servers: FIVE, config: { [setting]: 'n1,n2,n3' } };
    expect(await outlookOf(protocol, GROW, spares)).toBe('n1 and n2 are a majority and can commit writes.');
    expect(await outlookOf(protocol, `${GROW} / 620ms crash n2`, spares)).toBeUndefined();
    expect(await outlookOf(protocol, `${GROW} / 1500ms crash n2`, spares)).toBe(
      'n2 and n3 still count as voters, so a majority is 3 of 4. With only n1 and n4, no new write can commit.',
    );
    expect(
      await outlookOf(protocol, '1ms fire n1 election / 1s request c1 remove n5 / 2s crash leader', { servers: FIVE }),
    ).toBe('n2, n3 and n4 are a majority and can elect a leader.');
  });

  test('of ZAB, without its observers', async () => {
    expect(await outlookOf('zab', '600ms crash n2', { config: { observers: 'n1' } })).toBe(
      'n2 still counts as a voter, so a majority is 2 of 2. With only n3, no new write can commit.',
    );
  });
});

describe('Paxos with initial disks', () => {
  const vote = (vBal: string, vVal: string, promised = vBal) => ({ vBal, vVal, promised });

  test('says that a chosen value stays chosen', async () => {
    const disks = { n1: vote('1.3', 'A'), n2: vote('1.3', 'A') };
    expect(await outlookOf('paxos', '5ms crash n1', { disks })).toMatch(
      /^A majority has accepted A, .* would find A\.$/,
    );
  });

  test('says so too after rival votes that none of the earlier ballots could have chosen', async () => {
    const disks = {
      n1: vote('1.1', 'A', '4.1'),
      n2: vote('2.1', 'B'),
      n3: vote('3.1', 'C'),
      n4: vote('4.1', 'A'),
      n5: { promised: '4.1' },
    };
    expect(
      await outlookOf('paxos', '10ms request c1>n5 propose D / 300ms crash n1', { servers: FIVE, disks }),
    ).toContain('no other value can ever be chosen');
  });

  test.each([
    ['a higher vote contradicts it', { n1: vote('1.1', 'A'), n2: vote('1.1', 'A', '2.3'), n3: vote('2.3', 'B') }],
    ['its ballot has two values', { n1: vote('1.1', 'A'), n2: vote('1.1', 'A'), n3: vote('1.1', 'B') }],
  ])('does not say so if %s', async (_, disks) => {
    expect(await outlookOf('paxos', '5ms crash n1', { disks })).toMatch(/^Every running proposer .* can succeed\.$/);
  });
});

describe('without a working leader, the outlook names the real obstacle', () => {
  test.each([
    [
      '700ms cut n1>n3 / 700ms cut n2>n3',
      'n1 and n2 will start no election, because n3’s heartbeats still arrive, so no new write can commit.',
    ],
    ['700ms clock n1 rate 0.5 / 710ms crash n3', 'but n1’s clock runs at the wrong speed'],
    ['700ms hold n3>n1 / 900ms crash n3', 'n1 and n2 are a majority and can elect a leader.'],
    ['10ms cut n1>n2', 'but some links are not working'],
  ])('after %s', async (plan, text) => expect(await outlookOf('raft', plan, CALM)).toContain(text));

  test('with check-quorum', async () => {
    expect(await outlookOf('raft', '1ms fire n3 election / 300ms cut n1>n3 / 300ms cut n2>n3')).toContain(
      'n1 and n2 will start no election until n3 steps down',
    );
  });

  test('if the isolated leader has a slow clock', { tags: 'slow' }, async () => {
    const { rounds } = await tellScenario(raft, 'lease-clock-skew');
    expect(rounds.find(({ kind }) => kind === 'fault')!.outlook).toMatch(
      /^n2, n3, n4 and n5 are a majority and can elect a leader\. .* n1’s clock is slow/,
    );
  });
});

test.each([
  ['raft', 'put x 1'],
  ['multi-paxos', 'put x 1'],
  ['zab', 'put x 1'],
  ['paxos', 'propose tea'],
])('the outlook of %s says that a client cannot reach its server', { tags: 'slow' }, async (protocol, command) => {
  const request = `600ms request c1>n1 ${command}`;
  expect(await outlookOf(protocol, `590ms cut c1-n1 / ${request}`)).toContain(
    'c1 will send a request to n1, but the link between them is not working.',
  );
  expect(await outlookOf(protocol, `${request} / 601ms crash n1`)).toContain('c1 is waiting for n1, which is down.');
  expect(await outlookOf(protocol, `${request} / 601ms crash n2`)).not.toContain('c1');
});

test.each(['two-phase', 'three-phase'])(
  'the outlook of %s says that a client cannot reach the coordinator',
  async (protocol) => {
    const request = '100ms request c1>n1 put x 1';
    expect(await outlookOf(protocol, `50ms crash n1 / ${request}`)).toBe('No new transaction can start without n1.');
    expect(await outlookOf(protocol, `50ms cut c1-n1 / ${request}`)).toContain('c1 will send a request to n1, but');
  },
);

test('Paxos without back-off promises no result', async () => {
  expect(await outlookOf('paxos', '10ms crash n3', { off: ['back-off'] })).toMatch(/^n1 and n2 .* keep preempting/);
});
