/** @module-tag slow */
import { expect, test } from 'vitest';
import { momentOf } from '#app/state.ts';
import { openFirstStory } from '#testing/own-protocols/own-requests.ts';
import { mainChannelOf } from './channel.ts';

test.each([
  ['raft', 'datagram'],
  ['balancer', 'datagram'],
  ['store', 'datagram'],
  ['zab', 'connection'],
  ['zookeeper-lock', 'connection'],
  ['redis-lock', 'queue'],
])('the main channel of %s is a %s', async (subject, channel) => {
  const state = (await openFirstStory(subject, { time: 1 })).store.getState();
  expect(mainChannelOf(state.plugin.protocol, momentOf(state).world)).toBe(channel);
});
