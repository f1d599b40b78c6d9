/** What pre-vote does on a partly connected network, with and without check-quorum. */
import { expect, test } from 'vitest';
import type { NodeId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

/** The winners of all elections. n1 wins the first, and then the faults happen. */
function leadersAfter(faults: readonly string[], size: number, config: Scenario['config']): readonly (NodeId | null)[] {
  const plan = parsePlan(['10ms fire n1 election', ...faults.map((fault) => `500ms ${fault}`)].join('\n'));
  const changes = {
    servers: servers(size),
    config: { checkQuorum: false, sessions: false, ...config },
    plan,
    until: 1_500,
  };
  return playedBranch(raft, 'election-and-write', changes)
    .moments.filter(({ effects }) => effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'leads'))
    .map(({ node }) => node);
}

test.each([{}, { checkQuorum: true }, { checkQuorum: true, strictPreVote: false }])(
  'one cut link does not depose the leader with %o',
  (config) => expect(leadersAfter(['cut n1-n3'], 3, config)).toEqual(['n1']),
);

test.each([{ strictPreVote: false }, { preVote: false }])('one cut link deposes the leader with %o', (config) => {
  expect(leadersAfter(['cut n1-n3'], 3, config)).toContain('n3');
});

test('a crashed leader is still replaced', () => {
  expect(leadersAfter(['crash n1'], 3, {})).toHaveLength(2);
});

test('a leader that reaches only one of the remaining majority blocks elections, unless it checks its quorum', () => {
  const faults = ['crash n5', 'cut n1-n3,n1-n4'];
  expect(leadersAfter(faults, 5, {})).toEqual(['n1']);
  expect(leadersAfter(faults, 5, { checkQuorum: true })).toHaveLength(2);
});
