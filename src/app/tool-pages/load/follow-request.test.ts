/** @module-tag slow */
import { expect, test } from 'vitest';
import { Lab } from '#app/lab.ts';
import type { OpenHost } from '#app/run/workers.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { WrongAnswer } from '#model/load/load.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallStoreTest } from '#testing/app/load-tests.ts';
import { followed, followRequest } from './follow-request.ts';
import type { RunSpec } from './load-test.ts';

const inPlace: OpenHost = async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null });

async function follow(spec: RunSpec, time: number, wrong?: WrongAnswer) {
  const lab = new Lab(inPlace, store, spec.scenario, {});
  await followRequest(lab, store, spec, time, wrong);
  const { branch, cursor } = lab.store.getState();
  const focus = branch.plugin.views.en.focus!.focusOn(lab.timeline.getState().focus!, branch.scenario, branch.moments)!;
  const events = branch.moments.filter((moment) => focus.hasEvent(moment));
  expect(lab.screen.drawers.getState().timeline).toBe(true);
  expect(events.at(-1)).toBe(branch.moments[cursor]);
  return { request: focus.request!, events, start: branch.origin!.world.now };
}

test('a second opens on its slowest request, together with the crash in the second before it', async () => {
  const { request, events, start } = await follow(smallStoreTest({ plan: ['1.9s crash leader:s1'] }), 2_500);
  expect([start, request.from, followed.getState()!.request]).toEqual([1_000, 1_900, request.id]);
  expect(request.to).toBeGreaterThan(2_200);
  expect(events.some(({ choice }) => choice?.type === 'crash')).toBe(true);
});

test('a lost write opens from its acknowledgement in an earlier second to its loss', async () => {
  const spec = smallStoreTest({ plan: ['1.95s crash leader:s1'], settings: { replication: 'primary-async' } });
  const wrong = reportOf(spec).wrongAnswers!.listed.findLast(
    ({ property }) => property === 'AcknowledgedWritesSurvive',
  )!;
  const { request, events, start } = await follow(spec, wrong.at, wrong);
  expect(wrong.at).toBeGreaterThan(2_000);
  expect([start, request.id, request.to]).toEqual([1_000, wrong.params['id'], wrong.at]);
  expect(events.filter(({ packet }) => packet?.to === 'c1')).toHaveLength(1);
  expect(events.some(({ choice }) => choice?.type === 'crash')).toBe(true);
});
