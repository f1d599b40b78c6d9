/** @module-tag slow */
import { expect, test } from 'vitest';
import { correctionsAfter } from '#app/share/older-formats.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { playUntil } from '#testing/languages/run-texts.ts';

/** Every 10 ms, n1 sends ten messages to n2 and one to n3. */
const SENDER = ownFile(`servers: 3,
start(node) { if (node.id === 'n1') node.setTimer('beat', 10); },
timers: { beat(node) {
  for (let i = 0; i < 10; i++) node.send('n2', { type: 'Beat' });
  node.send('n3', { type: 'Beat' });
  node.setTimer('beat', 10);
} },
messages: { Beat() {} },`);

test.each([
  [15, 'pause n2', ['n2']],
  [15, 'hold n1>n2', ['n2']],
  [14, 'pause n2', ['n2', 'n3']],
])('in format %i, "%s" makes a user’s protocol lose the messages for %j', async (format, fault, receivers) => {
  const plugin = await loadOwnPlugin(SENDER);
  const { scenario } = plugin.setUp({ plan: `1ms ${fault}` }, false);
  const uncorrected = correctionsAfter(plugin.protocol, format);
  const { moments } = playUntil(plugin, { ...scenario, uncorrected }, 2_500, 1_000);
  expect(new Set(moments.flatMap(({ losses }) => losses.map(({ packet }) => packet.to)))).toEqual(new Set(receivers));
});
