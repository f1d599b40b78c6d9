/** A false hint is worse than none, so each blamed step is listed with the changes that make it legal or unreadable. */
import { describe, expect, test } from 'vitest';
import { checkResponses } from './clients.ts';
import type { Deviation } from './deviation.ts';
import { checkFirstHeartbeats, checkTerms, checkTimers, checkVotes } from './election.ts';
import { checkPersistence } from './persistence.ts';
import { checkCommits, checkFollowers } from './replication.ts';
import type { Fields, Log, RaftRun, Server, Step } from './steps.ts';

const logOf = (...terms: number[]): Log => terms.map((term) => ({ term }));
const server = (fields: Partial<Server> = {}): Server => ({
  fields: {},
  term: 2,
  votedFor: null,
  role: 'follower',
  log: [],
  ...fields,
});
const holding = (...terms: number[]): Server => server({ log: logOf(...terms) });

const IDLE: Step = {
  seq: 0,
  now: 0,
  node: 'n1',
  kind: 'message',
  before: server(),
  after: server(),
  message: {},
  from: 'n2',
  cause: undefined,
  sent: [],
  response: {},
  timeout: undefined,
  hasElectionTimer: true,
  won: undefined,
  applied: 0,
};

function receives(type: string, fields: Fields = {}, sender = server()): Partial<Step> {
  return { message: { type, term: sender.term, ...fields }, cause: { ...IDLE, node: 'n2', after: sender } };
}

const sends = (message: Fields, to = 'n2'): Partial<Step> => ({ sent: [{ to, message }], response: message });

/** Each excuse changes the last step. */
function testRule(
  check: (run: RaftRun) => Iterable<Deviation>,
  rule: Deviation[1][0],
  blamed: readonly Partial<Step>[],
  excuses: { readonly [condition: string]: Partial<Step> },
): void {
  const findWith = (change: Partial<Step>): readonly string[] => {
    const steps = blamed.with(-1, { ...blamed.at(-1), ...change }).map((step, seq) => ({ ...IDLE, ...step, seq }));
    return [...check({ servers: ['n1', 'n2', 'n3'], majority: 2, clientsRetry: false, steps })].map(
      ([, [kind]]) => kind,
    );
  };
  describe(`the rule ${rule}`, () => {
    test('is reported', () => expect(findWith({})).toEqual([rule]));
    test.each(Object.entries(excuses))('is not reported if %s', (_, change) => expect(findWith(change)).toEqual([]));
  });
}

const GRANTS = sends({ type: 'Vote', granted: true });
const REFUSES = sends({ type: 'Vote', granted: false });
const ACCEPTS = sends({ type: 'Appended', success: true });
const PRE_VOTE = receives('RequestVote', { preVote: true });
const VOTED = server({ votedFor: 'n2' });
const FROM_START = { prevLogIndex: 0, prevLogTerm: 0 };

testRule(checkTerms, 'ignoredTerm', [receives('AppendEntries', {}, server({ term: 3 }))], {
  'the server crashed in that step': { kind: 'torn' },
  'the term is not the sender’s own': receives('AppendEntries', { term: 3 }),
  'it is a request for a vote': receives('RequestVote', {}, server({ term: 3 })),
  'a follower gets a late vote': receives('Vote', {}, server({ term: 3 })),
});

testRule(checkTimers, 'voteWithoutRestart', [{ ...receives('RequestVote'), after: VOTED }], {
  'the timer restarts': { timeout: [200, 200] },
  'the vote is repeated': { before: VOTED },
  'the vote is refused': { after: server() },
  'the server crashed in that step': { kind: 'torn' },
});

testRule(checkFirstHeartbeats, 'lateHeartbeat', [{ won: 2 }, { node: 'n3', ...GRANTS }, { now: 26, ...sends({}) }], {
  'it is sent within 25 ms': { now: 25 },
});

testRule(
  checkVotes,
  'outdatedCandidate',
  [{ ...receives('RequestVote', {}, holding(1)), ...GRANTS, after: holding(1, 1) }],
  {
    'the logs are equal': { after: holding(1) },
    'the shorter log has a later term': receives('RequestVote', {}, holding(2)),
    'the log cannot be read': { after: server({ log: undefined }) },
    'it is a pre-vote': PRE_VOTE,
  },
);

