/** Fixes to Multi-Paxos that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const MULTI_PAXOS_CORRECTIONS = {
  'step-down-when-overruled': {
    since: 8,
    protects: ['LogAgreement'],
    text: 'A Multi-Paxos leader steps down when it learns that one of its proposals may have lost, so that its followers do not take that proposal as decided.',
  },
  'persist-members': {
    since: 8,
    text: 'A Multi-Paxos server takes a snapshot when new members take over, so that it does not need the old ones after a restart.',
  },
  'share-new-members': {
    since: 8,
    text: 'A Multi-Paxos server sends its snapshot to a proposer that has missed a membership change.',
  },
  'fill-window-per-slot': {
    since: 8,
    text: 'The basic and leader variants of Multi-Paxos fill the slots before a membership change with no-ops, so that it takes effect without further commands.',
  },
  'reconfigure-once': {
    since: 8,
    protects: ['ExactlyOnce'],
    text: 'Multi-Paxos records the outcome of each membership command, so that a late copy of the request is not executed.',
  },
  'skip-stale-reconfigurations': {
    since: 8,
    text: 'Multi-Paxos has the client retry an add or remove command that was based on outdated members, so that it cannot undo another change.',
  },
  'honour-lease-without-disk': {
    since: 8,
    text: 'A restarted Multi-Paxos server waits for any lease to expire, even if it has never written to its disk.',
  },
  'execute-slots-in-batches': {
    since: 8,
    text: 'A Multi-Paxos server spreads a long backlog of decided slots over several steps.',
  },
  'replace-pending-reads': {
    since: 8,
    text: 'A Multi-Paxos leader drops a pending read when the same client sends a later one.',
  },
  'thrifty-follows-promises': {
    since: 8,
    text: 'A thrifty proposer in the basic variant of Multi-Paxos sends its proposal to the servers that have promised, so that one crashed server cannot block it.',
  },
  'honour-earlier-lease': {
    since: 8,
    text: 'A Multi-Paxos server that hears from another leader makes it no promise until the previous leader’s lease has expired.',
  },
  'propose-unprotected-writes-once': {
    since: 8,
    text: 'Without sessions, the basic and leader variants of Multi-Paxos neither redirect nor propose again a write that may have been chosen.',
  },
  'former-members-campaign': {
    since: 8,
    protects: ['LeaderInTime'],
    text: 'Any former member of a Multi-Paxos cluster may start an election, because it may be the only server that knows the current members.',
  },
  'close-learned-proposals': {
    since: 8,
    text: 'A Multi-Paxos leader closes a proposal whose decision it learns from another server, so that it cannot block later membership changes.',
  },
  'attempts-wait-longer': {
    since: 8,
    text: 'Without a leader, a Multi-Paxos proposer waits longer after each attempt that times out, so that it also succeeds on a slow network.',
  },
  'restart-reads-with-new-members': {
    since: 9,
    text: 'A Multi-Paxos leader starts its pending reads again when new members take over, because they may have decided more than it knows.',
    protects: ['ReadSafety'],
  },
  'former-members-only-inform': {
    since: 9,
    text: 'A former member of a Multi-Paxos cluster sends its snapshot to the current members instead of competing with them in elections.',
    protects: ['LeaderInTime'],
  },
  'reuse-session-when-full': {
    since: 9,
    text: 'When its session table is full, Multi-Paxos gives a client its unused session again, so that repeated registrations do not evict the sessions in use.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof MULTI_PAXOS_CORRECTIONS>();
