/** English for what servers and operators do, and why: a title, below it the reasons, and perhaps what comes next. */
import { plural, quantity } from '#base/english.ts';
import { ballotLabel, type Ballot } from '#protocols/ballots/node/ballot.ts';
import { hasOrHave, isOrAre, list } from '#protocols/kit/strings/en-phrases.ts';
import { noteTexts } from '#protocols/kit/strings/texts.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/verify/rules.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { valueFound, keys, queued } from '#protocols/transactions/strings/en-phrases.ts';
import { DONE, nth, VARIANTS, VOTES } from './en-phrases.ts';

const PHASES = {
  waiting: 'is still waiting for locks',
  working: 'has not voted yet',
  prepared: 'is in doubt',
  committed: 'was committed by an operator',
  aborted: 'was aborted by an operator',
} as const;

/** Ballot 0 is that of a participant itself (Paxos Commit). */
const inBallot = (ballot: Ballot) => `ballot ${ballot === 0 ? '0' : ballotLabel(ballot)}`;

/** Whether a record outlasts a power failure. */
const forcedOr = (forced: boolean) => (forced ? 'forced to disk' : 'written but not forced');

/** How the commit record of a coordinator is kept. */
function commitRecord(forced: boolean, needed: boolean, off: readonly TwoPhaseRule[]): string {
  if (forced) return 'The forced commit record is the commit point.';
  return needed && off.includes('force-commit-record')
    ? 'The commit record is only written, and a power failure can lose it: the rule that forces it is off.'
    : 'It needs no forced record for that.';
}

