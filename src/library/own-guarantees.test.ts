/**
 * FIFO links and `eventually` mean the same in every command.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { explore, fuzz, loadProtocol, run, verify } from './index.ts';

const numbered = (fifo: boolean): string =>
  ownFile(`fifo: ${fifo}, servers: 2, faults: ['latency', 'pause'],
    start(node) { for (const n of [1, 2, 3]) node.send(node.others, { type: 'Number', n }); },
    messages: { Number({ state }, { n }) { state.data.isLate = n < state.n; state.n = n; } },
    properties: { Ordered: (servers) => Object.values(servers).every(({ data }) => !data.isLate) },`);

test.each([true, false])('with fifo: %s, all commands agree on whether messages keep their order', async (fifo) => {
  const protocol = await loadProtocol(numbered(fifo));
  const results = [
    run(protocol, { plan: '1ms delay n1>n2#1 200ms' }),
    await verify(protocol, { Random: { random: 10 } }, { graded: false }),
    await fuzz(protocol, { runs: 10 }),
    await explore(protocol),
  ];
  expect(results.map(({ ok }) => ok)).toEqual([fifo, fifo, fifo, fifo]);
});

/** The servers spread the highest number, periodically or only once. */
const gossip = (merges: boolean, periodMs: number | null): string =>
  ownFile(`application: { commands: ['add'] }, persistent: ['n'], recoversWithin: 400,
    start(node) { node.setTimer('tell', 0); },
    request(node, request) { node.state.n++; node.persist(); node.reply(request); node.setTimer('tell', 0); },
    timers: { tell(node) {
      node.send(node.others, { type: 'Tell', n: node.state.n });
      if (${periodMs}) node.setTimer('tell', ${periodMs});
    } },
    messages: { Tell({ state }, { n }) { if (${merges}) state.n = Math.max(n, state.n); } },
    eventually: { Same: (servers) => new Set(Object.values(servers).map(({ n }) => n)).size === 1 },`);

const SPLIT = '10ms partition n1 | n2,n3\n20ms request c1>n1 add';

test.each([
  ['holds', 'gossip resumes after a long partition', 100, `${SPLIT}\n1s heal`],
  [
    'holds',
    'a slow message outlasts its fault',
    100,
    '10ms latency 300-400ms\n20ms request c1 add\n30ms latency 8-20ms',
  ],
  ['holds', 'the run comes to rest in agreement', null, '20ms request c1 add'],
  ['violated', 'the run comes to rest without agreement', null, `${SPLIT}\n1s heal`],
  ['violated', 'the next gossip is too late', 60_000, `${SPLIT}\n1s heal`],
  ['not-checked', 'the partition lasts', 100, SPLIT],
  ['not-checked', 'a server stays down', 100, '10ms crash n3'],
  ['not-checked', 'the run ends too soon', 100, `${SPLIT}\n1900ms heal`],
])('the state of an eventual property is “%s” if %s', async (state, _why, periodMs, plan) => {
  expect(run(await loadProtocol(gossip(true, periodMs)), { plan, until: 2_000 }).properties['Same']).toBe(state);
});

test.each([true, false])(
  'random runs check an eventual property, and explore says that it does not (merges: %s)',
  async (merges) => {
    const protocol = await loadProtocol(gossip(merges, 100));
    const tests = { Late: { plan: '2900ms request c1 add' }, Random: { random: 6 } };
    const found = merges ? null : 'Same';
    expect((await verify(protocol, tests, { graded: false })).tests.map(({ property }) => property)).toEqual([
      found,
      found,
    ]);
    expect(await fuzz(protocol, { runs: 6 })).toMatchObject({ properties: { Same: merges ? 'holds' : 'violated' } });
    expect(await explore(protocol, { servers: 2, clients: 1 })).toMatchObject({ properties: { Same: 'not-checked' } });
  },
);
