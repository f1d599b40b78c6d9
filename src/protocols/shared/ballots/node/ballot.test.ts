import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ballotAbove, ballotLabel, ballotOf, ballotText, NO_BALLOT, proposerOf, roundOf } from './ballot.ts';

const servers = ['n1', 'n2', 'n3'];

test('a ballot encodes its proposer and its round', () => {
  const ballot = ballotOf(4, 'n3', servers);
  expect([roundOf(ballot), proposerOf(ballot, servers)]).toEqual([4, 'n3']);
  expect([ballotText(ballot), ballotLabel(ballot)]).toEqual(['4.3', '4:n3']);
  expect([proposerOf(NO_BALLOT, servers), ballotText(NO_BALLOT), ballotLabel(NO_BALLOT)]).toEqual([null, '–', '–']);
});

test('ballotAbove returns the proposer’s smallest ballot above the given one', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 10_000 }), fc.constantFrom(...servers), (seen, proposer) => {
      const next = ballotAbove(seen, proposer, servers);
      expect(next).toBeGreaterThan(seen);
      expect(proposerOf(next, servers)).toBe(proposer);
      expect(roundOf(next) - roundOf(seen)).toBeLessThanOrEqual(1);
    }),
  );
});