testRule(
  checkVotes,
  'keptVote',
  [{ ...receives('RequestVote'), ...REFUSES, before: { ...VOTED, term: 1 }, after: VOTED }],
  {
    'the candidate is behind': { after: { ...VOTED, log: logOf(1) } },
    'there was no vote': { before: server({ term: 1 }), after: server() },
    'the vote is new': { after: server({ votedFor: 'n1' }) },
    'the response cannot be read': sends({ yes: true }),
  },
);

testRule(checkVotes, 'noOwnVote', [{ ...sends({ type: 'RequestVote' }), before: server({ term: 1 }) }], {
  'the term stays the same, as in a pre-vote': { before: server() },
  'the vote cannot be read': { after: server({ votedFor: undefined }) },
});

testRule(checkVotes, 'tooFewVotes', [{ won: 2 }, { node: 'n3', from: 'n1', ...receives('RequestVote'), ...GRANTS }], {
  'votes cannot be read': sends({ type: 'Vote', yes: true }),
});

testRule(checkPersistence, 'voteBeforePersist', [{ kind: 'torn', ...receives('RequestVote'), ...GRANTS }], {
  'the vote is on disk': { after: VOTED },
  'it is a pre-vote': PRE_VOTE,
  'it is another kind of request': receives('Poll'),
});

testRule(
  checkPersistence,
  'acknowledgedBeforePersist',
  [{ kind: 'torn', ...receives('AppendEntries', { ...FROM_START, entries: logOf(2) }), ...ACCEPTS }],
  {
    'the entry is on disk': { after: holding(2) },
    'it is a heartbeat': receives('AppendEntries', { ...FROM_START, entries: [] }),
    'the entries cannot be read': receives('AppendEntries', { ...FROM_START, entries: [{ epoch: 2 }] }),
  },
);

testRule(checkPersistence, 'forgot', [{ ...GRANTS, after: VOTED }, { after: server({ term: 3 }) }, { kind: 'start' }], {
  'it lost only what it had not sent': { after: VOTED },
  'it has moved to a later term': { after: server({ term: 3 }) },
});

const HEARTBEAT = receives('AppendEntries', { ...FROM_START, entries: [] }, holding(2));

testRule(
  checkFollowers,
  'committedUnmatched',
  [{ ...HEARTBEAT, ...ACCEPTS, before: holding(1), after: holding(1), applied: 1 }],
  {
    'the entry is the leader’s': { before: holding(2), after: holding(2) },
    'the server crashed in that step': { kind: 'torn' },
  },
);

testRule(checkCommits, 'tooFewCopies', [{ after: holding(2), applied: 1, message: { leaderCommit: 1 } }], {
  'the log cannot be read': { after: server({ log: undefined }) },
});

testRule(
  checkCommits,
  'committedOldTerm',
  [{ node: 'n2', after: holding(1, 2) }, { after: holding(1) }, { after: holding(1), applied: 1 }],
  {
    'every server has the entry': { node: 'n3' },
    'a majority has an entry of the current term': { after: holding(1, 2) },
  },
);

const READ = { from: 'c1', message: { seq: 2, command: { op: 'get' } } };
const REPLIES = sends({ type: 'ClientReply', status: 'ok', seq: 2 }, 'c1');

testRule(
  checkResponses,
  'readTooEarly',
  [{ node: 'n2', applied: 1 }, READ, { node: 'n2', applied: 2 }, READ, REPLIES],
  {
    'it has applied what was committed when the read first arrived': { applied: 1 },
    'the server crashed in that step': { kind: 'torn' },
  },
);

const holdingRequest = (seq: number): Server => server({ log: [{ term: 2, request: { client: 'c1', seq } }] });

testRule(checkResponses, 'repliedEarly', [{ ...REPLIES, after: holdingRequest(2) }], {
  'the entry is applied': { applied: 1 },
  'the entry is another request': { after: holdingRequest(3) },
  'it redirects a request that no log gets twice': sends({ type: 'ClientReply', status: 'redirect', seq: 2 }, 'c1'),
});
