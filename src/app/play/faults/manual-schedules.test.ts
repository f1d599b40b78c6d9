/**
 * Builds classic schedules from the actions that the cards and the Network drawer offer, while no time passes.
 *
 * @module-tag slow
 */
import { expect, onTestFinished, test } from 'vitest';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { pendingSyncsIn } from '#app/run/disk-syncs.ts';
import { momentOf } from '#app/state.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import zab from '#protocols/zab/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { nodeFaults, packetFaults, type Fault, type FaultId } from './faults.ts';

async function open(plugin: ProtocolPlugin, time: number, changes: Partial<Scenario> = {}) {
  const { scenario } = openingScenario(plugin);
  const config = { ...scenario.config, ...changes.config };
  const lab = await idleLab(plugin, { ...scenario, plan: [], ...changes, config }, time);
  onTestFinished(() => lab.dispose());
  const state = () => lab.store.getState();
  const world = () => momentOf(state()).world;
  const reading = await readingOf(state().branch, 'en');
  const rounds = () => reading.whole(state().branch);
  /** Returns the sentence. */
  const press = async (faults: readonly Fault[], id: FaultId): Promise<string> => {
    const { does, refused } = faults.find((fault) => fault.id === id)!;
    expect(refused).toBeNull();
    if ('choice' in does) await lab.choose(does.choice);
    return rounds().at(-1)!.text;
  };
  const card = (node: NodeId, id: FaultId) => press(nodeFaults(state(), node), id);
  const row = (id: FaultId, link: string) =>
    press(
      packetFaults(
        state(),
        world().packets.findLast((packet) => packet.id.startsWith(link))!,
      ),
      id,
    );
  /** Delivers the messages among these nodes and finishes the syncs, until none is left or `isDone`. */
  const exchange = async (nodes: string, isDone = () => false): Promise<void> => {
    while (!isDone()) {
      const packet = world().packets.find(({ from, to }) => nodes.includes(from) && nodes.includes(to));
      const [sync] = pendingSyncsIn(plugin, world());
      if (sync !== undefined) await lab.choose(sync);
      else if (packet !== undefined) await press(packetFaults(state(), packet), 'deliver');
      else return;
    }
  };
  const dropAll = () => lab.chooseAll(world().packets.map(({ id }) => ({ type: 'drop', packet: id })));
  const write = (to: NodeId) => lab.choose({ type: 'request', node: 'c1', to, command: 'put x 2' });
  const server = (node: NodeId) => world().nodes[node]!.state as ServerState;
  const elect = async (node: NodeId, voters: string): Promise<void> => {
    await card(node, 'fire');
    await exchange(`${node} ${voters}`, () => server(node).role === 'leader');
    await exchange(node);
  };
  return { state, world, rounds, card, row, exchange, dropAll, write, server, elect };
}

test('Figure 8: an entry of an earlier term reaches a majority, and is still overwritten', async () => {
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const { world, card, exchange, dropAll, write, server, elect } = await open(raft, 1, { servers });
  const termsOfEntry2 = (...nodes: NodeId[]) => nodes.map((node) => server(node).log.entries[1]?.term);
  const replace = async (old: NodeId, next: NodeId, voters: string): Promise<void> => {
    await card(old, 'crash');
    if (world().nodes[next]!.status === 'down') {
      await card(next, 'restart');
      await card(next, 'fire');
    }
    await dropAll();
    await elect(next, voters);
  };
  await elect('n1', 'n2 n3');
  await exchange(servers.join());
  await write('n1');
  await exchange('c1 n1 n2');
  await replace('n1', 'n5', 'n3 n4');
  await replace('n5', 'n1', 'n2 n3');
  await dropAll();
  expect(await card('n1', 'heartbeat')).toContain('With the next one, it will resend');
  expect(await card('n1', 'heartbeat')).toContain('sends AppendEntries again');
  await exchange('n1 n3');
  expect(termsOfEntry2('n1', 'n2', 'n3', 'n4')).toEqual([1, 1, 1, undefined]);
  expect(server('n1').commitIndex).toBeLessThan(2);
  await replace('n1', 'n5', 'n2 n4');
  await exchange('n2 n3 n4 n5');
  expect(termsOfEntry2('n2', 'n3', 'n4', 'n5')).toEqual([2, 2, 2, 2]);
  expect(world().now).toBeLessThanOrEqual(1);
});

async function loseResponse(sessions: boolean) {
  const user = await open(raft, 1, { config: { sessions } });
  await user.elect('n1', 'n2 n3');
  await user.write('n1');
  await user.exchange('c1 n1 n2 n3', () => user.server('n1').commitIndex === (sessions ? 3 : 2));
  await user.row('drop', 'n1>c1');
  return user;
}

test('a client retries after a lost response, and the leader recognises the duplicate', async () => {
  const { world, rounds, card, exchange, server } = await loseResponse(true);
  await card('c1', 'retry');
  await exchange('c1 n1 n2 n3');
  expect(
    rounds()
      .slice(-2)
      .map(({ text }) => text),
  ).toEqual([
    'n1 recognises c1’s request as a duplicate, and returns the saved result without executing it again.',
    expect.stringContaining('succeeded'),
  ]);
  expect(server('n1').log.entries).toHaveLength(3);
  expect(world().now).toBeLessThanOrEqual(1);
});

test('without sessions, the card says why the client cannot retry its write', async () => {
  const { state } = await loseResponse(false);
  expect(nodeFaults(state(), 'c1').find(({ id }) => id === 'retry')!.refused).toEqual({ kind: 'no-session' });
});

test('the rounds explain a follower that is left out, and an acknowledgement from an earlier term', async () => {
  const { row, exchange, write, elect } = await open(raft, 1);
  await elect('n1', 'n2');
  await exchange('n1 n2');
  await row('deliver', 'n1>n3');
  await write('n1');
  expect(await row('deliver', 'c1>n1')).toContain('sends it to n2. n3 must first acknowledge earlier entries.');
  await exchange('n1 n2');
  await elect('n2', 'n1');
  expect(await row('deliver', 'n3>n1')).toBe(
    'n1 ignores n3’s AppendEntriesResponse. It is from term 1, and n1 is now in term 2.',
  );
});

test('ZAB’s leader sends a heartbeat, and dropping it breaks the connection', async () => {
  const { rounds, card, row } = await open(zab, 2_000);
  expect(await card('n3', 'heartbeat')).toBe('n3 sends a heartbeat to n1 and n2.');
  expect(await row('drop', 'n3>n1')).toContain('their connection breaks');
  expect(rounds().at(-1)!.outlook).toBeUndefined();
});
