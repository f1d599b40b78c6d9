import { append, sequence } from '#base/sequence.ts';
import paxos from '#protocols/paxos/index.ts';
import { testClauses } from '#testing/ask/clauses.ts';

const vote = (vVal: string, vBal: string, promised = vBal) => ({ vVal, vBal, promised });
/** Ballot 3:n3, which lies between the two votes for tea. */
const ballot = 32;
const [EARLY, LATE] = [vote('tea', '2.1'), vote('tea', '4.1')];
const NO_VOTE = { vBal: 0, vVal: null };

testClauses(
  paxos,
  'chosen cake',
  'guarded',
  { disks: [LATE, EARLY, {}] },
  {
    'a quorum has no vote': { disks: [LATE, {}, {}] },
    'it is the latest vote of a quorum': { disks: [LATE, EARLY, vote('cake', '3.3')] },
    'a vote is on a server that is no acceptor': { disks: [LATE, EARLY, {}, {}], config: { acceptors: 'n2,n3,n4' } },
    'one promise is enough': { config: { quorums: 'custom', phase1: 1, phase2: 3 } },
    'a promise from outside a row of the grid can report it': {
      disks: [EARLY, {}, LATE, vote('cake', '3.3')],
      config: { quorums: 'grid', gridColumns: 2 },
    },
    'an Accept is in flight': { mail: [['n3', 'n2', { type: 'Accept', ballot, value: 'cake' }]] },
    'its receiver has promised exactly that ballot': {
      durable: { n2: { promised: ballot } },
      mail: [['n3', 'n2', { type: 'Accept', ballot, value: 'cake' }]],
    },
    'a proposer can repeat its Accept': { memory: { n3: { phase: 'accept', ballot, value: 'cake' } } },
    'a proposer is free to choose': { memory: { n3: { phase: 'ready', ballot } } },
    'a proposer has a promise from before a vote': {
      memory: { n3: { phase: 'prepare', ballot, promises: [{ from: 'n1', ...NO_VOTE }] } },
    },
    'such a promise is in flight': {
      memory: { n3: { phase: 'prepare', ballot } },
      mail: [['n1', 'n3', { type: 'Promise', ballot, ...NO_VOTE }]],
    },
    'the other acceptor that it needs has promised exactly that ballot': {
      durable: { n3: { promised: ballot } },
      memory: { n3: { phase: 'prepare', ballot, promises: [{ from: 'n1', ...NO_VOTE }] } },
    },
    'a later ballot can adopt it from an unfinished one': {
      memory: {
        n1: { phase: 'prepare', ballot, promises: [{ from: 'n1', vBal: 10, vVal: 'tea' }] },
        n3: { phase: 'accept', ballot: 12, value: 'cake' },
      },
    },
    'a quorum accepted it before the votes were replaced': {
      observed: {
        ballots: append(sequence(), { ballot: 12, votes: ['n1', 'n2'].map((node) => ({ node, value: 'cake' })) }),
      },
    },
    'those were initial votes': {
      disks: [vote('cake', '1.3'), vote('cake', '1.3'), {}],
      now: { n1: LATE, n2: LATE },
      observed: { ballots: sequence() },
    },
    'an initial ballot has two values': { disks: [LATE, EARLY, vote('jam', '2.1')] },
    'those values are on less than a quorum': { disks: [LATE, LATE, LATE, EARLY, vote('jam', '2.1')] },
    'an initial vote contradicts a chosen value': { disks: [EARLY, EARLY, vote('jam', '3.3')] },
    'a safety rule is off': { off: ['adopt-reported-value'] },
  },
  {
    'its only vote is earlier': { disks: [LATE, EARLY, vote('cake', '1.3')] },
    'an earlier vote differs from the chosen value': { disks: [LATE, LATE, vote('jam', '1.3')] },
    'a promise for another ballot is in flight': {
      memory: { n3: { phase: 'prepare', ballot } },
      mail: [['n1', 'n3', { type: 'Promise', ballot: 12, ...NO_VOTE }]],
    },
    'its Accept will be rejected': { mail: [['n3', 'n1', { type: 'Accept', ballot, value: 'cake' }]] },
    'a proposer has yet to hear of a vote': { memory: { n3: { phase: 'prepare', ballot } } },
  },
);

testClauses(
  paxos,
  'lost tea',
  'guarded',
  { disks: [LATE, EARLY, {}] },
  {
    'another value can be adopted': { disks: [LATE, vote('jam', '2.1'), {}] },
  },
);
