/** @module-tag slow */
import { expect, test, vi } from 'vitest';
import { linkTo, openFragment, sharedRun } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { exportNames, exportRun } from '#app/site/exports/export-run.ts';
import { Lab } from '#app/lab.ts';
import { inWholeRun } from '#app/share/origin.ts';
import type { OpenHost } from '#app/run/workers.ts';
import { decodeLink } from '#app/share/codec.ts';
import { writeFile } from '#app/share/file.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { momentOf } from '#app/state.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { checksum } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Property } from '#model/property.ts';
import { parse } from '#model/text.ts';
import { LIMITS } from '#model/world.ts';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { smallLoadTest, smallStoreTest } from '#testing/app/load-tests.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { measurements, measureOnly } from './measurements.ts';
import { openSecond } from './open-second.ts';
import { fileProblem } from './file-problem.ts';

const spec = smallLoadTest();
const sources = [{ name: 'balancer', load: async () => balancer }];
const inPlace: OpenHost = async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null });
const newLab = () => new Lab(inPlace, balancer, spec.scenario, {});
const branchOf = (lab: Lab) => lab.store.getState().branch;

async function labAt(time: number, plugin: ProtocolPlugin = balancer, run = spec): Promise<Lab> {
  const lab = newLab();
  await openSecond(lab, plugin, run, time);
  expect(lab.store.getState().problem).toBeNull();
  await eventually(() => expect(lab.store.getState().time).toBe(time));
  return lab;
}

sweep([2_000, 0, 1_000])('the second that starts at %i ms ends in the next checkpoint', async (start) => {
  const [second, next] = [branchOf(await labAt(start + 300)), branchOf(await labAt(start + 1_000))];
  expect(second.moments[0]!.world).toMatchObject({ seq: 0, now: start });
  expect(second.moments.length).toBeGreaterThan(200);
  expect(checksum(inWholeRun(second.moments.at(-1)!.world, second.origin!))).toBe(checksum(next.origin!.checkpoint));
  expect(second.checkStates.at(-1)!.observed).toEqual(next.checkStates[0]!.observed);
});

test('opening a second starts a single worker in advance', async () => {
  const openHost = vi.fn(inPlace);
  await openSecond(new Lab(openHost, balancer, spec.scenario, {}), balancer, spec, 300);
  expect(openHost).toHaveBeenLastCalledWith(balancer.protocol, 1);
});

test('the first second comes from its own run, not from the one that was measured before it', async () => {
  const isDone = () => [...measurements.getState().measure.values()].every(({ status }) => status === 'done');
  measureOnly('measure', store, [{ ...smallStoreTest(), duration: 200, warmUp: 0 }]);
  await eventually(() => expect(isDone()).toBe(true));
  measureOnly('measure', balancer, [spec]);
  await eventually(() => expect(isDone()).toBe(true));
  expect(branchOf(await labAt(300)).moments[0]!.world.nodes).not.toHaveProperty('monitor');
  measureOnly('measure', balancer, []);
});

test('the second in which a leader of the store crashes ends in the next checkpoint', async () => {
  const run = smallStoreTest();
  const [second, next] = [branchOf(await labAt(2_300, store, run)), branchOf(await labAt(3_000, store, run))];
  expect(second.moments.some(({ choice }) => choice?.type === 'crash')).toBe(true);
  expect(checksum(inWholeRun(second.moments.at(-1)!.world, second.origin!))).toBe(checksum(next.origin!.checkpoint));
  expect(second.checkStates.at(-1)!.observed).toEqual(next.checkStates[0]!.observed);
});

