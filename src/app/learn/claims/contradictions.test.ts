import { expect, test } from 'vitest';
import { firstBranch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { claimsContradictedAt } from './contradictions.ts';

/** Lists the myths that a scenario disproves, using a seed that no card uses. */
async function contradicted(opens: string, changes: Partial<Scenario> = {}): Promise<readonly string[]> {
  const [protocol, name] = opens.split('/');
  const plugin = await plugins.find((source) => source.name === protocol)!.load();
  const { scenario, until } = presetNamed(plugin, name!)!;
  const branch = playOn(firstBranch(plugin, { ...scenario, seed: 9, ...changes }), until);
  return [...new Set(branch.moments.flatMap((_, seq) => claimsContradictedAt(branch, seq)))];
}

sweep([
  ['raft/cut-off-leader', ['random-leader', 'all-followers', 'last-entry']],
  ['paxos/own-value', ['all-acceptors', 'own-value']],
  ['paxos/one-variable', ['all-acceptors', 'own-value', 'largest-value']],
  ['zab/stale-read', ['zab-is-raft', 'protocols-are-models']],
  ['zab/sync', ['zab-is-raft']],
  ['two-phase/no-vote', ['two-phase-cost']],
])('%s with all rules on contradicts %j', async (opens, claims) => {
  expect(await contradicted(opens, { off: [] })).toEqual(claims);
});

test('a commit that needed every voter does not disprove the myth about followers', async () => {
  expect(await contradicted('raft/replication', { config: { voters: 'n1,n2' } })).toEqual(['random-leader']);
});

test('a run with a rule switched off disproves no myths', async () => {
  expect(await contradicted('raft/replication', { off: ['majority-quorum'] })).toEqual([]);
});
