/** English explanations of notes, and the descriptions and violation messages of properties. */
import type { PaxosRule } from '#protocols/paxos/node/rules.ts';
import { ballotLabel, roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { inBallot } from '#protocols/shared/kit/strings/en-ballot-phrases.ts';
import { propertyTexts, noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { PropertyParams } from '#protocols/paxos/verify/properties.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';

type Off = readonly PaxosRule[];

/** Rules that do not affect agreement. They only control how soon a proposer succeeds and how reads are served. */
const HARMLESS: Off = ['back-off', 'read-finishes-round'];

/** True if the safety proof of Paxos applies to this run. */
const isSafe = (off: Off) => off.every((rule) => HARMLESS.includes(rule));

/** Describes the vote that an acceptor reports with its promise. */
function reportedVote(vBal: number, vVal: string | null, off: Off): string {
  if (vVal === null) return 'It reports that it has not voted.';
  return off.includes('separate-ballot-variables')
    ? `It reports a vote for “${vVal}” in ${inBallot(vBal)}, regardless of when it really voted, because the rule that stores the two ballots separately is off.`
    : `It reports its latest vote: for “${vVal}” in ${inBallot(vBal)}.`;
}

/** Names the phase that a proposer was in. */
const phaseName = (phase: string) =>
  phase === 'prepare' ? 'phase 1' : phase === 'accept' ? 'phase 2' : 'between the phases';

const refusalHint = (nack: boolean, from: string, promised: number) =>
  nack
    ? `Its rejection includes ${inBallot(promised)}, so ${from} does not have to wait for a timeout.`
    : `It does not reply, so ${from} has to wait for a timeout.`;

/** Explains why a promise is not counted. */
function uncounted(ballot: number, own: number, phase: string, off: Off): string {
  if (ballot !== own && !off.includes('count-own-ballot'))
    return `It is for ${inBallot(ballot)}. Only promises for its own ballot, ${ballotLabel(own)}, count.`;
  return phase === 'prepare' ? 'That promise was already counted.' : `Phase 1 of ${inBallot(own)} is over.`;
}

const WAITS: { readonly [phase: string]: string } = {
  idle: 'It starts a ballot for the request.',
  backoff: 'It is backing off, so the request waits.',
  ready: 'Phase 1 of its ballot is already complete.',
};

export const englishNotes = noteTexts<NoteParams, PaxosRule>({
  restarted: ({ promised, vBal, vVal, round }, node) => `${node} starts from its disk
    Its disk holds its promise (${ballotLabel(promised)}), its vote (${vVal === null ? 'none' : `“${vVal}” in ${inBallot(vBal)}`}) and the last round that it used (${round}). Everything else starts empty.`,
  promised: ({ from, ballot, before, vBal, vVal, kept, durable }, node, off) => `
    ${node} promises ${inBallot(ballot)} to ${from}
    ${before === 0 ? 'It remembers no earlier promise.' : `It had previously promised ${inBallot(before)}.`} ${
      kept
        ? `From now on it rejects ballots below ${ballotLabel(ballot)}.`
        : off.includes('record-promise')
          ? 'It does not record the new promise, because that rule is off, so it may still vote in lower ballots.'
          : 'It may still vote in lower ballots, because the rule against that is off.'
    } ${reportedVote(vBal, vVal, off)}
    ${
      off.includes('record-promise')
        ? ''
        : durable
          ? 'The promise is on disk before the reply is sent.'
          : 'The promise is only in memory, so a crash loses it. The rule that syncs it to disk is off.'
    }`,
  'promise-repeated': ({ from, ballot, vBal, vVal }, node, off) => `${node} repeats its promise to ${from}
    It has already promised ${inBallot(ballot)}. ${reportedVote(vBal, vVal, off)}`,
  'prepare-refused': ({ from, ballot, promised, nack }, node) => `${node} rejects ${inBallot(ballot)}
    ${from} asks for a promise, but ${node} has promised ${inBallot(promised)}, which is higher.
    ${refusalHint(nack, from, promised)}`,
  'prepare-too-late': ({ from, ballot, value }, node) => `${node} ignores a prepare request
    ${from} asks for a promise of ${inBallot(ballot)}, but ${node} has already voted in that ballot, for “${value ?? ''}”.`,
  accepted: ({ from, ballot, value, before, beforeValue, durable }, node) => `
    ${node} votes for “${value}” in ${inBallot(ballot)}
    ${from === node ? 'The proposal is its own' : `${from} proposes it`}, and ${node} remembers no higher promise.${
      beforeValue === null
        ? ''
        : before > ballot
          ? ` The vote replaces the one for “${beforeValue}” in ${inBallot(before)}, which is higher. A vote should also count as a promise, but that rule is off.`
          : ` The vote replaces its earlier one, for “${beforeValue}”.`
    }
    ${
      durable
        ? 'It syncs the ballot and value to disk in one write before it replies.'
        : 'The vote is only in memory, so a crash loses it. The rule that syncs it to disk is off.'
    }`,
  'accepted-below-promise': ({ from, ballot, value, promised }, node) => `${node} votes below its promise
    It has promised ${inBallot(promised)}, but still votes for ${from}’s “${value}” in ${inBallot(ballot)}, because the rule against that is off.
    Its promise for ${ballotLabel(promised)} did not report this vote.`,
  'accepted-again': ({ from, ballot, value }, node) => `${node} repeats its vote
    It has already voted for “${value}” in ${inBallot(ballot)}, and replies to ${from} again.`,
  'accept-refused': ({ from, ballot, value, promised, nack }, node) => `${node} does not vote for “${value}”
    ${from} proposes it in ${inBallot(ballot)}, but ${node} has promised ${inBallot(promised)}, which is higher.
    ${refusalHint(nack, from, promised)}`,
  prepares: ({ ballot, acceptors, seen }, node) => `${node} starts ${inBallot(ballot)}
    ${seen === 0 ? 'It knows of no earlier ballot.' : `The highest ballot that it had seen was ${ballotLabel(seen)}.`} It asks ${list(acceptors)} to promise not to vote in lower ballots.
    Phase 1 ends when a quorum has promised.`,
  'promise-counted': ({ from, ballot, own, promises }, node) => `
    ${ballot === own ? `${node} counts a promise from ${from}` : `${node} counts an old promise from ${from}`}
    ${
      ballot === own
        ? `It now has promises from ${list(promises)} for ${inBallot(ballot)}.`
        : `The promise is for ${inBallot(ballot)}, and ${node} is at ${inBallot(own)} now. It does not cover votes that ${from} has cast since, but the rule that excludes it is off. ${node} now has promises from ${list(promises)}.`
    }`,
  'promise-not-counted': ({ from, ballot, own, phase }, node, off) => `${node} does not count a promise from ${from}
    ${uncounted(ballot, own, phase, off)}`,
  'value-forced': ({ ballot, value, from, vBal, own, promises }, node) => `${node} must propose “${value}”
    ${list(promises)} promised, and ${from} reports the highest vote: “${value}” in ${inBallot(vBal)}. That value may already be chosen${own === null || own === value ? '' : `, so ${node} may not propose its client’s “${own}”`}.
    ${node} asks all acceptors to vote for “${value}” in ${inBallot(ballot)}.`,
  'value-not-highest': ({ ballot, value, from, vBal, higher, higherFrom, higherBal }, node) => `
    ${node} adopts the older of two votes
    ${from} reports a vote for “${value}” in ${inBallot(vBal)}, and ${higherFrom} one for “${higher}” in ${inBallot(higherBal)}, which is higher and may be chosen. ${node} uses the first report that it received, because the rule to adopt the highest vote is off.
    ${node} asks all acceptors to vote for “${value}” in ${inBallot(ballot)}.`,
  'value-free': ({ ballot, value, client, promises }, node, off) => `${node} proposes “${value}”
    ${list(promises)} promised ${inBallot(ballot)} and reported no vote. ${
      isSafe(off)
        ? `So no value is chosen in a lower ballot, and none can be. ${node} is free to propose ${client}’s value.`
        : `${node} concludes that it is free to propose ${client}’s value.`
    }`,
  'value-ignored': ({ ballot, value, reported, from, vBal }, node) => `${node} ignores a reported vote
    ${from} reports a vote for “${reported}” in ${inBallot(vBal)}. ${node} still proposes “${value}” in ${inBallot(ballot)}, because the rule to adopt the reported value is off.`,
  'nothing-to-propose': ({ ballot, promises }, node) => `${node} has nothing to propose
    ${list(promises)} promised ${inBallot(ballot)} and reported no vote, and no client has a value pending.`,
  'second-value': ({ ballot, value, first, client }, node) => `${node} proposes a second value
    It has proposed “${first ?? ''}” in ${inBallot(ballot)}, and now proposes ${client}’s “${value}” in the same ballot, because the rule against that is off.`,
  'accept-counted': ({ from, accepts }, node) => `${node} counts the vote from ${from}
    It now has votes from ${list(accepts)}.`,
  'accept-not-counted': ({ from, ballot, own, phase }, node) => `${node} does not count a vote from ${from}
    ${
      ballot !== own
        ? `The vote is for ${inBallot(ballot)}, but ${node} is at ${inBallot(own)}.`
        : phase === 'accept' || phase === 'backoff'
          ? 'That vote was already counted.'
          : `It is not collecting votes for ${inBallot(ballot)}.`
    }`,
  'gives-up': ({ ballot, from, promised, phase }, node) => `${node} gives up ${inBallot(ballot)}
    ${from} rejects it in ${phaseName(phase)}, because it has promised ${inBallot(promised)}. The lower ballot may no longer be able to reach a quorum.`,
  abandons: ({ ballot, from, higher, phase }, node) => `${node} abandons ${inBallot(ballot)}
    ${from} has started ${inBallot(higher)}, which is higher. ${node} was in ${phaseName(phase)}.`,
  'nack-ignored': ({ from, ballot, own }, node) => `${node} ignores a rejection from ${from}
    It is for ${inBallot(ballot)}, ${ballot === own ? 'which was already abandoned' : `and ${node} is at ${inBallot(own)}`}.`,
  'no-quorum-in-time': ({ ballot, phase }, node) => `${node} times out waiting for a quorum
    Too few acceptors replied in ${phaseName(phase)} of ${inBallot(ballot)}. They do not send rejections, so the ballot may be too low.`,
  'backs-off': ({ ballot, tries, from, to }, node) => `${node} backs off
    ${tries === 1 ? `Its attempt with ${inBallot(ballot)} failed.` : `${tries} attempts in a row failed, the last one with ${inBallot(ballot)}.`} It waits for a random time between ${from} and ${to} ms before it retries.
    This gives another proposer time to finish.`,
  'sends-again': ({ ballot, phase, to }, node) => `${node} resends its request
    It has no reply from ${list(to)} in ${phaseName(phase)} of ${inBallot(ballot)}. Either the request or the reply may have been lost.`,
  learned: ({ ballot, value, how, from, accepts }, node, off) => `${node} learns the value “${value}”
    ${
      how === 'told'
        ? `${from} reports that it was chosen in ${inBallot(ballot)}.`
        : off.includes('count-one-ballot')
          ? `It adds up votes from ${list(accepts)}. A quorum must vote in the same ballot, but that rule is off.`
          : `${list(accepts)} voted for it in ${inBallot(ballot)}, and that is a quorum.`
    }
    ${how === 'mixed' ? 'The value may not be chosen at all.' : isSafe(off) ? 'No other value can be chosen any more.' : ''}`,
  'vote-heard': ({ from, ballot, value, accepts }, node) => `${node} counts a vote from ${from}
    ${from} voted for “${value}” in ${inBallot(ballot)}. The votes so far (${list(accepts)}) are not a quorum yet.`,
  asks: ({ acceptors }, node) => `${node} asks the acceptors how they voted
    It does not know yet whether a value is chosen, and asks ${list(acceptors)}.`,
  'answers-query': ({ from, ballot, value, chosen }, node) => `${node} replies to ${from}’s query
    ${
      chosen
        ? `It reports that “${value}” was chosen in ${inBallot(ballot)}.`
        : `It reports its latest vote: for “${value}” in ${inBallot(ballot)}. One vote does not show that a value is chosen.`
    }`,
  'nothing-to-tell': ({ from }, node) => `${node} does not reply to ${from}’s query
    It has not voted yet.`,
  'request-taken': ({ client, command, phase }, node) => `${node} receives “${command}” from ${client}
    ${WAITS[phase] ?? 'It already has a ballot in progress.'}`,
  'request-known': ({ client, seq }, node) => `${node} already has this request
    ${client}’s operation ${seq} is still pending.`,
  'request-answered': ({ client, command, value }, node) => `${node} replies to ${client}: “${value}”
    ${
      command === 'read' || command === `propose ${value}`
        ? 'That is the value that it has learned.'
        : `${client} asked to ${command}, but only one value is ever chosen, and ${node} has learned “${value}”.`
    }`,
  'read-nothing': ({ client, ballot, promises }, node, off) => `${node} replies to ${client}: nothing is chosen
    ${list(promises)} promised ${inBallot(ballot)}, which began after ${client} asked, and reported no vote.${isSafe(off) ? ` So nothing was chosen when ${client} asked.` : ''}`,
  'read-unfinished': ({ client, ballot, value }, node) => `${node} replies to ${client} too early
    A quorum reports ${value === null ? 'no vote' : `a vote for “${value}”`} in phase 1 of ${inBallot(ballot)}. ${node} replies without completing the ballot, because the rule that requires it is off.
    ${value === null ? '' : `“${value}” may not be chosen, and the next read may return something else.`}`,
  redirected: ({ client, to }, node) => `${node} redirects ${client}
    It is not allowed to propose${to === null ? ' and does not know which server is' : `, but ${to} is`}.`,
  'handed-on': ({ client, to }, node) => `${node} forwards ${client}’s request
    It is not allowed to propose, but ${to} is.`,
  'reply-relayed': ({ client, from }, node) => `${node} relays ${from}’s reply to ${client}
    It forwarded the request, so the reply returns the same way.`,
  'leads-itself': ({ ballot }, node) => `${node} becomes the distinguished proposer
    It received no heartbeat for a whole election timeout, so it takes over with ${inBallot(ballot)}.
    If there are two such proposers, the one with the lower ballot steps down.`,
  follows: ({ leader, ballot }, node) => `${node} follows ${leader}
    ${leader} sent a heartbeat with ${inBallot(ballot)}. ${node} does not propose while heartbeats arrive.`,
  'heartbeat-ignored': ({ from, ballot, reign }, node) => `${node} ignores a heartbeat from ${from}
    It carries ${inBallot(ballot)}, but ${node} knows of a leader with ${inBallot(reign)}.`,
  'steps-down': ({ leader, ballot, own }, node) => `${node} steps down
    ${leader} is the leader with ${inBallot(ballot)}, which is higher than its own, ${ballotLabel(own)}. Waiting clients are redirected to ${leader}.`,
});

const vote = (value: string | null, ballot: number) =>
  value === null ? 'no vote' : `a vote for “${value}” in ${inBallot(ballot)}`;

export const englishProperties = propertyTexts<PropertyParams>(
  {
    Agreement: `Agreement
    At most one value is ever chosen, across all ballots.`,
    Validity: `Validity
    Only a value that a client has proposed is proposed to the acceptors.`,
    Learned: `Only chosen values are learned
    A value that a server has learned was accepted by a quorum in a single ballot.`,
    OneValuePerBallot: `One value per ballot
    At most one value is proposed in a ballot.`,
    OneVote: `One vote per acceptor and ballot
    An acceptor votes for at most one value in a ballot.`,
    AccInv: `Acceptor state matches its votes
    An acceptor’s stored vote is one that it really cast, in a ballot no higher than its promise.`,
    PromiseMonotone: `Promised ballots never decrease
    An acceptor’s promised ballot and the ballot of its vote never decrease, even across crashes.`,
    MsgInv: `Promises and votes are on disk before they are sent
    A promise and a vote are on disk before the acceptor sends them. A promise reports the latest vote, and a vote is for a value that was proposed.`,
    ShowsSafe: `Proposals follow from a quorum’s promises
    Every proposal’s ballot was promised by a quorum. If the quorum reported any votes, the proposal has the value of the highest one.`,
    VotesSafe: `Acceptors vote only for safe values
    When an acceptor votes for a value, no other value has been or can still be chosen in a lower ballot.`,
    ReadSafety: `Reads return only the chosen value
    A client receives a value only if it is chosen. A read returns “nothing is chosen” only if that was true when the client sent it.`,
    DecidedInTime: `An undisturbed proposer gets a value chosen
    A proposer that has a pending request, can reach its quorums and sees no faults gets a value chosen within a bounded time.`,
    LearnedInTime: `A connected learner learns the chosen value
    A learner that polls a quorum soon learns the value, if one of those acceptors knows it or their latest votes are the same.`,
    Chosen: `A value was chosen
    A quorum of acceptors voted for the same value in the same ballot.`,
    Forced: `A reported value was adopted
    A proposer proposed a value that an acceptor reported to it.`,
    Answered: `A client request succeeded
    A client operation completed successfully.`,
  },
  {
    Agreement: ({ ballot, value, first, firstBallot, voters }) =>
      `“${first}” was chosen in ${inBallot(firstBallot)}, and now “${value}” is chosen too: ${list(voters)} voted for it in ${inBallot(ballot)}.`,
    Validity: ({ node, ballot, value }) =>
      `${node} proposes “${value}” in ${inBallot(ballot)}, but no client has proposed that value.`,
    Learned: ({ node, ballot, value }) =>
      `${node} has learned “${value}” as chosen in ${inBallot(ballot)}, but no quorum voted for it in that ballot.`,
    OneValuePerBallot: ({ node, ballot, first, second }) =>
      `${node} proposes “${second}” in ${inBallot(ballot)}, but “${first}” was already proposed in that ballot.`,
    OneVote: ({ node, ballot, first, second }) =>
      `${node} votes for “${second}” in ${inBallot(ballot)}, but it already voted for “${first}” in that ballot.`,
    AccInv: ({ node, why, promised, vBal, vVal }) => {
      if (why === 'vote-above-promise')
        return `${node} has voted in ${inBallot(vBal)}, above its promise of ${ballotLabel(promised)}.`;
      if (why === 'half-a-vote')
        return `${node} remembers an incomplete vote: vBal ${ballotLabel(vBal)}, vVal “${vVal ?? 'nothing'}”.`;
      return `${node} remembers a vote for “${vVal ?? ''}” in ${inBallot(vBal)}, which it never cast.`;
    },
    PromiseMonotone: ({ node, what, before, after }) =>
      `${node}’s ${what === 'promised' ? 'promise' : 'vote'} was for ${inBallot(before)}, but is now ${after === 0 ? 'lost' : `for ${inBallot(after)}`}.`,
    MsgInv: ({ node, message, why, ballot, said, saidBallot, isBallot }) => {
      const what =
        message === 'Promise'
          ? `promises ${inBallot(ballot)}`
          : `reports its vote for “${said ?? ''}” in ${inBallot(ballot)}`;
      if (why === 'not-on-disk')
        return `${node} ${what}, but its disk ${isBallot === 0 ? 'has no record of it' : `still has ${inBallot(isBallot)}`}.`;
      if (why === 'not-the-latest-vote')
        return `${node} ${what} and reports ${vote(said, saidBallot)}, but ${isBallot === 0 ? 'it has not voted below that ballot' : `its latest vote below that ballot is in ${inBallot(isBallot)}`}.`;
      if (why === 'no-proposal') return `${node} ${what}, but that value was not proposed in that ballot.`;
      return `${node} ${what}${message === 'Promise' ? ` and reports ${vote(said, saidBallot)}` : ''}, but that never happened.`;
    },
    ShowsSafe: ({ node, ballot, value, promises, shown, shownBallot }) =>
      `${node} proposes “${value}” in ${inBallot(ballot)}. ${
        promises.length === 0
          ? 'No acceptor has promised that ballot.'
          : `The promises from ${list(promises)} report ${vote(shown, shownBallot)}.`
      } This does not show that “${value}” is safe.`,
    VotesSafe: ({ node, ballot, value, below, rivals }) =>
      `${node} votes for “${value}” in ${inBallot(ballot)}, but a quorum (${list(rivals)}) voted for another value in ${roundOf(below) === 0 ? 'a lower ballot' : inBallot(below)}, or still can.`,
    ReadSafety: ({ op, node, value, why, chosen }) =>
      why === 'not-chosen'
        ? `${node} returns “${value ?? ''}” for operation ${op}, but ${chosen === null ? 'nothing is chosen yet' : `“${chosen}” was chosen before`}.`
        : `${node} returns “nothing is chosen” for operation ${op}, but a value was chosen before the client sent it.`,
    DecidedInTime: ({ node, since, ballot, rounds }) =>
      rounds === 0
        ? `${node} has been able to reach its quorums for ${since} ms, but is still stuck in ${inBallot(ballot)}.`
        : `${node} has been able to reach its quorums for ${since} ms, but nothing is chosen. After ${rounds} rounds it is at ${inBallot(ballot)}: the proposers keep preempting each other.`,
    LearnedInTime: ({ node, since }) =>
      `${node} has not learned the chosen value, although it has been able to get it from the acceptors for ${since} ms.`,
    Chosen: ({ ballot, value, voters }) => `“${value}” is chosen in ${inBallot(ballot)}: ${list(voters)} voted for it.`,
    Forced: ({ node, ballot, value, from, vBal }) =>
      `${node} proposes “${value}” in ${inBallot(ballot)}, because ${from} voted for it in ${inBallot(vBal)}.`,
    Answered: ({ op }) => `Operation ${op} succeeded.`,
  },
);