export const englishNotes = noteTexts<NoteParams, TwoPhaseRule>({
  begins: ({ tid, client, command, participants }, node) => `${node} begins ${tid}
    ${client} asks for “${command}”. The keys belong to ${list(participants)}, which get the work.
    The commit protocol starts when all of it is done.`,
  'begins-again-fresh': ({ tid, client, seq, incarnation }, node) => `${node} uses a new identifier: ${tid}
    This is its ${nth(incarnation)} start. Before the restart it may have begun operation ${seq} of ${client} under another identifier.`,
  'work-done': ({ tid, from, count, of }, node) => `${from} has done its work for ${tid}
    ${count === of ? 'All participants have done theirs.' : `${node} asks for votes when all have: ${count} of ${of} so far.`}`,
  'asks-for-votes': ({ tid, participants, variant, paxos }, node, off) => `${node} asks for votes on ${tid}
    All work is done, so it sends PREPARE to ${list(participants)}.${
      paxos
        ? ' They send their votes to the acceptors.'
        : variant !== 'commit'
          ? ''
          : off.includes('force-collecting-record')
            ? ' The list of participants is written but not forced to disk: that rule is off.'
            : ' The list of participants is forced to disk first, because with presumed commit a missing record means commit.'
    }
    ${off.includes('unanimous') ? 'It commits if a majority votes yes: the rule that all must is off.' : 'It commits only if all vote yes in time.'}`,
  'vote-counted': ({ tid, from, vote, count, of }, node, off) => `${node} counts a vote on ${tid}
    ${from} votes ${VOTES[vote]}. ${
      off.includes('count-each-vote-once')
        ? `${node} has counted ${quantity(count, 'vote')} for ${quantity(of, 'participant')}: copies count too, because the rule against that is off.`
        : `${count} of ${of} votes are in.`
    }
    ${vote === 'readOnly' ? `${from} is finished and does not need the decision.` : ''}`,
  'vote-counted-before': ({ tid, from, vote }, node) => `${node} does not count a vote twice
    The vote of ${from} on ${tid} (${VOTES[vote]}) is counted already. This is a copy.`,
  'vote-too-late': ({ tid, from, vote, decision }, node) => `${node} receives a vote too late
    ${from} votes ${VOTES[vote]} on ${tid}, ${decision === null ? `but ${node} no longer has a record of it` : `but ${node} has already decided: ${decision}`}.`,
  'decides-commit': ({ tid, yes, readOnly, forced }, node, off) => `${node} decides: commit ${tid}
    ${yes.length === 0 ? '' : `${list([...new Set(yes)])} voted yes. `}${readOnly.length === 0 ? '' : `${list(readOnly)} voted read-only. `}${commitRecord(forced, yes.length > 0, off)}
    ${yes.length === 0 ? 'No participant needs the decision.' : `It sends COMMIT to ${list([...new Set(yes)])}.`}`,
  'decides-abort-voted-no': ({ tid, node: against, working }, node, off) => `${node} decides: abort ${tid}
    ${against} ${working ? 'gave up before it was asked to vote' : 'voted no'}.${off.includes('unanimous') ? ' So no majority can vote yes.' : ' One no is enough to abort.'}
    It sends ABORT to the participants that voted yes or have not voted.`,
  'decides-abort-timeout': ({ tid, missing, working }, node) => `${node} decides: abort ${tid}
    ${list(missing)} ${working ? 'did not do the work in time' : 'did not vote in time'}. Nothing is decided yet, so ${node} may abort.`,
  'decides-abort-recovery': ({ tid, participants }, node) => `${node} aborts ${tid} after its restart
    Its log has the participants (${list(participants)}) but no decision, and the votes were only in memory.`,
  'changes-its-mind': ({ tid, from }, node) => `${node} reverses its decision on ${tid}
    It had decided to abort. With the late yes of ${from} the votes are complete, and it commits: the rule that decisions are irreversible is off.
    Participants may have aborted already.`,
  'ack-counted': ({ tid, from, count, of, damage }, node) => `${node} receives the confirmation of ${from}
    ${from} has received the decision on ${tid}. ${count} of ${of} confirmations are in.${damage ? ' An operator had decided otherwise there.' : ''}`,
  'ack-ignored': ({ tid, from }, node) => `${node} ignores a confirmation of ${from}
    It is not waiting for one on ${tid}.`,
  forgets: ({ tid, decision, ended }, node, off) => `${node} forgets ${tid}
    ${
      ended
        ? `${off.includes('remember-until-all-acks') ? '' : 'No confirmation is missing. '}It writes the end record, which need not be forced.`
        : `It does not wait for confirmations of this ${decision}.`
    }`,
  'forgets-early': ({ tid, decision, missing }, node) => `${node} forgets ${tid} too early
    ${list(missing)} ${hasOrHave(missing)} not confirmed the ${decision}: the rule that it must wait for that is off.
    If they ask later, ${node} answers by presumption.`,
  'resends-decision': ({ tid, decision, to }, node) => `${node} sends its decision again
    ${list(to)} ${hasOrHave(to)} not confirmed that ${tid} is ${DONE[decision]}.`,
  'inquiry-answered': ({ tid, from, decision }, node) => `${node} answers ${from}: ${decision} ${tid}
    The transaction is decided.`,
  'inquiry-waits': ({ tid, from, missing }, node) => `${node} cannot answer ${from} yet
    ${tid} is not decided.${missing.length === 0 ? '' : ` ${plural(missing.length, 'The vote')} of ${list(missing)} ${isOrAre(missing)} missing.`}`,
  'inquiry-answered-from-log': ({ tid, from }, node) => `${node} answers ${from} from its log: abort ${tid}
    The log has no commit record, but ${tid} is still being decided: the rule that such questions wait is off.
    If the missing votes are yes, it will commit.`,
  presumes: ({ tid, from, decision, variant }, node, off) => `${node} answers ${from} by presumption: ${decision}
    It has no record of ${tid}. ${
      off.includes('presume-rightly')
        ? `It answers the opposite of what ${VARIANTS[variant]} demands: that rule is off.`
        : `With ${VARIANTS[variant]} the answer is then ${decision}.`
    }`,
  redirected: ({ client, to }, node) => `${node} redirects ${client}
    The request is for ${to}.`,
  'request-runs-already': ({ tid, client }, node) => `${node} has this request already
    ${client} asks again for ${tid}, which is not decided yet.`,
  'request-answered-again': ({ client, seq, outcome }, node) => `${node} repeats its answer to ${client}
    Operation ${seq} is ${DONE[outcome]}. It is not executed again.`,
  'request-outdated': ({ client, seq, heard }, node) => `${node} ignores an old request of ${client}
    It has received operation ${heard} already. This is a late copy of operation ${seq}.`,
  'request-lost-in-crash': ({ client, seq }, node) => `${node} refuses a request from before its restart
    It had begun operation ${seq} of ${client} and has no commit record of it, so it answers that it was aborted.`,
  'takes-over': ({ tid, ballot, acceptors }, node) => `${node} takes over ${tid}
    It begins ${inBallot(ballot)} and asks the acceptors ${list(acceptors)} which votes they have accepted.
    It needs answers from a majority of them, but none from the coordinator.`,
  'chooses-votes': ({ tid, ballot, from, free }, node) => `${node} proposes the outcome of ${tid}
    ${list(from)} promised ${inBallot(ballot)} and reported the votes that they had accepted. ${free.length === 0 ? 'No vote is missing.' : `No vote of ${list(free)} was reported, so it counts as a no.`}`,
  'chooses-blindly': ({ tid, ballot }, node) => `${node} ignores the accepted votes
    It proposes to abort ${tid} in ${inBallot(ballot)}, whatever the acceptors report: the rule that it must look is off.
    They may have chosen commit already.`,
  'takeover-decides': ({ tid, decision, no }, node, off) => `${node} decides: ${decision} ${tid}
    ${off.includes('acceptor-majority') ? 'One acceptor is enough, because the rule that a majority must accept is off. It' : 'A majority of the acceptors'} has accepted ${no.length === 0 ? 'a vote of every participant, and none is a no' : `a no for ${list(no)}`}.`,
  'takeover-ignored': ({ tid, from, ballot }, node) => `${node} ignores an answer of ${from}
    It is about ${tid} in ${inBallot(ballot)}, which is no longer open here.`,
  'acceptor-takes-vote': ({ tid, from, vote, count, of }, node) => `${node} accepts the vote of ${from}
    ${from} votes ${VOTES[vote]} on ${tid}. ${node} has accepted ${count} of ${quantity(of, 'vote')}.
    ${count === of ? 'It forces them to disk and reports them to the coordinator in one message.' : ''}`,
  'acceptor-refuses-vote': ({ tid, from, promised }, node) => `${node} refuses the vote of ${from}
    A vote on ${tid} is of ballot 0, and ${node} has promised ${inBallot(promised)}.`,
  'acceptor-promises': ({ tid, from, ballot, known }, node, off) => `${node} promises ${inBallot(ballot)} to ${from}
    ${from} takes over ${tid}. ${node} reports ${known.length === 0 ? 'that it has accepted no vote' : `the votes that it has accepted, of ${list(known)}`}.${off.includes('acceptor-promise') ? ' It may still accept lower ballots: the rule against that is off.' : ' From now on it refuses lower ballots.'}`,
  'acceptor-refuses': ({ tid, from, ballot, promised }, node) => `${node} refuses ${inBallot(ballot)} of ${from}
    For ${tid} it has promised ${inBallot(promised)}.`,
  'acceptor-accepts': ({ tid, from, ballot, no }, node) => `${node} accepts ${inBallot(ballot)}
    ${from} proposes for ${tid}: ${no.length === 0 ? 'a vote of every participant, and none is a no' : `a no for ${list(no)}`}. ${node} has forced that to disk.`,
  'acceptor-confirmed': ({ tid, from, count, of }, node) => `${node} receives all votes from ${from}
    This acceptor has the votes on ${tid} on its disk. Such reports are needed from ${quantity(of, 'acceptor')}, and ${quantity(count, 'is', 'are')} in.`,
  works: ({ tid, keys: names }, node) => `${node} does its work for ${tid}
    It has locked ${keys(names)}. Until it votes it may still abort.`,
  'cannot-execute': ({ tid, operation, found: value }, node) => `${node} cannot do its work for ${tid}
    “${operation}” is not possible: ${valueFound(value)}.
    It will vote no.`,
  'waits-for-locks': ({ tid, keys: names, blockers }, node) => `${node} waits for locks for ${tid}
    It needs ${queued(names, blockers)}.
    If it has to wait too long, it aborts. That resolves deadlocks.`,
  'work-ignored': ({ tid, from, finish }, node) => `${node} ignores a copy of its work
    ${from} sends the work for ${tid}, which ${finish === null ? 'is in progress here already' : `is ${DONE[finish]} here`}.`,
  'gives-up-locks': ({ tid, keys: names, blockers }, node) => `${node} gives up ${tid}
    It has waited too long for ${queued(names, blockers)}. This may be a deadlock, and it has not voted yet, so it may abort.`,
  'gives-up-waiting-for-prepare': ({ tid }, node) => `${node} gives up ${tid}
    It was not asked for its vote in time. It has not voted yet, so it may abort.`,
  'votes-yes': ({ tid, keys: names, forced }, node, off) => `${node} votes yes on ${tid}
    ${forced ? 'The prepared record, with all its writes, is forced to disk.' : 'The prepared record is only written, and a power failure can lose it: the rule that forces it is off.'} ${off.includes('locks-until-decision') ? `It releases ${keys(names)}: the rule that locks are held until the decision is off.` : `It keeps ${keys(names)} locked.`}
    It is now in doubt${off.includes('no-unilateral-abort-after-yes') ? '.' : ', and may neither commit nor abort by itself.'}`,
  'votes-yes-again': ({ tid }, node) => `${node} repeats its yes vote
    PREPARE for ${tid} arrived again.`,
  'votes-no': ({ tid, operation, found: value }, node) => `${node} votes no on ${tid}
    “${operation}” is not possible: ${valueFound(value)}. It aborts at once and releases its locks.`,
  'votes-read-only': ({ tid, keys: names }, node) => `${node} votes read-only on ${tid}
    It has only read ${keys(names)}. So it needs neither a record nor the decision, and releases its locks at once.`,
  'refuses-late-prepare': ({ tid, finish }, node) => `${node} refuses a late PREPARE
    ${finish === null ? `It has no work for ${tid}, so it cannot promise to commit it.` : `${tid} is ${DONE[finish]} here.`}`,
  'prepares-unknown': ({ tid, finish }, node) => `${node} votes yes without the work
    ${finish === null ? `It has no work for ${tid}` : `${tid} is ${DONE[finish]} here`}, but it still promises to commit it: the rule against that is off.`,
  commits: ({ tid, from, writes, forced }, node) => `${node} commits ${tid}
    ${from} sent the decision. ${quantity(writes, 'write')} ${plural(writes, 'takes', 'take')} effect, the commit record is ${forcedOr(forced)}, and the locks are released.`,
  aborts: ({ tid, from, forced }, node) => `${node} aborts ${tid}
    ${from} sent the decision. The writes are dropped, the abort record is ${forcedOr(forced)}, and the locks are released.`,
  'decision-known': ({ tid, from, decision, finish }, node) => `${node} ignores a decision of ${from}
    ${from} sends: ${decision} ${tid}. ${finish === null ? `${node} has no record of it` : `It is ${finish === decision ? 'already ' : ''}${DONE[finish]} here`}.`,
  'decision-without-work': ({ tid, from }, node) => `${node} cannot commit ${tid}
    ${from} sends COMMIT, but ${node} has not done its work for it.`,
  'answer-forced': ({ tid, answer, logged }, node) =>
    answer === 'aborted'
      ? `${node} forces its disk before it answers the client
    Its disk shows that it has received the request for ${tid}. A power failure could otherwise lose that, and a late copy of the request would begin it again.`
      : `${node} forces its disk before it ${answer === 'no' ? 'votes no' : 'confirms the abort'}
    ${logged ? `Its log has the abort record of ${tid}` : `Its disk shows that ${tid} is aborted`}. A power failure could otherwise lose that, and ${node} could vote yes later.`,
  'aborts-alone-in-doubt': ({ tid }, node) => `${node} aborts ${tid} by itself
    It has voted yes and received no decision in time: the rule that it must wait is off.
    The others may commit.`,
  inquires: ({ tid, coordinator, peers, attempt }, node) => `${node} asks about ${tid}
    It has voted yes and received no decision. Inquiry ${attempt} goes to ${list([coordinator, ...peers])}.
    It asks again until it knows the outcome.`,
  'inquires-acceptor': ({ tid, acceptor, attempt }, node) => `${node} asks about ${tid}
    It has voted yes and received no decision. Inquiry ${attempt} goes to ${acceptor}${attempt === 1 ? ', the coordinator' : ', which can take over'}.`,
  'keeps-waiting': ({ tid }, node) => `${node} keeps waiting for a decision
    It is in doubt about ${tid} and does not ask: the rule that it must is off.`,
  'peer-tells': ({ tid, to, decision }, node) => `${node} answers ${to}: ${decision} ${tid}
    ${tid} is ${DONE[decision]} here.`,
  'peer-aborts-itself': ({ tid, to, phase, binds }, node) => `${node} answers ${to}: abort ${tid}
    ${node} ${PHASES[phase]}, so it can still abort. ${binds ? 'It does so first, and forces that to disk, so that it cannot vote yes later.' : 'But it does not, and may still vote yes: the rule that its answer binds it is off.'}`,
  'peer-never-saw': ({ tid, to }, node) => `${node} answers ${to}: abort ${tid}
    It has no record of ${tid}, and from now on refuses to take part in it.`,
  'peer-in-doubt-too': ({ tid, to }, node) => `${node} cannot tell ${to} the outcome
    It is in doubt about ${tid} itself.`,
  'peer-cannot-tell': ({ tid, to, finish }, node) => `${node} cannot tell ${to} the outcome
    ${
      finish === 'readOnly'
        ? `It voted read-only on ${tid}, so the decision was not sent to it.`
        : finish === null
          ? `It has no record of ${tid}. That does not show that it never took part, because a read-only vote leaves no record.`
          : `For ${tid} it has only the heuristic decision of an operator.`
    }`,
  'peer-knows-nothing': ({ tid, peer }, node) => `${node} gets no decision from ${peer}
    ${peer} does not know the outcome of ${tid}.`,
  'peer-is-late': ({ tid, peer }, node) => `${node} ignores an answer of ${peer}
    ${peer} did not know the outcome of ${tid}, and ${node} is no longer in doubt about it.`,
  'heuristic-decision': ({ tid, decision, keys: names }, node) => `An operator decides at ${node}: ${decision} ${tid}
    This is a heuristic decision: ${node} does not know the outcome. It releases ${keys(names)}.
    It still has to learn the outcome.`,
  'heuristic-refused': ({ tid, client }, node) => `${node} refuses a heuristic decision
    ${client ?? 'An operator'} asks it to decide${tid === null ? '' : ` ${tid}`}, but it is not in doubt${tid === null ? '' : ' about that'}.`,
  'heuristic-was-right': ({ tid, decision }, node) => `The heuristic decision at ${node} was right
    The outcome of ${tid} is ${decision}.`,
  'heuristic-damage': ({ tid, decided, outcome }, node) => `The heuristic decision at ${node} was wrong
    An operator had ${DONE[decided]} ${tid} there, but the outcome is ${outcome}.
    The data has to be repaired by hand.`,
  restarted: ({ incarnation, records, inDoubt, undecided }, node) => `${node} starts from its disk
    Its log has ${quantity(records, 'record')}. It is in doubt about ${inDoubt.length === 0 ? 'no transaction' : list(inDoubt)}${undecided.length === 0 ? '' : `, and has to complete ${list(undecided)}`}.${incarnation > 1 ? ` This is its ${nth(incarnation)} start as a coordinator.` : ''}`,
  'recovers-in-doubt': ({ tid, keys: names, locked }, node) => `${node} is still in doubt about ${tid}
    Its log has a prepared record and no decision. ${locked ? `It locks ${keys(names)} again before it does anything else.` : 'It does not lock its keys again, so others can change them: that rule is off.'}`,
  'recovers-decision': ({ tid, decision, to }, node) => `${node} finds its decision on ${tid}
    Its log has a ${decision} record and no end record, so ${list(to)} may not have the decision.`,
});
