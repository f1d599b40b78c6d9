/** Each classic locking bug has a scenario, which is run here with and without the relevant rule. */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { notesIn, replayScenario } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const MENU = `
  row-lock paused-holder fence-writes
  row-lock writes-fenced-only fence-reads
  row-lock late-packet fence-writes
  row-lock look-then-write conditional-take
  row-lock skewed-clock relative-lease
  row-lock old-term-renews renew-own-term
  zookeeper-lock waiting-in-line watch-predecessor
  zookeeper-lock lost-create-reply guid
  zookeeper-lock dying-node own-session-only
  zookeeper-lock lock-outlives-leader full-term-for-new-leader
  etcd-lock expired-while-waiting check-key-after-wait
  etcd-lock old-leader-revokes revoke-only-as-leader
  consul-lock false-alarm lock-delay
  consul-lock delay-forgotten lock-delay
  chubby delayed-request fence-writes
  chubby sleeping-cache invalidate-before-write
  redis-lock plain-del compare-and-delete
  redlock clock-jump monotonic-expiry
  redlock restart-without-fsync fsync-or-wait
  redlock pause-before-the-look second-clock-look
  redlock pause-after-the-look owner-check`;

const ROWS = MENU.trim()
  .split(/\n\s*/)
  .map((line) => line.split(' ') as [string, string, string]);

sweep(ROWS)('%s/%s violates a property only when %s is off', async (protocol, id, rule) => {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  expect(replayScenario(plugin, id, { off: [] }).violated).toEqual([]);
  expect(replayScenario(plugin, id, { off: [rule] }).violated).not.toEqual([]);
});

test.each([
  ['zookeeper-lock', 'readers-together', 'watch-predecessor', 'woken', 'more'],
  ['chubby', 'jeopardy-and-back', 'jeopardy', 'doubts-lock', 'fewer'],
  ['chubby', 'jeopardy-and-expired', 'jeopardy', 'doubts-lock', 'fewer'],
])(
  '%s/%s without %s violates no property, but the count of %s notes changes (%s)',
  { tags: 'slow' },
  async (protocol, id, rule, note, change) => {
    const plugin = await plugins.find(({ name }) => name === protocol)!.load();
    const runs = [[], [rule]].map((off) => replayScenario(plugin, id, { off }));
    const [on, off] = runs.map((run) => notesIn<Record<string, unknown>>()(run, note).length);
    expect([runs.flatMap(({ violated }) => violated), Math.sign(off! - on!)]).toEqual([[], change === 'more' ? 1 : -1]);
  },
);
