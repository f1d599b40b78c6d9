/**
 * English explanations of what servers and operators do. Each has a title, the reason, and optionally what happens
 * next.
 */
import { plural, quantity } from '#base/english.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { hasOrHave, isOrAre, list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { valueFound, keys, queued } from '#protocols/shared/transactions/strings/en-phrases.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import { DONE, nth, VARIANTS, VOTES } from './en-phrases.ts';

/** In Paxos Commit, ballot 0 belongs to the participant itself. */
const inBallot = (ballot: Ballot) => `ballot ${ballot === 0 ? '0' : ballotLabel(ballot)}`;

/** Says whether a record survives a power failure. */
const forcedOr = (forced: boolean) => (forced ? 'forced to disk' : 'written but not forced');

/** Describes how the coordinator's commit record is stored. */
function commitRecord(forced: boolean, needed: boolean, off: readonly TwoPhaseRule[]): string {
  if (forced) return 'The forced commit record is the commit point.';
  return needed && off.includes('force-commit-record')
    ? 'The commit record is not forced, because that rule is off, so a power failure can erase it.'
    : 'No forced record is needed.';
}

export const englishNotes = noteTexts<NoteParams, TwoPhaseRule>({
  begins: ({ tid, client, command, participants }, node) => `${node} begins ${tid}
    ${client} requests “${command}”. ${node} sends the work to ${list(participants)}, where the keys are stored.
    The commit protocol starts when all the work is done.`,
  'begins-again-fresh': ({ tid, client, seq, incarnation }, node) => `${node} uses a new identifier: ${tid}
    It has started for the ${nth(incarnation)} time. Before the restart, it may have begun operation ${seq} from ${client} under another identifier.`,
  'work-done': ({ tid, from, count, of }, node) => `${from} has finished its work for ${tid}
    ${count === of ? 'All participants have now finished.' : `${count} of ${of} participants have finished. ${node} will ask for votes when all of them have.`}`,
  'asks-for-votes': ({ tid, participants, variant, paxos }, node, off) => `${node} asks for votes on ${tid}
    All work is done, so it sends PREPARE to ${list(participants)}.${
      paxos
        ? ' They send their votes to the acceptors.'
        : variant !== 'commit'
          ? ''
          : off.includes('force-collecting-record')
            ? ' The list of participants is written but not forced to disk, because that rule is off.'
            : ' The list of participants is forced to disk first, because with presumed commit a missing record means commit.'
    }
    ${off.includes('unanimous') ? 'It commits if a majority votes yes, because the rule that all must vote yes is off.' : 'It commits only if all vote yes in time.'}`,
  'vote-counted': ({ tid, from, vote, count, of }, node, off) => `${node} counts a vote on ${tid}
    ${from} votes ${VOTES[vote]}. ${
      off.includes('count-each-vote-once')
        ? `${node} has counted ${quantity(count, 'vote')} for ${quantity(of, 'participant')}. Duplicates are counted too, because the rule against that is off.`
        : `${count} of ${of} votes are in.`
    }
    ${vote === 'readOnly' ? `${from} is finished and does not need the decision.` : ''}`,
  'vote-counted-before': ({ tid, from, vote }, node) => `${node} does not count a vote twice
    It has already counted ${from}’s vote on ${tid} (${VOTES[vote]}). This message is a duplicate.`,
  'vote-too-late': ({ tid, from, vote, decision }, node) => `${node} receives a vote too late
    ${from} votes ${VOTES[vote]} on ${tid}, ${decision === null ? `but ${node} no longer has a record of it` : `but ${node} has already decided to ${decision}`}.`,
  'decides-commit': ({ tid, yes, readOnly, forced }, node, off) => `${node} decides to commit ${tid}
    ${yes.length === 0 ? '' : `${list([...new Set(yes)])} voted yes. `}${readOnly.length === 0 ? '' : `${list(readOnly)} voted read-only. `}${commitRecord(forced, yes.length > 0, off)}
    ${yes.length === 0 ? 'No participant needs the decision.' : `It sends COMMIT to ${list([...new Set(yes)])}.`}`,
  'decides-abort-voted-no': ({ tid, node: against, working }, node, off) => `${node} decides to abort ${tid}
    ${against} ${working ? 'gave up before it was asked to vote' : 'voted no'}.${off.includes('unanimous') ? ' A majority of yes votes is no longer possible.' : ' A single no vote aborts the transaction.'}
    It sends ABORT to the participants that voted yes or have not voted.`,
  'decides-abort-timeout': ({ tid, missing, working }, node) => `${node} decides to abort ${tid}
    ${list(missing)} ${working ? 'did not finish the work in time' : 'did not vote in time'}. Nothing is decided yet, so ${node} may abort.`,
  'decides-abort-recovery': ({ tid, participants }, node) => `${node} aborts ${tid} after its restart
    Its log lists the participants (${list(participants)}) but has no decision, and the votes were only in memory.`,
  'changes-its-mind': ({ tid, from }, node) => `${node} reverses its decision on ${tid}
    It had decided to abort. The late yes from ${from} completes the votes, and it now commits, because the rule that decisions are irreversible is off.
    Participants may have aborted already.`,
  'ack-counted': ({ tid, from, count, of, damage }, node) => `${node} counts an acknowledgement from ${from}
    ${from} has received the decision on ${tid}. ${count} of ${of} acknowledgements are in.${damage ? ` An operator had made the opposite decision at ${from}.` : ''}`,
  'ack-ignored': ({ tid, from }, node) => `${node} ignores an acknowledgement from ${from}
    It is not waiting for one for ${tid}.`,
  forgets: ({ tid, decision, ended }, node, off) => `${node} forgets ${tid}
    ${
      ended
        ? `${off.includes('remember-until-all-acks') ? '' : 'All acknowledgements are in. '}It writes the end record, which need not be forced.`
        : `It does not wait for acknowledgements of this ${decision}.`
    }`,
  'forgets-early': ({ tid, decision, missing }, node) => `${node} forgets ${tid} too early
    ${list(missing)} ${hasOrHave(missing)} not acknowledged the ${decision}, but the rule that it must wait for all acknowledgements is off.
    If a participant asks later, ${node} will reply with the presumed outcome.`,
  'resends-decision': ({ tid, decision, to }, node) => `${node} resends its decision
    ${list(to)} ${hasOrHave(to)} not acknowledged that ${tid} is ${DONE[decision]}.`,
  'inquiry-answered': ({ tid, from, decision }, node) => `${node} tells ${from} to ${decision} ${tid}
    The transaction has already been decided.`,
  'inquiry-waits': ({ tid, from, missing }, node) => `${node} cannot tell ${from} the outcome yet
    ${tid} has not been decided.${missing.length === 0 ? '' : ` ${plural(missing.length, 'The vote')} from ${list(missing)} ${isOrAre(missing)} missing.`}`,
  'inquiry-answered-from-log': ({ tid, from }, node) => `${node} tells ${from} to abort ${tid}, based on its log
    The log has no commit record only because ${tid} is still being decided. The rule that such inquiries must wait is off.
    If the missing votes are yes, ${node} will commit.`,
  presumes: ({ tid, from, decision, variant }, node, off) => `${node} sends ${from} the presumed outcome: ${decision}
    It has no record of ${tid}. ${
      off.includes('presume-rightly')
        ? `It replies with the opposite of what ${VARIANTS[variant]} requires, because that rule is off.`
        : `With ${VARIANTS[variant]}, a missing record means ${decision}.`
    }`,
  redirected: ({ client, to }, node) => `${node} redirects ${client}
    The request must go to ${to}.`,
  'request-runs-already': ({ tid }, node) => `${node} already has this request
    It is not begun again, because ${tid} is still in progress.`,
  'request-answered-again': ({ client, seq, outcome }, node) => `${node} resends its reply to ${client}
    Operation ${seq} has already been ${DONE[outcome]}, so it is not executed again.`,
  'request-outdated': ({ client, seq, heard }, node) => `${node} ignores an old request from ${client}
    It has already received operation ${heard}. This is a late duplicate of operation ${seq}.`,
  'request-lost-in-crash': ({ client, seq }, node) => `${node} refuses a request from before its restart
    It had begun operation ${seq} from ${client} but has no commit record for it, so it reports an abort.`,
  'takes-over': ({ tid, ballot, acceptors }, node) => `${node} takes over ${tid}
    It begins ${inBallot(ballot)} and asks the acceptors ${list(acceptors)} which votes they have accepted.
    It needs replies from a majority of them, but not from the coordinator.`,
  'chooses-votes': ({ tid, ballot, from, free }, node) => `${node} proposes the outcome of ${tid}
    ${list(from)} promised ${inBallot(ballot)} and reported the votes that they had accepted. ${free.length === 0 ? 'No vote is missing.' : `No vote was reported for ${list(free)}, which counts as a no.`}`,
  'chooses-blindly': ({ tid, ballot }, node) => `${node} ignores the accepted votes
    It proposes to abort ${tid} in ${inBallot(ballot)}, regardless of what the acceptors report, because the rule that it must check is off.
    They may already have chosen to commit.`,
  'takeover-decides': ({ tid, decision, no }, node, off) => `${node} decides to ${decision} ${tid}
    ${off.includes('acceptor-majority') ? 'One acceptor is enough, because the rule that a majority must accept is off. It' : 'A majority of the acceptors'} has accepted ${no.length === 0 ? 'a vote from every participant, and none of them is no' : `a no vote for ${list(no)}`}.`,
  'acceptor-has-forgotten': ({ tid, from }, node) => `${node} rejects a late message from ${from}
    All participants have reported that ${tid} is over, so ${node} no longer keeps votes for it.`,
  'takeover-needless': ({ tid, from }, node) => `${node} stops looking for the outcome of ${tid}
    ${from} knows that it is over at all participants, and that its client has moved on.`,
  'takeover-ignored': ({ tid, from, ballot }, node) => `${node} ignores a reply from ${from}
    The reply is for ${inBallot(ballot)} of ${tid}, which ${node} is no longer waiting on.`,
  'acceptor-takes-vote': ({ tid, from, vote, count, of }, node) => `${node} accepts a vote from ${from}
    ${from} votes ${VOTES[vote]} on ${tid}. ${node} has accepted ${count} of ${quantity(of, 'vote')}.
    ${count === of ? 'It forces them to disk and reports them to the coordinator in one message.' : ''}`,
  'acceptor-refuses-vote': ({ tid, from, promised }, node) => `${node} rejects a vote from ${from}
    A participant’s vote on ${tid} belongs to ballot 0, but ${node} has already promised ${inBallot(promised)}.`,
  'acceptor-promises': ({ tid, from, ballot, known }, node, off) => `${node} promises ${inBallot(ballot)} to ${from}
    ${from} is taking over ${tid}. ${node} reports ${known.length === 0 ? 'that it has accepted no votes' : `the votes that it has accepted from ${list(known)}`}.${off.includes('acceptor-promise') ? ' It may still accept lower ballots, because the rule against that is off.' : ' From now on it refuses lower ballots.'}`,
  'acceptor-refuses': ({ tid, from, ballot, promised }, node) => `${node} rejects ${inBallot(ballot)} from ${from}
    It has already promised ${inBallot(promised)} for ${tid}.`,
  'acceptor-accepts': ({ tid, from, ballot, no }, node) => `${node} accepts ${inBallot(ballot)}
    For ${tid}, ${from} proposes ${no.length === 0 ? 'a yes or read-only vote for every participant' : `a no vote for ${list(no)}`}. ${node} has forced the proposal to disk.`,
  'acceptor-confirmed': ({ tid, from, count, of }, node) => `${node} receives all votes from ${from}
    This acceptor has all votes for ${tid} on disk. ${node} needs such a report from ${quantity(of, 'acceptor')}, and ${quantity(count, 'is', 'are')} in.`,
  works: ({ tid, keys: names }, node) => `${node} does its work for ${tid}
    It has locked ${keys(names)}. Until it votes, it may still abort.`,
  'cannot-execute': ({ tid, operation, found: value }, node) => `${node} cannot do its work for ${tid}
    “${operation}” fails because ${valueFound(value)}.
    It will vote no.`,
  'waits-for-locks': ({ tid, keys: names, blockers }, node) => `${node} is waiting for locks for ${tid}
    It needs ${queued(names, blockers)}.
    It aborts if it waits too long, which resolves deadlocks.`,
  'too-old': ({ tid, from }, node) => `${node} ignores a late message from ${from}
    It may have dropped its record of ${tid}, so it must not treat the transaction as new.`,
  'votes-no-after-restart': ({ tid }, node) => `${node} votes no on ${tid}
    It lost its locks in a crash and then did the work again. Another transaction may have used the keys in between.`,
  'work-ignored': ({ tid, from, finish }, node) => `${node} ignores duplicate work
    ${from} sends the work for ${tid}, which is already ${finish === null ? 'in progress' : DONE[finish]} at ${node}.`,
  'gives-up-locks': ({ tid, keys: names, blockers }, node) => `${node} gives up on ${tid}
    It has waited too long for ${queued(names, blockers)}. This may be a deadlock. It has not voted yet, so it is free to abort.`,
  'gives-up-waiting-for-prepare': ({ tid }, node) => `${node} gives up on ${tid}
    It was not asked for its vote in time. It has not voted yet, so it may abort.`,
  'votes-yes': ({ tid, keys: names, forced }, node, off) => `${node} votes yes on ${tid}
    ${forced ? 'The prepared record, with all its writes, is forced to disk.' : 'The prepared record is not forced, because that rule is off, so a power failure can erase it.'} ${off.includes('locks-until-decision') ? `It releases ${keys(names)}, because the rule that locks are held until the decision is off.` : `It keeps ${keys(names)} locked.`}
    It is now in doubt${off.includes('no-unilateral-abort-after-yes') ? '.' : ' and may neither commit nor abort on its own.'}`,
  'votes-yes-again': ({ tid }, node) => `${node} repeats its yes vote
    PREPARE for ${tid} arrived again.`,
  'votes-no': ({ tid, operation, found: value }, node) => `${node} votes no on ${tid}
    “${operation}” fails because ${valueFound(value)}. It aborts immediately and releases its locks.`,
  'heuristic-repeated': ({ client, seq }, node) => `${node} makes no further heuristic decision
    It has already handled operation ${seq} from ${client}, or a later one.`,
  'will-vote-no': (_, node) => `${node} will vote no
    A participant may refuse any transaction until it has voted yes. The operator’s order is kept in memory, so a crash erases it.`,
  'cannot-vote-no': ({ tid }, node) => `${node} cannot vote no
    ${tid === null ? 'It is not a participant.' : `It has voted yes on ${tid}, and the coordinator may already have committed because of that vote.`}`,
  'votes-no-as-told': ({ tid }, node) => `${node} votes no on ${tid}
    An operator told it to. A commit needs every vote, so it aborts immediately and releases its locks.`,
  'votes-read-only': ({ tid, keys: names }, node) => `${node} votes read-only on ${tid}
    It only read ${keys(names)}, so it needs neither a log record nor the decision. It releases its locks immediately.`,
  'refuses-late-prepare': ({ tid, finish }, node) => `${node} refuses a late PREPARE
    ${finish === null ? `It has no work for ${tid}, so it cannot promise to commit it.` : `${tid} is already ${DONE[finish]} at ${node}.`}`,
  'prepares-unknown': ({ tid, finish }, node) => `${node} votes yes without having done the work
    ${finish === null ? `It has no work for ${tid}` : `${tid} is already ${DONE[finish]} at ${node}`}, but it still promises to commit it, because the rule against that is off.`,
  commits: ({ tid, from, writes, forced }, node) => `${node} commits ${tid}
    ${from} sent the decision. ${quantity(writes, 'write')} ${plural(writes, 'takes', 'take')} effect, the commit record is ${forcedOr(forced)}, and the locks are released.`,
  aborts: ({ tid, from, forced }, node) => `${node} aborts ${tid}
    ${from} sent the decision. The writes are discarded, the abort record is ${forcedOr(forced)}, and the locks are released.`,
  'decision-known': ({ tid, from, decision, finish }, node) => `${node} ignores a decision from ${from}
    ${from} says to ${decision} ${tid}, but ${finish === null ? `${node} has no record of it` : `it is already ${DONE[finish]} at ${node}`}.`,
  'decision-without-work': ({ tid, from }, node) => `${node} cannot commit ${tid}
    ${from} sends COMMIT, but ${node} has not done its work for it.`,
  'answer-forced': ({ tid, answer, logged }, node) =>
    answer === 'aborted'
      ? `${node} forces a write before it replies to the client
          The write records that it received the request for ${tid}. Otherwise a power failure could erase that fact, and a late duplicate of the request would start the transaction again.`
      : `${node} forces a write before it ${answer === 'no' ? 'votes no' : 'acknowledges the abort'}
          ${logged ? `Its log has the abort record for ${tid}` : `Its disk records that ${tid} is aborted`}. Otherwise a power failure could erase that, and ${node} could vote yes later.`,
  'aborts-alone-in-doubt': ({ tid }, node) => `${node} aborts ${tid} unilaterally
    It voted yes and timed out waiting for the decision. The rule that it must wait is off.
    The others may commit.`,
  inquires: ({ tid, coordinator, peers, attempt }, node) => `${node} asks about ${tid}
    It voted yes but has not received the decision. Inquiry ${attempt} goes to ${list([coordinator, ...peers])}.
    It keeps asking until it knows the outcome.`,
  'inquires-acceptor': ({ tid, acceptor, attempt }, node) => `${node} asks about ${tid}
    It voted yes but has not received the decision. Inquiry ${attempt} goes to ${acceptor}${attempt === 1 ? ', the coordinator' : ', which can take over'}.`,
  'keeps-waiting': ({ tid }, node) => `${node} keeps waiting for a decision
    It is in doubt about ${tid} but does not ask, because the rule that it must ask is off.`,
  'peer-tells': ({ tid, to, decision }, node) => `${node} tells ${to} to ${decision} ${tid}
    It has already ${DONE[decision]} the transaction.`,
  'peer-aborts-itself': ({ tid, to, phase, binds }, node) => `${node} tells ${to} to abort ${tid}
    ${node} ${phase === 'waiting' ? 'is still waiting for locks' : 'has not voted yet'}, so it can still abort. ${binds ? 'It aborts first and forces that to disk, so that it cannot vote yes later.' : 'However, it does not abort and may still vote yes, because the rule that makes its reply binding is off.'}`,
  'peer-never-saw': ({ tid, to }, node) => `${node} tells ${to} to abort ${tid}
    It has no record of ${tid}, and from now on refuses to take part in it.`,
  'peer-in-doubt-too': ({ tid, to }, node) => `${node} cannot tell ${to} the outcome
    It is also in doubt about ${tid}.`,
  'peer-cannot-tell': ({ tid, to, finish }, node) => `${node} cannot tell ${to} the outcome
    ${
      finish === 'readOnly'
        ? `It voted read-only on ${tid}, so the decision was not sent to it.`
        : finish === null
          ? `It has no record of ${tid}. It may still have taken part, because a read-only vote leaves no record and old records are dropped.`
          : `It only has an operator’s heuristic decision for ${tid}.`
    }`,
  'peer-knows-nothing': ({ tid, peer }, node) => `${node} gets no decision from ${peer}
    ${peer} does not know the outcome of ${tid}.`,
  'peer-is-late': ({ tid, peer }, node) => `${node} ignores a reply from ${peer}
    ${peer} did not know the outcome of ${tid}, and ${node} is no longer in doubt about it.`,
  'heuristic-decision': ({ tid, decision, keys: names }, node) => `An operator makes ${node} ${decision} ${tid}
    This is a heuristic decision: ${node} does not know the outcome. It releases ${keys(names)}.
    It still has to learn the outcome.`,
  'heuristic-refused': ({ tid, client }, node) => `${node} refuses a heuristic decision
    ${client ?? 'An operator'} asks it to decide${tid === null ? '' : ` ${tid}`}, but it is not in doubt${tid === null ? '' : ' about it'}.`,
  'heuristic-was-right': ({ tid, decision }, node) => `The heuristic decision at ${node} was right
    The outcome of ${tid} is ${decision}.`,
  'heuristic-damage': ({ tid, decided, outcome }, node) => `The heuristic decision at ${node} was wrong
    An operator had ${DONE[decided]} ${tid} at ${node}, but the outcome is ${outcome}.
    The data has to be repaired manually.`,
  restarted: ({ incarnation, records, inDoubt, undecided }, node) => `${node} recovers from disk
    Its log has ${quantity(records, 'record')}. It is ${inDoubt.length === 0 ? 'not in doubt about any transaction' : `in doubt about ${list(inDoubt)}`}${undecided.length === 0 ? '' : `, and has to complete ${list(undecided)}`}.${incarnation > 1 ? ` It has started as a coordinator for the ${nth(incarnation)} time.` : ''}`,
  'recovers-in-doubt': ({ tid, keys: names, locked }, node) => `${node} is still in doubt about ${tid}
    Its log has a prepared record but no decision. ${locked ? `It locks ${keys(names)} again before it does anything else.` : 'It does not lock its keys again, because that rule is off, so other transactions can change them.'}`,
  'recovers-decision': ({ tid, decision, to }, node) => `${node} finds its decision on ${tid}
    Its log has the ${decision} record but no end record, so ${list(to)} may not have the decision.`,
});
