import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { labelFault } from '#app/narration/network/fault-names.ts';
import { networkFaultsIn } from '#app/run/network-faults.ts';
import { resolveLineAt } from '#app/run/reconnect.ts';
import { assemble } from '#app/share/scenario.ts';
import { momentOf } from '#app/state.ts';
import { assert } from '#base/assert.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import type { FaultId } from './faults.ts';
import { linkRowsOf } from './link-rows.ts';
import { faultsOfSites } from './site-faults.ts';
import { linkBetweenSites, linksShownBy, withWholeSites } from './site-links.ts';

const open = (plugin = raft): Promise<Lab> => idleLab(plugin, assemble(plugin, THREE_REGIONS).scenario, 50);
const worldOf = (lab: Lab) => momentOf(lab.store.getState()).world;
const offered = (lab: Lab, ...sites: readonly string[]) =>
  faultsOfSites(lab.store.getState(), sites).map(({ id }) => id);
const down = (lab: Lab) => Object.keys(worldOf(lab).nodes).filter((id) => worldOf(lab).nodes[id]!.status === 'down');
const linkOf = (lab: Lab, a: string, b: string) =>
  linkBetweenSites(lab.store.getState().branch.scenario, worldOf(lab), a, b);
const notices = (lab: Lab) =>
  networkFaultsIn(lab.store.getState().branch, worldOf(lab)).map((fault) => labelFault(fault, 'en'));
const rowsOf = (lab: Lab) => linkRowsOf(lab.store.getState().branch, worldOf(lab));

async function press(lab: Lab, id: FaultId, ...sites: readonly string[]): Promise<void> {
  const { does, refused } = faultsOfSites(lab.store.getState(), sites).find((fault) => fault.id === id)!;
  assert('choice' in does, 'the button makes a choice');
  expect(refused).toBeNull();
  expect(await lab.choose(does.choice)).toBe(true);
}

describe('a site', () => {
  sweep(['raft', 'paxos', 'multi-paxos', 'zab', 'two-phase', 'ring'])(
    'of %s crashes without its client, and restarts',
    async (name) => {
      const lab = await open(await plugins.find((source) => source.name === name)!.load());
      expect(offered(lab, 'Frankfurt')).toEqual(['crash', 'isolate', 'slowDisk']);
      await press(lab, 'crash', 'Frankfurt');
      expect(down(lab)).toEqual(['fra-1', 'fra-2']);
      expect(momentOf(lab.store.getState()).choice).toMatchObject({ type: 'crash', silent: true });
      expect(offered(lab, 'Frankfurt')).toEqual(['restart', 'isolate', 'slowDisk']);
      await press(lab, 'restart', 'Frankfurt');
      expect(down(lab)).toEqual([]);
      const steps = lab.store.getState().branch.steps!.list.map(({ made }) => made.lines);
      expect(steps).toEqual([['crash zone:Frankfurt'], ['restart zone:Frankfurt']]);
    },
  );

  test('has the disks of its servers slowed down and restored, in one step each', async () => {
    const lab = await open();
    const slow = () => Object.keys(worldOf(lab).nodes).filter((id) => worldOf(lab).nodes[id]!.disk !== undefined);
    expect(faultsOfSites(lab.store.getState(), ['Frankfurt']).at(-1)!.does).toEqual({
      dialog: { type: 'disk', node: 'zone:Frankfurt' },
    });
    expect(await lab.choose(parse('slow disk zone:Frankfurt stuck'))).toBe(true);
    expect(slow()).toEqual(['fra-1', 'fra-2']);
    expect(offered(lab, 'Dublin')).not.toContain('restoreDisk');
    await lab.choose(parse('slow disk fra-1 off'));
    await press(lab, 'restoreDisk', 'Frankfurt');
    expect(slow()).toEqual([]);
    expect(lab.store.getState().branch.steps!.list.flatMap(({ made }) => made.lines)).toEqual([
      'slow disk zone:Frankfurt stuck',
      'slow disk fra-1 off',
      'slow disk zone:Frankfurt off',
    ]);
  });

  test('with one server down offers both Crash and Restart', async () => {
    const lab = await open();
    await lab.choose(parse('crash dub-1'));
    expect(offered(lab, 'Dublin')).toEqual(['crash', 'restart', 'isolate', 'slowDisk']);
    await press(lab, 'crash', 'Dublin');
    expect(down(lab)).toEqual(['dub-1', 'dub-2']);
  });

  test('is isolated with its client, and Reconnect leaves another site isolated', async () => {
    const lab = await open();
    await press(lab, 'isolate', 'Frankfurt');
    expect(worldOf(lab).links['c1>dub-1']?.cut).toBe(true);
    expect(worldOf(lab).links['c1>fra-1']).toBeUndefined();
    expect(offered(lab, 'Frankfurt')).toEqual(['crash', 'rejoin', 'slowDisk']);
    await press(lab, 'isolate', 'Virginia');
    await press(lab, 'rejoin', 'Frankfurt');
    expect(linkOf(lab, 'Frankfurt', 'Dublin').hasFault).toBe(false);
    expect(linkOf(lab, 'Frankfurt', 'Virginia').there.cut).toBe(true);
    await press(lab, 'rejoin', 'Virginia');
    expect(worldOf(lab).links).toEqual({});
  });

  test.each([
    ['Frankfurt', 'Dublin', 'Virginia'],
    ['Dublin', 'Frankfurt', 'Virginia'],
    ['Dublin', 'Virginia', 'Frankfurt'],
  ])('a typed `reconnect %s` leaves %s isolated', async (first, second, third) => {
    const lab = await open();
    await press(lab, 'isolate', first);
    await press(lab, 'isolate', second);
    const [node, { branch, cursor }] = [`zone:${first}`, lab.store.getState()];
    const [choice] = resolveLineAt(branch, cursor, { type: 'mend', links: [`${node}>${node}`], keepsCuts: true });
    await lab.choose(choice!);
    expect([linkOf(lab, first, third).hasFault, linkOf(lab, first, second).there.cut]).toEqual([false, true]);
  });

  test.each([
    ['Frankfurt', 'Dublin'],
    ['Dublin', 'Frankfurt'],
    ['Virginia', 'Dublin'],
  ])('%s returns to the site that was left alone while %s is still isolated', async (first, second) => {
    const lab = await open();
    const third = ['Frankfurt', 'Dublin', 'Virginia'].find((site) => site !== first && site !== second)!;
    await press(lab, 'isolate', first);
    expect(offered(lab, third)).toEqual(['crash', 'isolate', 'slowDisk']);
    await press(lab, 'isolate', second);
    await press(lab, 'rejoin', first);
    expect([linkOf(lab, first, third).hasFault, linkOf(lab, first, second).there.cut]).toEqual([false, true]);
    await press(lab, 'rejoin', second);
    expect(worldOf(lab).links).toEqual({});
  });

  test('includes a server that has joined it during the run', async () => {
    const lab = await open();
    await lab.choose(parse('server iad-2 at zone:Virginia'));
    await press(lab, 'crash', 'Virginia');
    expect(down(lab)).toEqual(['iad-1', 'iad-2']);
  });

  test('that does not exist has no faults', async () => {
    const lab = await open();
    expect([offered(lab, 'Tokyo'), offered(lab, 'Dublin', 'Tokyo')]).toEqual([[], []]);
  });
});

