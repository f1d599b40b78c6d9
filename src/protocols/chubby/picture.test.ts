/** Tests how Chubby's lock chart shows KeepAlives and masters. */
import type { LockPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import { replayScenario } from '#testing/runs/scenario-run.ts';
import { lockPictures } from '#testing/subjects/lock-picture.ts';
import { expect, test } from 'vitest';
import chubby from './index.ts';
import type { Observed } from './verify/observer.ts';

const pictureAt = lockPictures(chubby);
const planned = (time: number, plan: string) => pictureAt('two-clients', time, { plan: parsePlan(plan) });
const linesOf = ({ lanes }: LockPanel) => lanes[0]!.rows[1]!.lines!;
const legendOf = ({ legend }: LockPanel) => legend.map(({ kind }) => kind);

test(
  'KeepAlives are drawn between the two bars, once per session, and each reply renews the grant',
  { tags: 'slow' },
  () => {
    const picture = planned(2_500, '500ms request c1 lock x\n500ms request c1 lock y');
    const { rows } = picture.lanes[0]!;
    expect(rows.map(({ lines }) => lines !== undefined)).toEqual([false, true, false, false, false]);
    expect(linesOf(picture).slice(2)).toMatchObject([
      { kind: 'keep-alive', from: 460, to: 1_350, master: 'latest-master' },
      { kind: 'reply', from: 1_350, to: 1_360 },
      { kind: 'keep-alive', from: 1_360, to: 2_250 },
      { kind: 'reply', from: 2_250, to: 2_260 },
      { kind: 'unanswered', from: 2_260, to: null },
    ]);
    expect(rows[0]!.marks.map(({ at }) => at)).toEqual([1_350, 2_250]);
    expect(linesOf(picture)[3]!.text).toBe(
      'n1 granted c1 a lease of 1200 ms at 1350 ms. The reply was received at 1360 ms.',
    );
    expect(legendOf(picture)).not.toContain('earlier-master');
  },
);

test(
  'KeepAlives get no reply during a fail-over, and the first reply in the new epoch ends the jeopardy',
  { tags: 'slow' },
  () => {
    const picture = pictureAt('jeopardy-and-back', 6_000);
    const doubt = picture.lanes[0]!.rows[2]!.bars.find(({ kind }) => kind === 'doubt')!;
    const replies = linesOf(picture).filter(({ kind }) => kind === 'reply');
    expect(replies.findLast(({ master }) => master === 'earlier-master')!.to).toBe(1_360);
    expect(replies.find(({ master }) => master === 'latest-master')!.to).toBe(doubt.to);
    const meanwhile = linesOf(picture).filter(({ from }) => from >= 1_360 && from < 5_000);
    expect(new Set(meanwhile.map(({ kind, master }) => `${kind} ${master}`))).toEqual(
      new Set(['unanswered earlier-master']),
    );
    const masters = picture.lanes.flatMap(({ rows }) => rows[0]!.bars).filter(({ kind }) => kind.endsWith('-master'));
    expect(masters).toMatchObject([
      { kind: 'earlier-master', label: 'epoch 1:n1', to: 1_500 },
      { kind: 'latest-master', to: null },
    ]);
    expect(legendOf(picture)).toEqual(
      expect.arrayContaining(['keep-alive', 'reply', 'unanswered', 'latest-master', 'earlier-master']),
    );
  },
);

test('a lost reply does not reach the client’s bar, and a delayed one reaches it late', { tags: 'slow' }, () => {
  const at1350 = (plan: string) => linesOf(planned(1_500, plan)).find(({ from }) => from === 1_350);
  expect(at1350('600ms cut n1>c1')).toMatchObject({ kind: 'undelivered', to: 1_350 });
  expect(at1350('600ms hold n1>c1\n1420ms release n1>c1')).toMatchObject({ kind: 'reply', to: 1_420 });
});

test('a KeepAlive’s line ends when its client crashes', () => {
  expect(linesOf(planned(1_000, '700ms crash c1')).at(-1)).toMatchObject({ kind: 'unanswered', from: 460, to: 700 });
});

test('model checking ignores the KeepAlive history when it compares states', () => {
  const { observed } = replayScenario<Observed>(chubby, 'lease-from-arrival');
  expect(Object.keys(observed.own.keepAlives)).toEqual(['c1', 'c2']);
  expect((chubby.search!.forget!(observed) as Observed).own.keepAlives).toEqual({});
});
