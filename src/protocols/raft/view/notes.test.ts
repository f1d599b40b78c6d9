/** Checks that the explanations of notes stay true when a rule is off. */
import { describe, expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { noteText, testClaims } from '#testing/narration/note-claims.ts';

describe('a note claims only what holds in its run', () => {
  const params = { candidate: 'n2', term: 3, lastLogTerm: 1, lastLogIndex: 1, ownLastTerm: 1, ownLastIndex: 1 };

  test('a second vote in a term is not called the first', () => {
    expect(noteText(raft, 'vote-granted', params)).toContain('It has no record of another vote in term 3.');
    expect(noteText(raft, 'vote-granted', { ...params, earlier: 'n1' }, ['vote-once'])).toContain(
      'It has already voted for n1',
    );
  });
  test('a vote for a candidate with an outdated log says that the log is behind', () => {
    expect(noteText(raft, 'vote-granted', params)).toContain('at least as up to date');
    expect(noteText(raft, 'vote-granted', { ...params, lastLogIndex: 0 }, ['up-to-date'])).toContain('log is behind');
  });
  test.each(['vote-refused-log-behind', 'pre-vote-refused-log-behind'])(
    '%s says how the logs were compared',
    (note) => {
      const text = (...off: readonly RaftRule[]): string => noteText(raft, note, { ...params, ownLastTerm: 2 }, off);
      expect(text()).toContain('If the terms are equal, the longer log is.');
      expect(text('up-to-date-term')).toContain('Only the lengths are compared');
      expect(text('up-to-date-length')).toContain('Only the last terms are compared');
    },
  );
  testClaims<RaftRule>(raft, [
    ['vote-granted', 'persist-vote', 'on disk', params],
    ['asks-for-votes', 'persist-term', 'disk', { ...params, voters: [], force: false }],
    ['election-won', 'majority-quorum', ', a majority.', { term: 3, votes: ['n3'] }],
    ['election-won', 'one-config-at-a-time', 'Any two majorities share a server', { term: 3, votes: ['n3'] }],
    ['election-lost', 'keep-vote-on-step-down', 'keeps its vote', { term: 3, refused: ['n1'] }],
    ['append-accepted', 'prev-log-check', 'equal', { from: 'n1', prevLogIndex: 1, entries: 1, matchIndex: 2 }],
    ['commit-learned', 'clamp-commit', 'equals', { leader: 'n1', from: 1, index: 1, leaderCommit: 1 }],
    ['committed', 'fsync-before-ack', 'Every later leader', { from: 1, index: 1, term: 3, holders: ['n1'] }],
    ['snapshot-taken', 'snapshot-sessions', 'sessions', { index: 4, term: 3, dropped: 3 }],
    ['read-confirmed', 'read-own-context', 'after the read arrived', { asker: 'c1', index: 4, round: 1 }],
  ]);
});
