/**
 * A distance is never a fault, and never causes a false alarm.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { run } from '#library/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';

const WRITES = [
  ['raft', 'write x = 1'],
  ['multi-paxos', 'write x = 1'],
  ['zab', 'write x = 1'],
  ['ring', 'write x = 1'],
  ['paxos', 'propose tea'],
  ['two-phase', 'write x = 1'],
] as const;
const FAULTS = [
  '',
  '3s crash Virginia; 6s restart Virginia',
  '3s crash Frankfurt; 6s restart Frankfurt',
  '3s isolate Dublin; 6s heal',
  '3s cut Frankfurt-Virginia; 6s heal',
];

describe.each(WRITES)('%s', (protocol, write) => {
  test('completes a write in three regions', () => {
    const result = run(protocol, { ...THREE_REGIONS, plan: `2s ${write}` });
    expect(result).toMatchObject({
      ok: true,
      operations: expect.arrayContaining([expect.objectContaining({ outcome: 'ok' })]),
    });
  });

  test.each([60, 300, 700, 3_000])('violates nothing with round trips of %i ms', (roundTrips) => {
    for (const [seed, faults] of FAULTS.entries()) {
      const plan = [`2s ${write}`, faults, `8s ${write}`].filter(Boolean).join('; ');
      const { violation } = run(protocol, { ...THREE_REGIONS, roundTrips, seed, plan, until: 20_000 });
      expect(violation, plan).toBeNull();
    }
  });
});
