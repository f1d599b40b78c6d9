/** Tables for two rules in Figure 2 of the Raft paper. A log is written as the terms of its entries. */
import { expect, test } from 'vitest';
import { completeSettings } from '#kernel/initial-world.ts';
import { raft } from '#protocols/raft/raft.ts';
import type { Message, ServerState } from './state.ts';

const TERM = 5;
const env = { self: 'n1', servers: ['n1', 'n2', 'n3'], clients: [], config: completeSettings(raft, {}), off: [] };

const serverWith = (log: readonly number[]) =>
  raft.boot(env, raft.format({ currentTerm: TERM, log }, env), 0)[0] as ServerState;

function receive(server: ServerState, message: Message) {
  const [state, effects] = raft.step(server, { type: 'message', from: 'n2', message, clock: 1_000 });
  const sent = effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
  return { state: state as ServerState, sent };
}

test.each([
  { voter: [], candidate: [], granted: true },
  { voter: [], candidate: [1], granted: true },
  { voter: [1], candidate: [], granted: false },
  // With equal last terms, the length decides.
  { voter: [1, 2, 2], candidate: [1, 2], granted: false },
  { voter: [1, 2, 2], candidate: [1, 2, 2], granted: true },
  { voter: [1, 2, 2], candidate: [1, 2, 2, 2], granted: true },
  // Otherwise the length does not matter.
  { voter: [1, 2, 2], candidate: [1, 3], granted: true },
  { voter: [1, 2, 2], candidate: [1, 2, 3], granted: true },
  { voter: [1, 2, 2], candidate: [1, 2, 2, 3], granted: true },
  { voter: [1, 2, 2], candidate: [1, 1], granted: false },
  { voter: [1, 2, 2], candidate: [1, 1, 1], granted: false },
  { voter: [1, 2, 2], candidate: [1, 1, 1, 1], granted: false },
])('a server with $voter votes for a candidate with $candidate: $granted', ({ voter, candidate, granted }) => {
  const candidacy = { term: TERM + 1, lastLogIndex: candidate.length, lastLogTerm: candidate.at(-1) ?? 0 };
  const { state, sent } = receive(serverWith(voter), { type: 'RequestVote', ...candidacy, force: false });
  expect(sent).toMatchObject([{ type: 'RequestVoteResponse', granted }]);
  expect(state.votedFor).toBe(granted ? 'n2' : null);
  expect(receive(serverWith(voter), { type: 'PreVote', ...candidacy }).sent).toMatchObject([{ granted }]);
});

/** The leader's log is `before` followed by `entries`, and the message carries only the latter. */
function append(before: readonly number[], entries: readonly number[], leaderCommit: number): Message {
  return {
    type: 'AppendEntries',
    term: TERM,
    prevLogIndex: before.length,
    prevLogTerm: before.at(-1) ?? 0,
    entries: serverWith([...before, ...entries]).log.entries.slice(before.length),
    leaderCommit,
    round: 1,
  };
}

test.each([
  // The behaviour, the leader's earlier entries, those it sends and its commit index; then the follower's result.
  ['rejects entries after a gap', [1, 2, 2, 2], [5], 5, false, [1, 2, 2], 0],
  ['rejects entries after a different term', [1, 2, 3], [5], 4, false, [1, 2, 2], 0],
  ['appends new entries', [1, 2, 2], [5, 5], 0, true, [1, 2, 2, 5, 5], 0],
  ['appends only the entries that it lacks', [1], [2, 2, 5], 0, true, [1, 2, 2, 5], 0],
  ['deletes everything from a conflict on', [1], [3], 0, true, [1, 3], 0],
  ['keeps the entries after a late message', [], [1], 0, true, [1, 2, 2], 0],
  ['commits no further than the leader', [1, 2, 2], [5], 2, true, [1, 2, 2, 5], 2],
  ['commits no further than the end of its log', [1, 2, 2], [5], 9, true, [1, 2, 2, 5], 4],
  ['commits no further than the last entry sent', [1], [2], 3, true, [1, 2, 2], 2],
  ['commits no further than a heartbeat has matched', [1], [], 3, true, [1, 2, 2], 1],
])('a follower with 1 2 2 %s', (_, before, entries, leaderCommit, success, log, commitIndex) => {
  const { state, sent } = receive(serverWith([1, 2, 2]), append(before, entries, leaderCommit));
  expect(sent).toMatchObject([{ type: 'AppendEntriesResponse', success }]);
  expect(state.log.entries.map(({ term }) => term)).toEqual(log);
  expect(state.commitIndex).toBe(commitIndex);
});

test('a late heartbeat does not lower the commit index', () => {
  const { state } = receive(serverWith([1, 2, 2]), append([1, 2, 2], [], 2));
  expect(receive(state, append([1], [], 3)).state.commitIndex).toBe(2);
});
