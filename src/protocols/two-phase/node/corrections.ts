/** Fixes to two-phase commit that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const TWO_PHASE_CORRECTIONS = {
  'acceptors-remember': {
    since: 8,
    protects: ['ForgetSafe'],
    text: 'In Paxos Commit, an acceptor keeps a transaction’s votes until no participant can still need them.',
  },
  'forgotten-work-refused': {
    since: 8,
    protects: ['AC1'],
    text: 'A participant ignores late messages about a transaction whose record it may have dropped.',
  },
  'readers-not-asked': {
    since: 8,
    protects: ['AC1'],
    text: 'A participant in doubt does not ask read-only participants, which keep no record of their votes.',
  },
  'prepare-names-incarnation': {
    since: 8,
    text: 'In a transaction with read-only votes, a participant votes no if it has restarted since it reported its work.',
  },
  'heuristic-runs-once': {
    since: 8,
    text: 'A repeated request for a heuristic decision gets the first reply, and decides no other transaction.',
  },
  'two-phase-recovers-in-batches': {
    since: 8,
    text: 'A restarted server resumes its open transactions in batches, however many there are.',
  },
  'paxos-commit-reads-any-key': {
    since: 8,
    text: 'In Paxos Commit, a transaction returns every key that it has read, whatever its name.',
  },
  'two-phase-wakes-in-batches': {
    since: 8,
    text: 'When locks are released, a participant resumes the waiting transactions in batches, however many there are.',
  },
  'takeovers-wait-longer': {
    since: 9,
    text: 'In Paxos Commit, each phase of a takeover has its own timeout, which grows if the acceptors respond but the takeover does not finish.',
    protects: ['AC5'],
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof TWO_PHASE_CORRECTIONS>();
