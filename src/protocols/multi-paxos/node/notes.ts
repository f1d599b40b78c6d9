/**
 * Every note that a Multi-Paxos server emits, with its parameters, its source (PMS, PMMC or PML) and its related rule.
 */
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import { notable, noteTable, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';

type Nodes = readonly NodeId[];
type Votes = readonly (readonly [slot: number, ballot: number, value: string])[];

/** The types of parameters that are not numbers. A `toSlot` of null means all slots. */
type TermTypes = Record<'from' | 'to' | 'client' | 'asker', NodeId> &
  Record<'asked' | 'promises' | 'members' | 'prepared' | 'acks', Nodes> &
  Record<'role' | 'value' | 'other' | 'why', string> & {
    toSlot: number | null;
    votes: Votes;
    reported: readonly number[];
    lease: boolean;
  };

export const note = noteTable<TermTypes>();

export const SERVER_NOTES = {
  restarted: note<'promised' | 'accepted' | 'upTo'>('PMS §2.5', 'persist-promise'),
  // Phase 1
  prepares: note<'ballot' | 'fromSlot' | 'toSlot' | 'asked'>('PMMC, scout', 'prepare-all-slots'),
  'campaign-waits': notable(note<'left' | 'leader'>('PML §5.2', 'lease-holds-promises')),
  promised: note<'to' | 'ballot' | 'before' | 'fromSlot' | 'toSlot' | 'votes' | 'snapshot'>(
    'PMMC, acceptor: p1b',
    'promise-covers-all-slots',
  ),
  'prepare-refused': note<'from' | 'ballot' | 'promised', { slot: number | null }>('PMMC, acceptor: p1b'),
  'prepare-refused-lease': note<'from' | 'ballot' | 'leader' | 'left'>('PML §5.2', 'lease-holds-promises'),
  'promise-counted': note<'from' | 'ballot' | 'promises', { votes: number }>('PMMC, scout', 'majority-quorum'),
  'promise-not-counted': note<'from' | 'ballot' | 'own' | 'role'>('PMMC, scout', 'count-own-promises'),
  leads: note<'ballot' | 'promises' | 'fromSlot' | 'reported' | 'maxReported'>(
    'PMMC, leader: adopted',
    'adopt-highest',
  ),
  'claims-lead': note<'ballot'>('PMS §2.4'),
  'asks-new-members': note<'ballot' | 'slot' | 'asked'>('PMMC, replica: WINDOW', 'reconfigure-at-window'),
  // Phase 2
  proposes: notable(note<'slot' | 'ballot' | 'value' | 'why', { reported: number }>('PMMC, leader', 'fill-holes')),
  'window-full': notable(note<'slot' | 'commitUpTo' | 'window'>('PMMC, replica: WINDOW', 'window-enforced')),
  'waits-for-members': notable(note<'slot' | 'members' | 'prepared'>('PMMC, replica: WINDOW', 'reconfigure-at-window')),
  accepted: note<'from' | 'ballot' | 'slot' | 'value' | 'promised'>('PMMC, acceptor: p2b', 'persist-accept'),
  'accept-refused': note<'from' | 'ballot' | 'slot' | 'promised'>('PMMC, acceptor: p2b', 'accept-not-below-promise'),
  'accept-compacted': note<'from' | 'slot' | 'upTo'>('PML §5, snapshots', 'report-truncation'),
  'ack-not-counted': note<'from' | 'ballot' | 'slot' | 'own'>('PMMC, commander', 'count-own-ballot'),
  'ack-not-needed': note<'from' | 'ballot' | 'slot'>('PMMC, commander'),
  chosen: note<'slot' | 'ballot' | 'value' | 'acks' | 'commitUpTo'>('PMS §2.3; PMMC, commander', 'majority-quorum'),
  'sends-again': note<'slot' | 'ballot', { to: Nodes }>('PMMC, liveness', 'resend-proposals'),
  // Preemption
  nacked: note<'from' | 'ballot' | 'promised' | 'lease'>('PMMC, leader: preempted'),
  'nack-ignored': note<'from' | 'ballot' | 'own' | 'promised'>('PMMC, leader: preempted'),
  preempted: note<'ballot' | 'by' | 'role'>('PMMC, leader: preempted'),
  abandons: notable(note<'slot' | 'ballot' | 'by' | 'failures' | 'pause'>('PMS §2.4', 'back-off')),
  'tries-again': note<'slot' | 'ballot' | 'value'>('PMS §2.4', 'fresh-ballot-after-restart'),
  'heartbeat-refused': note<'from' | 'ballot' | 'promised'>('PMMC, acceptor'),
  'steps-down-removed': note<'ballot' | 'slot'>('PMMC, replica: WINDOW'),
  'steps-down-overruled': notable(note<'ballot' | 'slot', { compacted: boolean }>('PMS §2.1')),
  // Learning and applying
  learned: note<'slot' | 'value' | 'from' | 'ballot' | 'led'>('PMMC, replica: decision', 'commit-own-ballot-only'),
  'vote-is-of-another-ballot': notable(note<'slot' | 'own' | 'ballot' | 'value'>('PMS §2.3', 'commit-own-ballot-only')),
  'proposes-elsewhere': note<'slot' | 'value' | 'other', { leader: NodeId | null }>('PMMC, replica: propose'),
  'catches-up': note<'from' | 'fromSlot' | 'commitUpTo'>('PML §5, snapshots'),
  'nothing-to-tell': note<'to' | 'fromSlot' | 'commitUpTo'>('PML §5, snapshots'),
  'sends-entries': note<'to' | 'fromSlot', { toSlot: number }>('PML §5, snapshots'),
  'sends-snapshot': notable(note<'to' | 'upTo' | 'fromSlot'>('PML §5, snapshots')),
  'snapshot-taken': note<'upTo' | 'dropped'>('PML §5, snapshots', 'snapshot-sessions'),
  'snapshot-installed': note<'from' | 'upTo' | 'applied'>('PML §5, snapshots'),
  'snapshot-ignored': note<'from' | 'upTo' | 'commitUpTo'>('PML §5, snapshots'),
  // Clients
  redirected: note<'client', { leader: NodeId | null }>('PML §5, the master'),
  'already-asked': note<'client' | 'seq' | 'value'>('PMMC, replica: request'),
  'too-busy': note<'client' | 'waiting'>('PMMC, replica: request'),
  'session-opened': note<'client' | 'session'>('PMMC, replica: perform', 'deduplicate'),
  'session-evicted': note<'client' | 'session' | 'limit'>('PMMC, replica: perform'),
  'session-unknown': note<'client' | 'session' | 'seq'>('PMMC, replica: perform'),
  'duplicate-answered': note<'client' | 'session' | 'seq'>('PMMC, replica: perform', 'deduplicate'),
  'duplicate-skipped': notable(note<'client' | 'session' | 'seq' | 'slot'>('PMMC, replica: perform', 'deduplicate')),
  'duplicate-executed': notable(note<'client' | 'session' | 'seq' | 'slot'>('PMMC, replica: perform', 'deduplicate')),
  // Reads
  'read-waits-for-own-ballot': notable(
    note<'asker' | 'ballot' | 'maxReported' | 'commitUpTo'>('PML §5.2', 'read-own-ballot'),
  ),
  'read-round-began': note<'asker' | 'slot' | 'beat'>('PML §5.2', 'read-round'),
  'read-confirmed': note<'asker' | 'slot' | 'beat'>('PML §5.2', 'read-round'),
  'read-unconfirmed': notable(note<'asker' | 'slot'>('PML §5.2', 'read-round')),
  'read-by-lease': note<'asker' | 'slot' | 'until' | 'clock'>('PML §5.2', 'lease-holds-promises'),
  'lease-expired': notable(note<'asker' | 'clock', { until: number | null }>('PML §5.2')),
  'read-local': note<'client' | 'slot' | 'role'>('PML §5.2'),
  // Members
  reconfigures: note<'slot' | 'members', { from: number }>('PMMC, replica: WINDOW', 'reconfigure-at-window'),
  'configuration-in-force': notable(note<'members' | 'slot'>('PMMC, replica: WINDOW', 'reconfigure-at-window')),
  'sends-new-members': notable(note<'to' | 'upTo'>('PML §5, snapshots')),
  'informs-members': note<'members' | 'upTo'>('PML §5, snapshots'),
  'admin-repeated': notable(note<'client' | 'seq' | 'latest'>('PMMC, replica: perform')),
  'reconfiguration-outdated': notable(note<'client' | 'slot' | 'members'>('PMMC, replica: WINDOW')),
  'reconfiguration-refused': note<'client' | 'why'>('PMMC, replica: WINDOW'),
};

export type NoteParams = ParamsOf<typeof SERVER_NOTES>;

/** `key` distinguishes values with the same text, and `value` is the display text. */
export type NamedValue = { key: string; value: string };
export type ProposedValue = NamedValue & { slot: number; ballot: number };

/** What a server claims to have done, for the observer. */
export type Claims = {
  /** A `toSlot` of null means all slots. */
  prepares: { ballot: number; fromSlot: number; toSlot: number | null };
  proposes: ProposedValue;
  votes: ProposedValue;
  chosen: ProposedValue & { acks: Nodes; members: Nodes };
  learns: NamedValue & { slot: number };
  applies: NamedValue & { slot: number; client: NodeId | null; session: number | null; seq: number; executed: boolean };
  installs: { slot: number };
  reads: { op: OpId; mode: string; slot: number; ballot: number; result: Plain };
};
