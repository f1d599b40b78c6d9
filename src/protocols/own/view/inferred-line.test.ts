/** @module-tag slow */
import { expect, test } from 'vitest';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { traceUntil } from '#model/trace.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { tellOwnRun } from '#testing/own-protocols/own-runs.ts';

async function tell(fields: string, plan = '') {
  const plugin = await loadOwnPlugin(ownFile(`servers: 2, persistent: ['n'], ${fields}`));
  return tellOwnRun(plugin, plugin.setUp({ plan }, false));
}

const onPrepare = (code: string) => `start(node) { if (node.id === 'n1') node.send('n2', { type: 'Prepare' }); },
messages: { Prepare(node) { ${code} }, Vote() {}, Ask: (node, _, from) => node.send(from, { type: 'Vote' }) },
timers: { ask(node) { node.send('n1', { type: 'Ask' }); node.setTimer('ask', 100); } },`;
const VOTE = "node.send('n1', { type: 'Vote' });";

test.each([
  [0, ''],
  [1, 'It sends Vote to n1. '],
  [2, 'It sends Vote to n1. It syncs a write to disk. '],
])('a crash after %i calls tells what the step did until then', async (cut, done) => {
  const { plugin, scenario } = (await tell(onPrepare(`${VOTE} node.persist();`))).branch;
  const trace = traceUntil(scenario, [[2, 1, { type: 'deliver', packet: 'n1>n2#1', cut }]], 3);
  const [round] = (await tellRun(plugin, trace, 'en')).rounds;
  expect(round!.text).toBe(`n2 receives Prepare from n1. ${done}n2 crashes in the middle of a step.`);
});

test('a step that sends a message also tells its changes in memory', async () => {
  const { texts } = await tell(onPrepare(`node.state.data.until = 300; ${VOTE}`));
  expect(texts).toEqual(['n2 receives Prepare from n1, sets data.until to 300 and responds with Vote.']);
});

test('a retry and its response are narrated once', async () => {
  expect((await tell(onPrepare("node.setTimer('ask', 100);"))).texts.slice(1)).toEqual([
    'n2’s ask timer fires, and it sends Ask to n1.',
    'n1 receives Ask from n2 and responds with Vote.',
  ]);
});

test('a transition is narrated however often its handler has run', async () => {
  const { texts } = await tell(`start(node) { node.state.data.peer = 'alive'; node.setTimer('probe', 100); },
timers: { probe(node) { if (++node.state.n === 20) node.state.data.peer = 'dead'; node.setTimer('probe', 100); } },`);
  expect(texts).toContain('The probe timers of n1 and n2 fire, and they set data.peer to dead.');
});

test('a heartbeat that is fired manually is narrated by its messages', async () => {
  const fields = `${onPrepare('')} start: (node) => node.setTimer('ask', 100),`;
  const { plugin, scenario } = (await tell(fields)).branch;
  const trace = traceUntil(scenario, [[2, 1, { type: 'fire', node: 'n2', timer: 'ask' }]], 3);
  expect((await tellRun(plugin, trace, 'en')).rounds[0]!.text).toBe('n2’s ask timer fires. It sends Ask to n1.');
});

test('a report has both the server’s status and a state field of that name', async () => {
  const { plugin, moments } = (await tell("start(node) { node.state.status = 'idle'; },")).branch;
  expect(plugin.report(moments.at(-1)!.world.nodes['n1']!, 'n1')).toMatchObject({
    status: 'up',
    'state.status': 'idle',
  });
});
