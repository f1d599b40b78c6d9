import { describe, expect, test } from 'vitest';
import { seeded } from '#base/prng.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import type { Link, Moment, NodeRecord, Packet, World } from '#model/world.ts';
import { reachedBy, waitingReason } from './waiting.ts';
import { en } from './strings/en.ts';

const SERVERS = ['n1', 'n2', 'n3'];
const CUT: Link = { cut: true, held: false, latency: null, loss: null };

function record(status: NodeRecord['status'] = 'up'): NodeRecord {
  return {
    status,
    state: {},
    durable: null,
    unsynced: [],
    timers: {},
    clock: { rate: 1, at: 0, reading: 0 },
    sent: 0,
    boots: 1,
    error: null,
  };
}
function packet(to: string, change: Partial<Packet> = {}): Packet {
  return { id: `c1>${to}#1`, from: 'c1', to, message: {}, sent: 0, seq: 1, due: 10, held: false, ...change };
}
function moment(seq: number, change: Partial<World> = {}, rest: Partial<Moment> = {}): Moment {
  const nodes = { n1: record(), n2: record(), n3: record(), c1: record() };
  const world: World = {
    seq,
    now: seq,
    prng: seeded(1),
    nodes,
    packets: [],
    links: {},
    network: DEFAULT_NETWORK,
    planned: 0,
    ...change,
  };
  return { choice: null, node: null, packet: null, effects: [], losses: [], refused: null, world, ...rest };
}
const why = (...moments: Moment[]) => waitingReason(moments, moments.length - 1, SERVERS, 'c1', 0, en.reasons);
const delivered = moment(0, {}, { node: 'n1', packet: packet('n1') });

describe('waitingReason', () => {
  test('reports a request that is in flight or held', () => {
    expect(why(moment(0, { packets: [packet('n2')] }))).toBe('on its way to n2');
    expect(why(moment(0, { packets: [packet('n2', { held: true })] }))).toBe('held on its way to n2');
  });
  test('reports a lost request', () => {
    expect(why(moment(0, {}, { losses: [{ packet: packet('n3'), why: 'cut' }] }), moment(1))).toBe(
      'its message to n3 was lost',
    );
  });
  test('reports a server that is down, is paused or has not replied', () => {
    const nodes = (status: NodeRecord['status']) => ({
      nodes: { n1: record(status), n2: record(), n3: record(), c1: record() },
    });
    expect(why(delivered, moment(1, nodes('down')))).toBe('n1 is down');
    expect(why(delivered, moment(1, nodes('paused')))).toBe('n1 is paused');
    expect(why(delivered, moment(1))).toBe('n1 has not replied yet');
  });
  test('reports a server that waits for its disk, before or after it has taken the request', () => {
    const nodes = {
      n1: { ...record(), disk: { latency: 50, sync: { began: 0, waiting: 'server' } } },
      c1: record(),
    } as const;
    expect(why(delivered, moment(1, { nodes }))).toBe('n1 is waiting for its disk');
    expect(why(moment(10, { nodes, packets: [packet('n1')] }))).toBe('n1 is waiting for its disk');
    expect(why(moment(9, { nodes, packets: [packet('n1')] }))).toBe('on its way to n1');
  });
  test('reports a reply that does not end the operation, as when waiting for a lock', () => {
    const answer = moment(1, {}, { node: 'c1', packet: packet('c1', { from: 'n1' }) });
    expect(why(delivered, moment(1, { packets: [answer.packet!] }))).toBe('a reply from n1 is in flight');
    expect(why(delivered, answer)).toBe('n1 has replied; still in progress');
  });
  test('reports a server that cannot reach a majority', () => {
    expect(why(delivered, moment(1, { links: { 'n1>n2': CUT, 'n3>n1': CUT } }))).toBe('n1 can reach 1 of 3');
  });
  test('reports a client that is paused or down', () => {
    const reasons = (['paused', 'down'] as const).map((status) => why(moment(0, { nodes: { c1: record(status) } })));
    expect(reasons).toEqual(['c1 is paused', 'the client is down']);
  });
  test('reports that nothing has been sent yet', () => {
    expect(why(moment(0))).toBe('not sent yet');
  });
  test('counts a server as reachable if it is up and neither direction is cut', () => {
    expect(reachedBy(moment(0, { links: { 'n2>n1': CUT } }).world, 'n1', SERVERS)).toBe(2);
  });
});
