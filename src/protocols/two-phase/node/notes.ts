/**
 * All notes that a server can emit, each with its parameters, its source and the rule (if any) that it depends on. R*
 * is Mohan, Lindsay and Obermarck (1986). BHG is Bernstein, Hadzilacos and Goodman (1987).
 */
import type { NodeId, RuleId } from '#model/protocol.ts';
import { notable, noteTable, uncounted, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import type { Presumption } from './settings.ts';
import type { Decision, ParticipantOutcome, Nodes, ParticipantPhase, Vote } from './state.ts';

/** Types of note parameters, by name. All other parameters are numbers. */
type Named = Record<'from' | 'to' | 'node' | 'client' | 'coordinator' | 'acceptor' | 'peer', NodeId> &
  Record<'participants' | 'missing' | 'peers' | 'acceptors' | 'yes' | 'readOnly' | 'no', Nodes> &
  Record<'tid' | 'command' | 'operation', string> &
  Record<'keys' | 'blockers' | 'inDoubt' | 'undecided', readonly string[]> &
  Record<'paxos' | 'working' | 'forced' | 'logged' | 'damage' | 'ended' | 'binds' | 'locked', boolean> &
  Record<'decision' | 'outcome' | 'decided', Decision> & {
    readonly vote: Vote;
    readonly finish: ParticipantOutcome | null;
    readonly found: string | null;
    readonly phase: ParticipantPhase;
    readonly variant: Presumption;
  };

/** A note about a server as a whole. */
const general = noteTable<Named>();
/** A note about one transaction. */
const at = <K extends string = never, T = unknown>(source: string, rule?: RuleId) =>
  general<K | 'tid', T>(source, rule);

const COOPERATIVE = 'BHG §7.4, cooperative termination';

export const TWO_PHASE_NOTES = {
  // The coordinator
  begins: at<'client' | 'command' | 'participants'>('R* §2.1'),
  'begins-again-fresh': at<'client' | 'seq' | 'incarnation'>('BHG §7.4', 'fresh-tid'),
  'work-done': at<'from' | 'count' | 'of'>('BHG §7.4'),
  'asks-for-votes': at<'participants' | 'variant' | 'paxos'>('BHG §7.4', 'force-collecting-record'),
  'vote-counted': at<'from' | 'vote' | 'count' | 'of'>('BHG §7.4', 'unanimous'),
  'vote-counted-before': at<'from' | 'vote'>('BHG §7.4', 'count-each-vote-once'),
  'vote-too-late': at<'from' | 'vote', { decision: Decision | null }>('BHG §7.3, AC2', 'decision-irreversible'),
  'decides-commit': notable(at<'yes' | 'readOnly' | 'forced'>('BHG §7.4', 'force-commit-record')),
  'decides-abort-voted-no': notable(at<'node' | 'working'>('BHG §7.4', 'unanimous')),
  'decides-abort-timeout': notable(at<'missing' | 'working'>('BHG §7.4')),
  'decides-abort-recovery': notable(at<'participants'>('R* §2.2')),
  'changes-its-mind': notable(at<'from'>('BHG §7.3, AC2', 'decision-irreversible')),
  'ack-counted': at<'from' | 'count' | 'of' | 'damage'>('R* §2.1', 'remember-until-all-acks'),
  'ack-ignored': at<'from'>('R* §2.1'),
  forgets: at<'decision' | 'ended' | 'variant'>('R* §2.1', 'remember-until-all-acks'),
  'forgets-early': notable(at<'decision' | 'missing'>('R* §3', 'remember-until-all-acks')),
  'resends-decision': at<'decision', { to: Nodes }>('R* §2.2', 'resend-decision'),
  'inquiry-answered': at<'from' | 'decision'>('R* §2.2'),
  'inquiry-waits': notable(at<'from' | 'missing'>('citus#1030', 'recovery-skips-live')),
  'inquiry-answered-from-log': at<'from'>('citus#1030', 'recovery-skips-live'),
  presumes: notable(at<'from' | 'decision' | 'variant'>('R* §3, §4', 'presume-rightly')),
  // Requests
  redirected: general<'client' | 'to'>('BHG §7.4'),
  'request-runs-already': at<'client'>('BHG §7.4', 'fresh-tid'),
  'request-answered-again': general<'client' | 'seq' | 'outcome'>('BHG §7.4', 'fresh-tid'),
  'request-outdated': general<'client' | 'seq' | 'heard'>('BHG §7.4', 'fresh-tid'),
  'request-lost-in-crash': general<'client' | 'seq'>('R* §2.2'),
  // Participants
  works: at<'keys'>('BHG chapter 3', 'locks-until-decision'),
  'cannot-execute': at<'operation' | 'found'>('BHG §7.4'),
  'waits-for-locks': notable(at<'keys' | 'blockers'>('BHG chapter 3', 'locks-until-decision')),
  'work-ignored': at<'from' | 'finish'>('BHG §7.4', 'late-prepare-refused'),
  'gives-up-locks': notable(at<'keys' | 'blockers'>('BHG chapter 3')),
  'gives-up-waiting-for-prepare': at('BHG §7.4'),
  'votes-yes': at<'keys' | 'forced'>('BHG §7.4', 'force-prepared-record'),
  'votes-yes-again': at('BHG §7.4'),
  'votes-no': at<'operation' | 'found'>('BHG §7.4'),
  'votes-no-after-restart': uncounted(at('BHG chapter 3')),
  'too-old': uncounted(at<'from'>('BHG §7.4')),
  'votes-read-only': at<'keys'>('R* §3'),
  'refuses-late-prepare': notable(at<'finish'>('BHG §7.4', 'late-prepare-refused')),
  'prepares-unknown': notable(at<'finish'>('BHG §7.4', 'late-prepare-refused')),
  commits: at<'from' | 'writes' | 'forced'>('BHG §7.4', 'ack-after-durable'),
  aborts: at<'from' | 'forced'>('BHG §7.4', 'ack-after-durable'),
  'decision-known': at<'from' | 'decision' | 'finish'>('R* §2.2'),
  'decision-without-work': at<'from'>('R* §2.1', 'force-prepared-record'),
  'answer-forced': at<'logged', { answer: 'no' | 'confirmation' | 'aborted' }>('R* §2.1', 'answer-after-durable'),
  'aborts-alone-in-doubt': notable(at('BHG §7.4', 'no-unilateral-abort-after-yes')),
  // In doubt
  inquires: notable(at<'coordinator' | 'peers' | 'attempt'>('R* §2.2', 'inquire')),
  'inquires-acceptor': at<'acceptor' | 'attempt'>('Paxos Commit §4.2', 'inquire'),
  'keeps-waiting': at('R* §2.2', 'inquire'),
  'peer-tells': at<'to' | 'decision'>(COOPERATIVE),
  'peer-aborts-itself': at<'to' | 'phase' | 'binds'>(COOPERATIVE, 'abort-answer-binds'),
  'peer-never-saw': at<'to'>(COOPERATIVE, 'abort-answer-binds'),
  'peer-in-doubt-too': notable(at<'to'>(COOPERATIVE)),
  'peer-cannot-tell': at<'to' | 'finish'>(COOPERATIVE),
  'peer-knows-nothing': at<'peer'>(COOPERATIVE),
  'peer-is-late': at<'peer'>(COOPERATIVE),
  // Operators
  'heuristic-decision': notable(at<'decision' | 'keys'>('R*')),
  'heuristic-refused': general<never, { tid: string | null; client: NodeId | null }>('R*'),
  'heuristic-repeated': uncounted(general<'client' | 'seq'>('R*')),
  'will-vote-no': uncounted(general('BHG §7.4')),
  'cannot-vote-no': uncounted(general<never, { tid: string | null }>('BHG §7.4')),
  'votes-no-as-told': uncounted(at('BHG §7.4')),
  'heuristic-was-right': at<'decision'>('R*'),
  'heuristic-damage': notable(at<'decided' | 'outcome'>('R*')),
  // Recovery
  restarted: general<'incarnation' | 'records' | 'inDoubt' | 'undecided'>('R* §2.2'),
  'recovers-in-doubt': notable(at<'keys' | 'locked'>('R* §2.2', 'recovery-retakes-locks')),
  'recovers-decision': at<'decision', { to: Nodes }>('R* §2.2', 'resend-decision'),
  // Paxos Commit
  'acceptor-takes-vote': at<'from' | 'vote' | 'count' | 'of'>('Paxos Commit §4.2'),
  'acceptor-refuses-vote': at<'from' | 'promised'>('Paxos Commit §4.2', 'acceptor-promise'),
  'acceptor-promises': at<'from' | 'ballot', { known: Nodes }>('Paxos Commit §4.2', 'acceptor-promise'),
  'acceptor-refuses': at<'from' | 'ballot' | 'promised'>('Paxos Commit §4.2', 'acceptor-promise'),
  'acceptor-accepts': at<'from' | 'ballot' | 'no'>('Paxos Commit §4.2'),
  'acceptor-confirmed': at<'from' | 'count' | 'of'>('Paxos Commit §4.2', 'acceptor-majority'),
  'takes-over': at<'ballot' | 'acceptors'>('Paxos Commit §4.2'),
  'chooses-votes': at<'ballot', { from: Nodes; free: Nodes }>('Paxos Commit §4.2', 'backup-checks-committed'),
  'chooses-blindly': notable(at<'ballot'>('Paxos Commit §4.2', 'backup-checks-committed')),
  'takeover-decides': notable(at<'decision' | 'no'>('Paxos Commit §4.2', 'acceptor-majority')),
  'acceptor-has-forgotten': uncounted(at<'from'>('Paxos Commit §4.2')),
  'takeover-needless': uncounted(at<'from'>('Paxos Commit §4.2')),
  'takeover-ignored': at<'from' | 'ballot'>('Paxos Commit §4.2'),
};

export type NoteParams = ParamsOf<typeof TWO_PHASE_NOTES>;
