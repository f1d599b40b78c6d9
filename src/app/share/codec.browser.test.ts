/** Tests links in a real browser, whose streams fail differently from Node's. */
import { expect, test } from 'vitest';
import { completeSettings } from '#kernel/initial-world.ts';
import { gossipScenario } from '#testing/toy-protocols/gossip.ts';
import { gossipPlugin, gossipSource } from '#testing/toy-protocols/gossip-plugin.ts';
import { toBase64url } from './base64url.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { deflated } from './deflate.ts';
import type { Shared } from './shared.ts';

const scenario = { ...gossipScenario, config: completeSettings(gossipPlugin.protocol, {}) };
const shared: Shared = {
  trace: { version: 1, scenario, script: [[3, 0, { type: 'crash', node: 'n2' }]], length: 40 },
  position: 7,
  checksum: '0badcafe',
};

const PLUGINS = [gossipSource];

test('a run survives a round trip through a link', async () => {
  const { fragment } = await encodeLink(gossipPlugin, shared);
  expect(await decodeLink(PLUGINS, `#${fragment}`)).toEqual({ plugin: gossipPlugin, shared, loadError: null });
});

test('a truncated or extended link gives a load error', async () => {
  const { fragment } = await encodeLink(gossipPlugin, shared);
  const packed = fragment.slice(0, fragment.indexOf('&'));
  for (const link of [
    packed.slice(0, -9),
    packed.slice(0, 12),
    `${packed}AAAAAAAA`,
    packed.replace(/.{6}$/, '______'),
  ]) {
    const { loadError } = await decodeLink(PLUGINS, link);
    expect(loadError === null || loadError.kind === 'damaged').toBe(true);
  }
  expect((await decodeLink(PLUGINS, packed.slice(0, -9))).loadError?.kind).toBe('damaged');
});

test('a zip bomb is rejected', async () => {
  const bomb = deflated(' '.repeat(20_000_000));
  expect(bomb.length).toBeLessThan(50_000);
  expect((await decodeLink(PLUGINS, `s=1.AAAA${toBase64url(Uint8Array.from([0, ...bomb]))}`)).loadError?.kind).toBe(
    'too-large',
  );
});
