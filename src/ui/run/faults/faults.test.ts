import { describe, expect, it } from 'vitest';
import { Lab } from '#app/lab.ts';
import { nextToJoin } from '#app/play/faults/faults.ts';
import { shapesOf } from '#app/play/faults/shapes.ts';
import { momentOf } from '#app/state.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { parse } from '#model/text.ts';
import plugin from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { perform } from './perform.ts';
import { faultLabel, faultsOf, keyLabel, packetInFlight, targetLabel, targetOf, type FaultTarget } from './target.ts';
import { en } from './strings/en.ts';

const host = { host: new InPlaceHost(plugin.protocol), fallback: null };

/** Returns a lab whose cluster has messages in flight. */
async function talking(): Promise<Lab> {
  const lab = new Lab(() => Promise.resolve(host), plugin, plugin.scenarios[0]!.scenario, {});
  for (let i = 0; i < 200 && momentOf(lab.store.getState()).world.packets.length === 0; i++) {
    const { seq } = momentOf(lab.store.getState()).world;
    lab.step(1);
    await expect.poll(() => momentOf(lab.store.getState()).world.seq, { interval: 1 }).toBe(seq + 1);
  }
  return lab;
}

const labels = (lab: Lab, target: FaultTarget) =>
  faultsOf(lab.store.getState(), target).map((fault) => faultLabel(en, fault));

describe('faults', () => {
  it('all have a label, and no shortcut is used twice', async () => {
    const lab = await talking();
    const packet = momentOf(lab.store.getState()).world.packets[0]!;
    const targets: readonly FaultTarget[] = [
      { type: 'node', node: 'n1' },
      { type: 'link', link: 'n1>n2' },
      { type: 'cluster' },
      { type: 'packet', packet: packet.id, seq: packet.seq },
    ];
    for (const target of targets) {
      const faults = faultsOf(lab.store.getState(), target);
      expect(faults.length).toBeGreaterThan(2);
      expect(labels(lab, target).every((label) => label.length > 2 && !label.includes('undefined'))).toBe(true);
      const keys = faults.filter(({ key, refused }) => key !== null && refused === null).map(({ key }) => key);
      expect(new Set(keys).size).toBe(keys.length);
      expect(targetLabel(en, target)).not.toBe('');
    }
    lab.dispose();
  });

  it('name the direction of a one-way cut', async () => {
    const lab = await talking();
    expect(labels(lab, { type: 'link', link: 'n1>n2' })).toEqual(
      expect.arrayContaining(['Cut n1 → n2 only', 'Cut n2 → n1 only', 'Cut n1 – n2 both ways']),
    );
    lab.dispose();
  });

  it('include operator commands, which apply immediately and are saved in the link', async () => {
    const { scenario } = twoPhase.scenarios.find(({ id }) => id === 'coordinator-crash')!;
    const own = { host: new InPlaceHost(twoPhase.protocol), fallback: null };
    const lab = new Lab(() => Promise.resolve(own), twoPhase, scenario, {});
    const target: FaultTarget = { type: 'node', node: 'n2' };
    const offered = () => faultsOf(lab.store.getState(), target).filter(({ id }) => id === 'operate');
    expect(offered()).toEqual([]);
    for (let i = 0; i < 200 && offered().length === 0; i++) {
      const { seq } = momentOf(lab.store.getState()).world;
      lab.step(1);
      await expect.poll(() => momentOf(lab.store.getState()).world.seq, { interval: 1 }).toBe(seq + 1);
    }
    expect(offered().map((fault) => faultLabel(en, fault))).toEqual([
      'Operator command: heuristic commit c1.1',
      'Operator command: heuristic abort c1.1',
    ]);
    perform(lab, offered()[1]!);
    await expect.poll(offered).toEqual([]);
    expect(momentOf(lab.store.getState()).effects).toContainEqual(
      expect.objectContaining({ type: 'note', note: 'heuristic-decision' }),
    );
    expect(lab.store.getState().branch.script.map(([, , choice]) => choice)).toEqual([
      { type: 'request', node: 'n2', command: 'heuristic abort c1.1' },
    ]);
    lab.dispose();
  });

  it('are replaced by their opposite once applied', async () => {
    const lab = await talking();
    const crash = faultsOf(lab.store.getState(), { type: 'node', node: 'n1' }).find(({ id }) => id === 'crash')!;
    perform(lab, crash);
    await expect.poll(() => momentOf(lab.store.getState()).world.nodes['n1']!.status).toBe('down');
    expect(labels(lab, { type: 'node', node: 'n1' })[0]).toBe('Restart from disk');
    lab.dispose();
  });

  it('are not applied when they are refused', async () => {
    const lab = await talking();
    const { seq } = momentOf(lab.store.getState()).world;
    const crash = faultsOf(lab.store.getState(), { type: 'node', node: 'n1' }).find(({ id }) => id === 'crash')!;
    perform(lab, { ...crash, refused: { kind: 'no-leader' } });
    // Choices are applied in order, so the crash would have come first.
    await lab.choose({ type: 'pause', node: 'n2' });
    expect(momentOf(lab.store.getState())).toMatchObject({
      choice: { type: 'pause' },
      world: { seq: seq + 1, nodes: { n1: { status: 'up' } } },
    });
    lab.dispose();
  });

  it('do not offer to isolate the only node', () => {
    const scenario = { ...plugin.scenarios[0]!.scenario, servers: ['n1'], clients: [], plan: [] };
    const lab = new Lab(() => Promise.resolve(host), plugin, scenario, {});
    expect(labels(lab, { type: 'node', node: 'n1' })).not.toContain('Isolate from all nodes');
    lab.dispose();
  });

  it('open a dialog when they need more input', async () => {
    const lab = await talking();
    perform(
      lab,
      faultsOf(lab.store.getState(), { type: 'cluster' }).find(({ id }) => id === 'partition')!,
    );
    expect(lab.store.getState().dialog).toEqual({ type: 'partition' });
    lab.dispose();
  });

  it('are not offered for a target that does not exist', async () => {
    const lab = await talking();
    const { id, seq } = momentOf(lab.store.getState()).world.packets[0]!;
    expect(packetInFlight(lab.store.getState(), id, seq)).toBeDefined();
    expect(faultsOf(lab.store.getState(), { type: 'packet', packet: id, seq: seq + 1 })).toEqual([]);
    expect(targetOf({ type: 'operation', op: 'c1.1' })).toBeNull();
    lab.dispose();
  });

  it('show shortcuts as they are printed on the keyboard', () => {
    expect(['c', 'Delete'].map((key) => keyLabel(en, key))).toEqual(['C', 'Del']);
  });
});

