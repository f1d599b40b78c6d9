/** @module-tag slow */
import { expect, test } from 'vitest';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { traceUntil } from '#model/trace.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { liesText } from './view/lies.ts';

/** n1 gives an order to three lieutenants. `lie` is what it does instead if it is Byzantine. */
async function playOrders(lie: string, byzantine: readonly string[] = ['n1']) {
  const plugin = await loadOwnPlugin(
    ownFile(`servers: 4, byzantine: 1,
      start(node) { if (node.id === 'n1') node.setTimer('order', 10); },
      timers: { order(node) {
        if (node.isByzantine) { ${lie} } else node.send(node.others, { type: 'Order', value: 'attack' });
      } },
      messages: { Order(node, message) { node.state.data = message; }, Gossip() {} },
      scenarios: { Orders: { plan: '', byzantine: ${JSON.stringify(byzantine)} } },`),
  );
  const { scenario, until } = plugin.scenarios[0]!;
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), 100)];
  const { world } = moments.at(-1)!;
  const { rounds } = await tellRun(plugin, traceUntil(scenario, [], world.seq), 'en');
  const { en: stage } = await plugin.stageView!();
  const sent = moments.flatMap(({ effects }) => effects.filter((effect) => effect.type === 'send'));
  return {
    story: rounds.map(({ text }) => text),
    labels: Object.fromEntries(sent.map(({ to, message }) => [to, stage.message(message)])),
    report: (node: string) => plugin.report(world.nodes[node]!, node),
  };
}

const EQUIVOCATE = `node.send(['n2', 'n3'], { type: 'Order', value: 'attack' });
  node.send('n4', { type: 'Order', value: 'retreat' });`;

test('of an equivocating server’s messages, only the altered one is drawn and narrated as a lie', async () => {
  const { story, labels } = await playOrders(EQUIVOCATE);
  expect(labels).toEqual({
    n2: { text: 'attack' },
    n3: { text: 'attack' },
    n4: { text: 'lie: value retreat', isLie: true },
  });
  expect(story[0]).toBe('n1 lies to n4: its Order has value “retreat”, not “attack”, which it sends to n2 and n3.');
});

test('the receiver of a lie gets only the message', async () => {
  const { report } = await playOrders(EQUIVOCATE);
  expect(report('n4')['data']).toEqual({ value: 'retreat' });
});

test('invented and withheld messages are narrated', async () => {
  const { story, labels } = await playOrders(`node.send('n2', { type: 'Gossip' });`);
  expect(labels).toEqual({ n2: { text: 'lie', isLie: true } });
  expect(story[0]).toBe(
    'n1’s Gossip to n2 is one that a correct server would not send. n1 withholds its Order from n2, n3 and n4.',
  );
});

test.each([
  [
    'a Byzantine server that sends the correct messages',
    `node.send(['n4', 'n3', 'n2'], { value: 'attack', type: 'Order' });`,
    ['n1'],
  ],
  ['a server that the scenario does not make Byzantine', EQUIVOCATE, ['n2']],
])('%s tells no lie', async (_title, lie, byzantine) => {
  const { story, labels } = await playOrders(lie, byzantine);
  expect(labels).toEqual({ n2: { text: 'attack' }, n3: { text: 'attack' }, n4: { text: 'attack' } });
  expect(story[0]).toBe('n1’s order timer fires, and it sends Order (attack) to the other servers.');
});

test.each([
  [`byzantine: 1, scenarios: { A: { plan: '', byzantine: ['n7'] } },`, /there is no node n7/],
  [`scenarios: { A: { plan: '', byzantine: ['n1'] } },`, /none of its servers can lie/],
])('a scenario with impossible liars is refused: %s', async (fields, message) => {
  await expect(loadOwnPlugin(ownFile(fields))).rejects.toThrow(message);
});

test('the altered fields that a lie does not name are counted', () => {
  const changes = ['a', 'b', 'c'].map((field) => ({ field, sent: 1, correct: 2 }));
  expect(liesText('n1', { lies: [{ kind: 'altered', type: 'Order', to: ['n2'], changes, spared: [] }] }, 'en')).toBe(
    'n1 lies to n2: its Order has a “1”, not “2” and b “1”, not “2”. It also alters 1 other field.',
  );
});
