/**
 * Tests how the lock chart shows readers, uncertain holders and watches, on the services that have them.
 * @module-tag slow
 */
import { sweep } from '#testing/vitest/sweep.ts';
import { expect, test } from 'vitest';
import type { LockPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { lockPictures } from '#testing/subjects/lock-picture.ts';

async function pictureOf(service: string, time: number, plan: readonly string[]) {
  const plugin = await plugins.find(({ name }) => name === service)!.load();
  const changes = { plan: parsePlan(plan.join('\n')), clients: ['c1', 'c2', 'c3'] };
  return lockPictures(plugin)('two-clients', time, changes);
}

/** Returns the summary with its times masked, because they differ between services. */
const sentenceOf = ({ summary }: LockPanel) => `${summary.mood}: ${summary.text.replaceAll(/[\d.]+ m?s\b/g, 'T')}`;

const arrowsOf = ({ queues }: LockPanel) =>
  queues.flatMap(({ places }) =>
    places.flatMap(({ client, watches }) => watches.map((to) => `c${client! + 1}>c${places[to]!.client! + 1}`)),
  );

const READERS = ['500ms request c1 rlock x', '600ms request c2 rlock x', '700ms request c3 lock x'];
const LINE = ['500ms request c1 lock x', '600ms request c2 lock x', '700ms request c3 lock x'];

test.each(['zookeeper-lock', 'chubby'])('%s: concurrent readers are not shown as a conflict', async (service) => {
  expect(sentenceOf(await pictureOf(service, 599, READERS))).toBe(
    'good: c1 thinks it holds x as a reader until T; the service has granted it to c1 until T.',
  );
  const picture = await pictureOf(service, 1_000, READERS);
  expect(sentenceOf(picture)).toBe(
    'good: c1 and c2 think they hold x as readers; the service has granted it to c1 and c2. Waiting: c3.',
  );
  expect(picture.conflicts).toEqual([]);
  expect(picture.holders.rows[1]!.cells.slice(1, 3)).toEqual([
    { text: 'x (shared)', mood: 'plain' },
    { text: 'x (shared)', mood: 'plain' },
  ]);
});

test('the summary names a paused reader and does not blame another reader for the end of its grant', async () => {
  const at = (time: number) => pictureOf('zookeeper-lock', time, [...READERS, '800ms pause c1']);
  expect(sentenceOf(await at(1_000))).toBe(
    'warn: c1 is paused and still thinks it holds x as a reader and c2 thinks it holds x as a reader until T; the service has granted it to c1 and c2. Waiting: c3.',
  );
  expect(sentenceOf(await at(2_400))).toBe(
    'bad: c1 is paused and still thinks it holds x as a reader; c1’s grant expired at T and the service granted it to c2 at T. Waiting: c3.',
  );
});

test('a service without shared locks does not call its holder a reader', async () => {
  expect(sentenceOf(await pictureOf('row-lock', 800, READERS))).toBe(
    'good: c1 thinks it holds x until T; n1 has granted it to c1 until T. Waiting: c2 and c3.',
  );
});

test.each(['zookeeper-lock', 'chubby'])(
  '%s: a partitioned holder becomes unsure before its grant ends',
  async (service) => {
    const plan = ['500ms request c1 lock x', '650ms cut c1-n1,c1-n2,c1-n3'];
    const believed = (await pictureOf(service, 700, plan)).lanes[0]!.rows.at(-1)!.bars.find(
      ({ kind }) => kind === 'believed',
    )!;
    const picture = await pictureOf(service, believed.until! + 1, plan);
    expect(sentenceOf(picture)).toBe(
      'warn: c1 is unsure whether it holds x; the service has granted it to c1 until T.',
    );
    expect(picture.holders.rows[0]!.cells[1]).toEqual({ text: 'x (unsure)', mood: 'warn' });
    expect(picture.lanes[0]!.rows.at(-1)!.bars.at(-1)).toMatchObject({ kind: 'doubt', from: believed.until, to: null });
    expect(picture.legend.map(({ kind }) => kind)).toContain('doubt');
  },
);

test('an unsure client alongside another holder is shown as a warning, not a conflict', async () => {
  const plan = ['500ms request c1 lock x', '650ms cut c1-n1,c1-n2,c1-n3', '700ms request c2 lock x'];
  const granted = (await pictureOf('zookeeper-lock', 2_400, plan)).lanes[1]!.rows[0]!.bars[0]!.from;
  const picture = await pictureOf('zookeeper-lock', granted, plan);
  expect(sentenceOf(picture)).toBe('warn: c1 is unsure whether it holds x; the service granted it to c2 at T.');
  expect(picture.conflicts).toEqual([]);
});

test.each([
  ['zookeeper-lock', ['c2>c1', 'c3>c2']],
  ['etcd-lock', ['c2>c1', 'c3>c2']],
  ['consul-lock', ['c2>c1', 'c3>c1']],
  ['chubby', ['c2>c1', 'c3>c1']],
  ['redis-lock', []],
  ['redlock', []],
  ['row-lock', []],
])('%s: the arrows show which client watches which', async (service, arrows) => {
  const picture = await pictureOf(service, 1_000, LINE);
  expect(arrowsOf(picture)).toEqual(arrows);
  const { text } = picture.queues[0]!.places.at(-1)!;
  expect(/watches (c\d)/.exec(text)?.[1]).toBe(arrows.at(-1)?.slice(3));
});

sweep(['zookeeper-lock', 'etcd-lock'])('%s: the arrows follow the queue as it moves up', async (service) => {
  expect(arrowsOf(await pictureOf(service, 1_300, [...LINE, '1000ms request c1 unlock x']))).toEqual(['c3>c2']);
  expect(arrowsOf(await pictureOf(service, 3_000, [...LINE, '1000ms crash c2']))).toEqual(['c3>c1']);
});

test('a writer watches the last reader ahead of it, or in Chubby waits for all readers', async () => {
  expect(arrowsOf(await pictureOf('zookeeper-lock', 1_000, READERS))).toEqual(['c3>c2']);
  expect(arrowsOf(await pictureOf('chubby', 1_000, READERS))).toEqual(['c3>c1', 'c3>c2']);
});
