/**
 * A conclusion comes while the user's request is still waiting, so that the next action can decide it.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { finaleAt, type Finale } from '#app/play/stepping/experiments.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import chubby from '#protocols/chubby/index.ts';
import consulLock from '#protocols/consul-lock/index.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import redlock from '#protocols/redlock/index.ts';
import ring from '#protocols/ring/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import zab from '#protocols/zab/index.ts';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import { ALL_ROUNDS, runExperiment, type Step } from '#testing/narration/experiment.ts';
import { clickCard, finaleOf, tryThis } from './experiments.ts';
import { openStory, type Leg } from './visit.ts';

const LOCKS = [chubby, consulLock, etcdLock, redisLock, redlock, rowLock, zookeeperLock];

const clickLock = (leg: Leg, client: string): Leg => clickCard(leg, client, 'lock', finaleOf(leg).conclusion.event);

async function finaleIn(lab: Lab): Promise<Finale> {
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  return finaleAt(await conclusionsOf(reading), branch, cursor, reading.ending(branch, cursor)!, 'en');
}

/** Takes each step on the page, at the conclusion of the one before it. */
async function headlineAfter(plugin: ProtocolPlugin, ...steps: readonly Step[]): Promise<string> {
  const lab = await runExperiment(
    plugin,
    steps.flatMap((step) => [ALL_ROUNDS, step]),
  );
  return (await finaleIn(lab)).conclusion.text;
}

test.each(LOCKS)('in $protocol.name, two clicks on Lock and the suggested crash show the handover', async (plugin) => {
  const lab = await runExperiment(plugin, []);
  /** Repeats the leg's action on the page, which must reach the same conclusion at the same event. */
  const headlineOf = async (leg: Leg): Promise<string> => {
    const controller = controllerOf(lab);
    await lab.choose(leg.branch.script.at(-1)![2]);
    do await nextRound(controller, { isAnimated: false });
    while (!controller.isConcluded);
    const { text, event } = (await finaleIn(lab)).conclusion;
    expect(finaleOf(leg).conclusion).toMatchObject({ text, event });
    return text;
  };
  const held = clickLock(await openStory(plugin, 'two-clients', () => 1_500), 'c2');
  expect(await headlineOf(held)).toMatch(/^c2 holds x/);
  const waiting = clickLock(held, 'c1');
  expect(await headlineOf(waiting)).toBe('c1 is still waiting for x, because c2 holds it.');
  expect(await headlineOf(tryThis(waiting, 'Crash c2'))).toMatch(
    /^No\. c1 got x after [\d.]+ s, because the lease of the crashed holder c2 had to expire/,
  );
});

test('a client gives up if time runs on, and that earlier wait does not answer a later question', async () => {
  const steps = ['request c2 lock x', 'request c1 lock x', '15000ms'];
  expect(await headlineAfter(redisLock, ...steps)).toBe('c1 gave up on x after 15 s, while c2 held it.');
  expect(await headlineAfter(redisLock, ...steps, 'crash c2')).toBe('No. c2’s lease on x expired after it crashed.');
});

test('Heal lets a write through that has been waiting for ZAB’s majority', async () => {
  const steps = ['crash n1', 'crash n2', 'request c1 put x 2', 'Heal'];
  expect(await headlineAfter(zab, ...steps)).toBe('Yes. x = 2 is committed, and c1 knows it.');
});

test('the ring’s deadline of 3 s is still part of the story', async () => {
  expect(await headlineAfter(ring, 'Isolate n1', 'client c2 at n1', 'request c2>n1 put x 2')).toMatch(
    /missed its quorum/,
  );
});