describe('adding a server', () => {
  async function booted(id: string): Promise<Lab> {
    const { scenario } = ring.scenarios.find((preset) => preset.id === id)!;
    const ringHost = { host: new InPlaceHost(ring.protocol), fallback: null };
    const lab = new Lab(() => Promise.resolve(ringHost), ring, scenario, {});
    await stepUntil(lab, () =>
      Object.values(momentOf(lab.store.getState()).world.nodes).every(({ boots }) => boots > 0),
    );
    return lab;
  }

  async function stepUntil(lab: Lab, isDone: () => boolean): Promise<void> {
    while (!isDone()) {
      const { seq } = momentOf(lab.store.getState()).world;
      lab.step(1);
      await expect.poll(() => momentOf(lab.store.getState()).world.seq, { interval: 1 }).toBe(seq + 1);
    }
  }

  it('asks the spare server to join, one server at a time', async () => {
    const lab = await booted('clockwise-write');
    const next = (): unknown => nextToJoin(lab.store.getState());
    expect(next()).toEqual({ node: 'n6' });
    expect(labels(lab, { type: 'node', node: 'n1' })).toContain('Remove from the cluster');
    const join = faultsOf(lab.store.getState(), { type: 'node', node: 'n6' }).find(({ id }) => id === 'join')!;
    const choices = [{ type: 'client' }, { type: 'request', to: 'n6', command: 'join n6' }];
    expect(join.does).toMatchObject({ action: { choices } });
    perform(lab, join);
    await lab.screen.queue(async () => {});
    expect(next(), 'while the request is in flight').toBe('changing');
    await stepUntil(lab, () => next() !== 'changing');
    expect(next()).toEqual({ node: 'n7' });
  });

  it('leaves the spare servers with the majority in a named partition', async () => {
    const shapes = new Map(shapesOf((await booted('clockwise-write')).store.getState()));
    expect(shapes.get('one')).toEqual(parse('partition n5 | n1,n2,n3,n4,n6,n7,n8'));
    expect(shapes.get('halves')).toEqual(parse('partition n1,n2 | n3,n4,n5,n6,n7,n8'));
  });

  it('is not offered by a subject without membership commands', async () => {
    expect(nextToJoin((await talking()).store.getState())).toBeNull();
  });
});
