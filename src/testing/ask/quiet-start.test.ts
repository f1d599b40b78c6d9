/**
 * A "No" that does not mention a quiet start must hold whatever leaders and messages the disks hide.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { claimsInModel, claimsInRun, type Claim } from './quiet-start.ts';

const PLUGINS = { raft, paxos, zab };

const falseClaims = (claims: readonly Claim[]) => claims.filter((claim) => claim.isRefuted && !claim.isConditional);

function checkWithPlantedFault(claims: readonly Claim[]): void {
  expect(claims.filter(({ isConditional }) => !isConditional).length).toBeGreaterThan(10);
  expect(falseClaims(claims)).toEqual([]);
  expect(falseClaims(claims.map((claim) => ({ ...claim, isConditional: false })))).not.toEqual([]);
}

test.each([
  ['raft', 58, 8],
  ['raft', 100, 40],
  ['paxos', 100, 60],
] as const)('a model of %s refutes only conditional claims, from seed %i', async (name, first, length) => {
  const runs = Array.from({ length }, (_, at) => claimsInModel(PLUGINS[name], first + at));
  checkWithPlantedFault((await Promise.all(runs)).flat());
});

test.each([
  ['raft', 1],
  ['zab', 8],
] as const)('real runs of %s refute only conditional claims', async (name, length) => {
  const runs = Array.from({ length }, (_, at) => claimsInRun(PLUGINS[name], at + 1));
  checkWithPlantedFault((await Promise.all(runs)).flat());
});
