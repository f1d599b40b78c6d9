/** What clients see with each correction, and without it. */
import { expect, test } from 'vitest';
import plugin from '#protocols/paxos/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';

test.each([{ distinguished: true }, { proposers: 'n3' }])(
  'a client that cannot reach the proposer gets its replies through the forwarder: %o',
  (roles) => {
    const plan = '0s cut c1-n3; 0s fire n3 election; 1s request c1 read; 2s request c1 propose a';
    const parts = { servers: 3, settings: { followers: 'forward', learners: 'n3', giveUpAfter: 500, ...roles } };
    const { fixed, old } = correctionPair(plugin, 'proposer-replies-through-forwarder', plan, parts);
    expect(fixed).toMatchObject({ results: [null, 'a'], violated: [] });
    expect(old.results).toEqual(['fail', 'unknown']);
  },
);