describe('the link between two sites', () => {
  test('has a distance, which is not a fault', async () => {
    const lab = await open();
    expect(linkOf(lab, 'Dublin', 'Virginia')).toMatchObject({ roundTrip: 70, isSlow: false, hasFault: false });
    expect(notices(lab)).toEqual([]);
    expect(rowsOf(lab)).toMatchObject([
      { group: { node: 'Frankfurt', peers: ['Dublin'] }, roundTrip: 25, latency: [12, 13], own: [], mixed: [] },
      { group: { node: 'Frankfurt', peers: ['Virginia'] }, roundTrip: 90, latency: [43, 47], own: [], mixed: [] },
      { group: { node: 'Dublin', peers: ['Virginia'] }, roundTrip: 70, latency: [34, 36], own: [], mixed: [] },
    ]);
  });

  test('is slowed down tenfold, which is listed once, and gets its distance back', async () => {
    const lab = await open();
    await press(lab, 'slowDown', 'Frankfurt', 'Dublin');
    expect(linkOf(lab, 'Frankfurt', 'Dublin')).toMatchObject({ roundTrip: 250, distance: 25, isSlow: true });
    expect(notices(lab)).toEqual(['Messages between Frankfurt and Dublin are slow']);
    expect(rowsOf(lab).map(({ own }) => own)).toEqual([['latency'], [], []]);
    await press(lab, 'restoreSpeed', 'Frankfurt', 'Dublin');
    expect(worldOf(lab).links).toEqual({});
  });

  test('is cut one way and then both ways, and is restored', async () => {
    const lab = await open();
    await press(lab, 'cutOther', 'Dublin', 'Virginia');
    expect(Object.keys(worldOf(lab).links)).toEqual(['iad-1>dub-1', 'iad-1>dub-2']);
    await press(lab, 'cutBoth', 'Dublin', 'Virginia');
    expect(linksShownBy(linkOf(lab, 'Dublin', 'Virginia'), worldOf(lab))).toHaveLength(4);
    expect(offered(lab, 'Dublin', 'Virginia')).toEqual(['mend', 'slowDown', 'holdLink', 'tuneLink']);
    await press(lab, 'mend', 'Dublin', 'Virginia');
    expect(worldOf(lab).links).toEqual({});
  });

  test('shows only the faults that all its links share', async () => {
    const lab = await open();
    await press(lab, 'slowDown', 'Dublin', 'Virginia');
    await lab.choose(parse('cut dub-1>iad-1'));
    const link = linkOf(lab, 'Dublin', 'Virginia');
    expect(link).toMatchObject({ there: { cut: false }, roundTrip: 700 });
    expect(linksShownBy(link, worldOf(lab))).toEqual(['dub-2>iad-1', 'iad-1>dub-2']);
  });

  test('is slow once the latency of all links exceeds its distance', async () => {
    const lab = await open();
    await lab.choose(parse('latency 30ms'));
    expect(linkOf(lab, 'Frankfurt', 'Dublin')).toMatchObject({ roundTrip: 60, isSlow: true });
    expect(linkOf(lab, 'Frankfurt', 'Virginia')).toMatchObject({ roundTrip: 90, isSlow: false });
  });
});

test.each([
  ['partition dub-2,dub-1 | fra-1,fra-2,iad-1,c1', 'partition zone:Dublin | zone:Frankfurt,zone:Virginia'],
  ['partition dub-2,dub-1 | fra-1,fra-2,iad-1', null],
  ['partition dub-1 | dub-2,fra-1,fra-2,iad-1,c1', null],
  ['cut iad-1>dub-1,iad-1>dub-2', 'cut zone:Virginia>zone:Dublin'],
  ['cut iad-1>dub-1', null],
  ['cut dub-1>dub-2', null],
])('withWholeSites turns “%s” into %s', async (line, expected) => {
  const { network } = worldOf(await open());
  expect(print(withWholeSites(network, parse(line)))).toBe(expected ?? line);
});
