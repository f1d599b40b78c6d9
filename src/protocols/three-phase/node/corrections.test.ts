/** What clients see with each correction, and without it. */
import threePhase from '#protocols/three-phase/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';
import { expect, test } from 'vitest';

const network = { latency: '10ms' };

test.each(['quorum', 'e3pc'])('a lone site that crashes before its commit record loses no update (%s)', (variant) => {
  const plan = `100ms request c1 add x 1; 105ms deliver c1>n1#1 cut 5; 200ms restart n1; 200ms request c2 add x 1;
    1s request c1 get x`;
  const { fixed, old } = correctionPair(threePhase, 'lone-site-decides-first', plan, {
    network,
    servers: 1,
    clients: 2,
    settings: { variant },
  });
  expect(fixed.results).toEqual([{}, {}, { x: '2' }]);
  expect(old.results).toEqual([{}, {}, { x: '1' }]);
});

test('a coordinator restarts with many open transactions', { tags: 'slow' }, () => {
  const others = 'n2,n3,n4,n5,n6,n7,n8,n9';
  const reads = '0s request c1>n1 get a; get b; get c; get d; get e; get f; get g; get h; '.repeat(101);
  const plan = `0s crash ${others}; ${reads}11s crash n1; 11s restart n2,n1; 12s request c1>n1 get x`;
  const { fixed, old } = correctionPair(threePhase, 'three-phase-recovers-in-batches', plan, {
    network,
    servers: 9,
    settings: { timeout: 60_000, giveUpAfter: 100 },
  });
  expect(fixed.results.at(-1)).toEqual({ x: null });
  expect(fixed.world.nodes['n1']!.durable).toHaveProperty('entries', {});
  expect(old.world.nodes['n1']!.error).toContain('effects');
});

test('a commit releases a lock that hundreds of readers are waiting for', { tags: 'slow' }, () => {
  const reads = '100ms request c1,c2,c3,c4,c5 get x; '.repeat(52);
  const plan = `0s request c1>n1 put x 1; put y 1; 0ms hold n3>n1; ${reads}6s heal; 7s request c1 get x`;
  const { fixed, old } = correctionPair(threePhase, 'three-phase-wakes-in-batches', plan, {
    network,
    clients: 5,
    settings: { timeout: 60_000, lockWait: 60_000, giveUpAfter: 100 },
  });
  expect(fixed.violated).toEqual([]);
  expect(fixed.results.at(-1)).toEqual({ x: '1' });
  expect(fixed.world.nodes['n2']!.state).toHaveProperty('locks', {});
  expect(old.world.nodes['n2']!.error).toContain('effects');
});

test('an abortable coordinator that commits returns what the transaction has read', () => {
  const plan = `100ms request c1 get x; get y; 125ms cut n1>n2,n1>n3; 145ms crash n1; 600ms cut n2>n3; 650ms heal;
    650ms restart n1; 650ms fire n2 wait:c1.1; 650ms fire n2 wait:c1.1`;
  const { fixed, old } = correctionPair(threePhase, 'commit-keeps-reads', plan, {
    network,
    servers: 3,
    settings: { variant: 'quorum' },
  });
  expect(fixed).toMatchObject({ results: [{ x: null, y: null }], violated: [] });
  expect(old.results).toEqual([{}]);
});

test.each([
  ['quorum', '80ms', '3s heal'],
  ['e3pc', '80ms', '1s restart n1; 3s heal'],
  ['quorum', '500ms', '1s restart n1; 30s heal'],
  ['e3pc', '500ms', '30s heal'],
])('the variant %s releases its locks with %s of latency: %s', { tags: 'slow' }, (variant, latency, rest) => {
  const plan = `100ms request c1 put x 1; put y 1; 125ms crash n1; 125ms latency ${latency}; ${rest}`;
  const parts = { network, servers: 3, settings: { variant } };
  const { fixed, old } = correctionPair(threePhase, 'quorum-attempts-wait-longer', plan, parts);
  expect(fixed.violated).toEqual([]);
  expect(fixed.world.nodes['n2']!.state).toHaveProperty('locks', {});
  expect(old.world.nodes['n2']!.state).toHaveProperty('locks.x');
});