test('a link to a second with a fault opens in a new lab, and also replays from the start', async () => {
  const lab = await labAt(2_000);
  const { world } = branchOf(lab).moments.find((moment) => moment.world.packets.length > 0)!;
  lab.seek(world.seq);
  expect(await lab.choose(parse(`duplicate ${world.packets[0]!.id}`))).toBe(true);
  expect(await lab.choose(parse('crash s1'), 2_200)).toBe(true);
  await lab.run.reach(2_400);
  const { fragment } = await linkTo(lab);
  expect(fragment).toMatch(/&from=2000&for=4000&open=[\w.-]+$/);

  const other = newLab();
  expect(await openFragment(other, sources, `#${fragment}`)).toBe(true);
  expect(other.store.getState()).toMatchObject({ problem: null, cursor: lab.store.getState().cursor });
  expect(branchOf(other).moments.at(-1)!.world).toEqual(branchOf(lab).moments.at(-1)!.world);

  const { shared } = await decodeLink(sources, fragment);
  const whole = replayWithMoments(balancer, shared!);
  expect(whole.loadError).toBeNull();
  expect(whole.moments.filter(({ choice }) => choice?.type === 'duplicate')).toHaveLength(1);
  expect(whole.moments.at(-1)!.world).toEqual(inWholeRun(branchOf(lab).moments.at(-1)!.world, branchOf(lab).origin!));
});

test('a saved second opens as the whole run, unless that is too long for a file', async () => {
  const [lab, other] = [await labAt(1_500), newLab()];
  expect(fileProblem(lab)).toBeNull();
  await openFileText(other, sources, writeFile(balancer, sharedRun(lab)), 'run.lab.json');
  expect(other.store.getState().problem).toBeNull();
  expect(momentOf(other.store.getState()).world.now).toBe(momentOf(lab.store.getState()).world.now);
  expect([other, lab].map((one) => controllerOf(one).can.useWholeRun)).toEqual([true, false]);

  const { origin } = branchOf(lab);
  const late = { ...origin!, checkpoint: { ...origin!.checkpoint, seq: LIMITS.moments } };
  lab.run.store.setState({ branch: { ...branchOf(lab), origin: late } });
  expect(fileProblem(lab)?.detail).toContain('Share the link instead.');
});

test('a property that failed before the second is violated in it', async () => {
  const planted: Property = {
    name: 'NothingAtHalfASecond',
    kind: 'always',
    source: '',
    check: ({ world: { now } }) => (now >= 500 && now < 600 ? {} : null),
  };
  const plugin = { ...balancer, properties: [...balancer.properties, planted] };
  const branch = branchOf(await labAt(1_000, plugin, smallLoadTest({ seed: 8 })));
  for (const seq of [0, branch.moments.length - 1])
    expect(outcomeAt(branch, seq, 'en')).toMatchObject({
      state: 'violated',
      worst: { name: planted.name, failure: { seq: 0 } },
    });
});

test('a second reports no failure for requests that began before it, on screen or in any export', async () => {
  const branch = branchOf(await labAt(3_000));
  expect(outcomeAt(branch, branch.moments.length - 1, 'en').state).toBe('holds');
  for (const format of exportNames(sources, 'balancer')) {
    const file = await exportRun(sources, branch, format, 'en');
    expect(file!.lacks[0]).toContain('The file begins at 3 s.');
    expect(file!.text).not.toMatch(/BROKEN|is violated/);
  }
});

test('a second has no list of steps, because it cannot be replayed from the start', async () => {
  expect(controllerOf(await labAt(2_000)).can.listSteps).toBe(false);
});

test.each(['from=2500&for=4000', 'from=3000&for=4000', 'from=9000&for=4000', 'from=x&for=4000', 'from=1000'])(
  'a link with %s is refused, and the run on screen stays',
  async (wrong) => {
    const lab = await labAt(1_000);
    const before = branchOf(lab);
    const fragment = (await linkTo(lab)).fragment.replace(/from=.*/, wrong);
    expect(await openFragment(lab, sources, `#${fragment}`)).toBe(false);
    expect(lab.store.getState().problem?.detail).toBe('It names a second that is not part of its run.');
    expect(branchOf(lab)).toBe(before);
  },
);
