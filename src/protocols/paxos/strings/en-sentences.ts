/** English with the nodes and ballots of the moment: what happened and why, and how the violation of a property reads. */
import { ballotLabel } from '#protocols/ballots/node/ballot.ts';
import { inBallot, list } from '#protocols/kit/strings/en-phrases.ts';
import { propertyTexts, noteTexts } from '#protocols/kit/strings/texts.ts';
import type { PropertyParams } from '#protocols/paxos/verify/properties.ts';
import type { PaxosRule } from '#protocols/paxos/verify/rules.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';

type Off = readonly PaxosRule[];

/** Rules without which a run is as safe as before: they decide how soon a proposer succeeds, and how reads are answered. */
const HARMLESS: Off = ['back-off', 'read-finishes-round'];

/** True if what Paxos proves holds in this run. */
const isSafe = (off: Off) => off.every((rule) => HARMLESS.includes(rule));

/** What an acceptor reports with its promise. */
function reportedVote(vBal: number, vVal: string | null, off: Off): string {
  if (vVal === null) return 'It reports that it has not voted.';
  return off.includes('separate-ballot-variables')
    ? `It reports a vote for “${vVal}” in ${inBallot(vBal)}, whatever ballot it voted in: the rule that keeps the two ballots apart is off.`
    : `It reports its latest vote: for “${vVal}” in ${inBallot(vBal)}.`;
}

/** What a proposer was doing. */
const phaseName = (phase: string) =>
  phase === 'prepare' ? 'phase 1' : phase === 'accept' ? 'phase 2' : 'between the phases';

const refusalHint = (nack: boolean, from: string, promised: number) =>
  nack
    ? `Its refusal names ${inBallot(promised)}, so ${from} need not wait for a timeout.`
    : `It does not answer, so ${from} has to wait for a timeout.`;

/** Why a promise is not counted. */
function uncounted(ballot: number, own: number, phase: string, off: Off): string {
  if (ballot !== own && !off.includes('count-own-ballot'))
    return `It is for ${inBallot(ballot)}. Only promises for its own ballot, ${ballotLabel(own)}, count.`;
  return phase === 'prepare' ? 'That promise is counted already.' : `Phase 1 of ${inBallot(own)} is over.`;
}

const WAITS: { readonly [phase: string]: string } = {
  idle: 'It begins a ballot for it.',
  backoff: 'It is backing off, so the request waits.',
  ready: 'Phase 1 of its ballot is complete already.',
};

export const englishNotes = noteTexts<NoteParams, PaxosRule>({
  restarted: ({ promised, vBal, vVal, round }, node) => `${node} starts from its disk
    On disk are its promise (${ballotLabel(promised)}), its vote (${vVal === null ? 'none' : `“${vVal}” in ${inBallot(vBal)}`}) and the last round of its own ballots (${round}). Everything else starts empty.`,
  promised: ({ from, ballot, before, vBal, vVal, kept, durable }, node, off) => `
    ${node} promises ${inBallot(ballot)} to ${from}
    ${before === 0 ? 'It remembers no earlier promise.' : `Before, it had promised ${inBallot(before)}.`} ${
      kept
        ? `From now on it refuses ballots below ${ballotLabel(ballot)}.`
        : off.includes('record-promise')
          ? 'It does not record the new one and may still vote in lower ballots: that rule is off.'
          : 'It may still vote in lower ballots: the rule against that is off.'
    } ${reportedVote(vBal, vVal, off)}
    ${
      off.includes('record-promise')
        ? ''
        : durable
          ? 'The promise is on disk before the answer is sent.'
          : 'The promise is only in memory, and a crash loses it: the rule that forces it to disk is off.'
    }`,
  'promise-repeated': ({ from, ballot, vBal, vVal }, node, off) => `${node} repeats its promise to ${from}
    It has promised ${inBallot(ballot)} already. ${reportedVote(vBal, vVal, off)}`,
  'prepare-refused': ({ from, ballot, promised, nack }, node) => `${node} refuses ${inBallot(ballot)}
    ${from} asks for a promise, but ${node} has promised ${inBallot(promised)}, which is higher.
    ${refusalHint(nack, from, promised)}`,
  'prepare-too-late': ({ from, ballot, value }, node) => `${node} does not answer a prepare request
    ${from} asks for a promise of ${inBallot(ballot)}, but ${node} has already voted in that ballot, for “${value ?? ''}”.`,
  accepted: ({ from, ballot, value, before, beforeValue, durable }, node) => `
    ${node} votes for “${value}” in ${inBallot(ballot)}
    ${from === node ? 'The proposal is its own' : `${from} proposes it`}, and ${node} remembers no higher promise.${
      beforeValue === null
        ? ''
        : before > ballot
          ? ` The vote replaces the one for “${beforeValue}” in ${inBallot(before)}, which is higher: a vote should be a promise too, but that rule is off.`
          : ` The vote replaces its earlier one, for “${beforeValue}”.`
    }
    ${
      durable
        ? 'Ballot and value are forced to disk in one write before it answers.'
        : 'The vote is only in memory, and a crash loses it: the rule that forces it to disk is off.'
    }`,
  'accepted-below-promise': ({ from, ballot, value, promised }, node) => `${node} votes below its promise
    It has promised ${inBallot(promised)}, and still votes for “${value}” of ${from} in ${inBallot(ballot)}: the rule against that is off.
    The promise of ${ballotLabel(promised)} did not report this vote.`,
  'accepted-again': ({ from, ballot, value }, node) => `${node} repeats its vote
    It has already voted for “${value}” in ${inBallot(ballot)}, and answers ${from} again.`,
  'accept-refused': ({ from, ballot, value, promised, nack }, node) => `${node} does not vote for “${value}”
    ${from} proposes it in ${inBallot(ballot)}, but ${node} has promised ${inBallot(promised)}, which is higher.
    ${refusalHint(nack, from, promised)}`,
  prepares: ({ ballot, acceptors, seen }, node) => `${node} begins ${inBallot(ballot)}
    ${seen === 0 ? 'It knows of no earlier ballot.' : `The highest ballot that it knew was ${ballotLabel(seen)}.`} It asks ${list(acceptors)} to promise not to vote in lower ballots.
    Phase 1 ends when a quorum has promised.`,
  'promise-counted': ({ from, ballot, own, promises }, node) => `
    ${ballot === own ? `${node} has the promise of ${from}` : `${node} counts an old promise of ${from}`}
    ${
      ballot === own
        ? `It has counted promises of ${list(promises)} for ${inBallot(ballot)}.`
        : `The promise is for ${inBallot(ballot)}, and ${node} is at ${inBallot(own)} now. It says nothing of votes that ${from} has cast since, but the rule that excludes it is off. ${node} has counted promises of ${list(promises)}.`
    }`,
  'promise-not-counted': ({ from, ballot, own, phase }, node, off) => `${node} does not count a promise of ${from}
    ${uncounted(ballot, own, phase, off)}`,
  'value-forced': ({ ballot, value, from, vBal, own, promises }, node) => `${node} must propose “${value}”
    Of the promises of ${list(promises)}, that of ${from} reports the highest vote: for “${value}” in ${inBallot(vBal)}. That value may be chosen already${own === null || own === value ? '' : `, so ${node} may not propose its client’s “${own}”`}.
    ${node} asks all acceptors to vote for “${value}” in ${inBallot(ballot)}.`,
  'value-not-highest': ({ ballot, value, from, vBal, higher, higherFrom, higherBal }, node) => `
    ${node} adopts the older of two votes
    ${from} reports a vote for “${value}” in ${inBallot(vBal)}, and ${higherFrom} one for “${higher}” in ${inBallot(higherBal)}, which is higher and may be chosen. ${node} takes the first that it received: the rule that the highest vote counts is off.
    ${node} asks all acceptors to vote for “${value}” in ${inBallot(ballot)}.`,
  'value-free': ({ ballot, value, client, promises }, node, off) => `${node} proposes “${value}”
    ${list(promises)} promised ${inBallot(ballot)} and reported no vote. ${
      isSafe(off)
        ? `So no value is chosen in a lower ballot, or can be: ${node} is free to propose the value of ${client}.`
        : `${node} concludes that it is free to propose the value of ${client}.`
    }`,
  'value-ignored': ({ ballot, value, reported, from, vBal }, node) => `${node} ignores a reported vote
    ${from} reports a vote for “${reported}” in ${inBallot(vBal)}. ${node} still proposes “${value}” in ${inBallot(ballot)}: the rule that it must adopt the reported value is off.`,
  'nothing-to-propose': ({ ballot, promises }, node) => `${node} has nothing to propose
    ${list(promises)} promised ${inBallot(ballot)} and reported no vote, and no client waits with a value.`,
  'second-value': ({ ballot, value, first, client }, node) => `${node} proposes a second value
    It has proposed “${first ?? ''}” in ${inBallot(ballot)}, and now proposes “${value}” of ${client} in the same ballot: the rule against that is off.`,
  'accept-counted': ({ from, accepts }, node) => `${node} counts the vote of ${from}
    It has counted votes of ${list(accepts)}.`,
  'accept-not-counted': ({ from, ballot, own, phase }, node) => `${node} does not count a vote of ${from}
    ${
      ballot !== own
        ? `The vote is of ${inBallot(ballot)}, and ${node} is at ${inBallot(own)}.`
        : phase === 'accept' || phase === 'backoff'
          ? 'That vote is counted already.'
          : `It is not collecting votes for ${inBallot(ballot)}.`
    }`,
  'gives-up': ({ ballot, from, promised, phase }, node) => `${node} gives up ${inBallot(ballot)}
    ${from} refuses it in ${phaseName(phase)}, because it has promised ${inBallot(promised)}. That ballot may not reach a quorum any more.`,
  abandons: ({ ballot, from, higher, phase }, node) => `${node} abandons ${inBallot(ballot)}
    ${from} has begun ${inBallot(higher)}, which is higher. ${node} was in ${phaseName(phase)}.`,
  'nack-ignored': ({ from, ballot, own }, node) => `${node} ignores a refusal of ${from}
    It is about ${inBallot(ballot)}, ${ballot === own ? 'which is given up already' : `and ${node} is at ${inBallot(own)}`}.`,
  'no-quorum-in-time': ({ ballot, phase }, node) => `${node} got no quorum in time
    Too few acceptors answered in ${phaseName(phase)} of ${inBallot(ballot)}. They do not report refusals, so the ballot may be too low.`,
  'backs-off': ({ ballot, tries, from, to }, node) => `${node} backs off
    ${tries === 1 ? `Its attempt with ${inBallot(ballot)} failed.` : `${tries} attempts in a row failed, the last one with ${inBallot(ballot)}.`} It waits for a random time from ${from} to ${to} ms before the next one.
    In that time another proposer can finish.`,
  'sends-again': ({ ballot, phase, to }, node) => `${node} sends its request again
    In ${phaseName(phase)} of ${inBallot(ballot)} it has no answer from ${list(to)}. The request or the answer may be lost.`,
  learned: ({ ballot, value, how, from, accepts }, node, off) => `${node} learns the value “${value}”
    ${
      how === 'told'
        ? `${from} reports that it was chosen in ${inBallot(ballot)}.`
        : off.includes('count-one-ballot')
          ? `It adds up votes of ${list(accepts)}. Only votes of one ballot make a quorum, but that rule is off.`
          : `${list(accepts)} voted for it in ${inBallot(ballot)}, and that is a quorum.`
    }
    ${how === 'mixed' ? 'The value may not be chosen at all.' : isSafe(off) ? 'No other value can be chosen any more.' : ''}`,
  'vote-heard': ({ from, ballot, value, accepts }, node) => `${node} receives a vote of ${from}
    ${from} voted for “${value}” in ${inBallot(ballot)}. With the votes of ${list(accepts)} there is no quorum yet.`,
  asks: ({ acceptors }, node) => `${node} asks for votes that were cast
    It does not know yet whether a value is chosen, and asks ${list(acceptors)}.`,
  'answers-query': ({ from, ballot, value, chosen }, node) => `${node} answers the query of ${from}
    ${
      chosen
        ? `It reports that “${value}” was chosen in ${inBallot(ballot)}.`
        : `It reports its latest vote: for “${value}” in ${inBallot(ballot)}. One vote does not show that a value is chosen.`
    }`,
  'nothing-to-tell': ({ from }, node) => `${node} does not answer the query of ${from}
    It has not voted yet.`,
  'request-taken': ({ client, command, phase }, node) => `${node} takes “${command}” of ${client}
    ${WAITS[phase] ?? 'A ballot of its own is in progress.'}`,
  'request-known': ({ client, seq }, node) => `${node} has this request already
    Operation ${seq} of ${client} is waiting for its answer.`,
  'request-answered': ({ client, command, value }, node) => `${node} answers ${client}: “${value}”
    ${
      command === 'read' || command === `propose ${value}`
        ? 'That is the value that it has learned.'
        : `${client} asked to ${command}, but only one value is ever chosen, and ${node} has learned “${value}”.`
    }`,
  'read-nothing': ({ client, ballot, promises }, node, off) => `${node} answers ${client}: nothing is chosen
    ${list(promises)} promised ${inBallot(ballot)}, which began after ${client} asked, and reported no vote.${isSafe(off) ? ` So nothing was chosen when ${client} asked.` : ''}`,
  'read-unfinished': ({ client, ballot, value }, node) => `${node} answers ${client} too early
    A quorum reports ${value === null ? 'no vote' : `a vote for “${value}”`} in phase 1 of ${inBallot(ballot)}. ${node} answers at once and does not complete the ballot: the rule that it must is off.
    ${value === null ? '' : `“${value}” may not be chosen, and the next read may return something else.`}`,
  redirected: ({ client, to }, node) => `${node} redirects ${client}
    It may not propose now${to === null ? ', and knows no server that may' : `; ${to} may`}.`,
  'handed-on': ({ client, to }, node) => `${node} forwards the request of ${client}
    It may not propose now. ${to} may, and answers ${client} directly.`,
  'leads-itself': ({ ballot }, node) => `${node} becomes the distinguished proposer
    It received no heartbeat for a whole election timeout, and takes ${inBallot(ballot)}.
    If there are two such proposers, the one with the lower ballot steps down.`,
  follows: ({ leader, ballot }, node) => `${node} follows ${leader}
    ${leader} sent a heartbeat with ${inBallot(ballot)}. ${node} does not propose while heartbeats arrive.`,
  'heartbeat-ignored': ({ from, ballot, reign }, node) => `${node} ignores a heartbeat of ${from}
    It is of ${inBallot(ballot)}, and ${node} knows a leader with ${inBallot(reign)}.`,
  'steps-down': ({ leader, ballot, own }, node) => `${node} steps down
    ${leader} leads with ${inBallot(ballot)}, which is higher than its own, ${ballotLabel(own)}. Waiting clients are sent to ${leader}.`,
});

const vote = (value: string | null, ballot: number) =>
  value === null ? 'no vote' : `a vote for “${value}” in ${inBallot(ballot)}`;

export const englishProperties = propertyTexts<PropertyParams>(
  {
    Agreement: `Agreement
    At most one value is ever chosen, in whatever ballots.`,
    Validity: `Validity
    Only a value that a client has proposed is proposed to the acceptors.`,
    Learned: `Only chosen values are learned
    A value that a server has learned has the votes of a quorum in one ballot.`,
    OneValuePerBallot: `One value per ballot
    At most one value is proposed in a ballot.`,
    OneVote: `One vote per acceptor and ballot
    An acceptor votes for at most one value in a ballot.`,
    AccInv: `Acceptor state matches its votes
    The vote that an acceptor remembers was cast by it, in a ballot not above its promise.`,
    PromiseMonotone: `Promised ballots never decrease
    Neither the ballot that an acceptor has promised nor that of its vote ever decreases, even across crashes.`,
    MsgInv: `Promises and votes are on disk before they are sent
    A promise and a vote are on disk before the acceptor sends them. A promise reports the latest vote, and a vote is for a value that was proposed.`,
    ShowsSafe: `Proposals follow from a quorum’s promises
    A quorum has promised the ballot of a proposal, and its value is that of the highest vote that they reported, if there is one.`,
    VotesSafe: `Acceptors vote only for safe values
    When an acceptor votes for a value, no other value is chosen in a lower ballot, or still can be.`,
    ReadSafety: `Reads return only the chosen value
    A client receives a value only if it is chosen. It is told that nothing is chosen only if that was so when it asked.`,
    DecidedInTime: `An undisturbed proposer gets a value chosen
    A proposer with a waiting client, reachable quorums and no faults around it gets a value chosen in limited time.`,
    Chosen: `A value was chosen
    A quorum of acceptors votes for one value in one ballot.`,
    Forced: `A reported value was adopted
    A proposer proposes the value of a vote that was reported to it.`,
    Answered: `A client was answered
    An operation of a client succeeds.`,
  },
  {
    Agreement: ({ ballot, value, first, firstBallot, voters }) =>
      `“${first}” was chosen in ${inBallot(firstBallot)}, and now “${value}” is chosen too: ${list(voters)} voted for it in ${inBallot(ballot)}.`,
    Validity: ({ node, ballot, value }) =>
      `${node} proposes “${value}” in ${inBallot(ballot)}, but no client has proposed that value.`,
    Learned: ({ node, ballot, value }) =>
      `${node} has learned “${value}” as chosen in ${inBallot(ballot)}, but no quorum voted for it in that ballot.`,
    OneValuePerBallot: ({ node, ballot, first, second }) =>
      `${node} proposes “${second}” in ${inBallot(ballot)}, in which “${first}” was proposed before.`,
    OneVote: ({ node, ballot, first, second }) =>
      `${node} votes for “${second}” in ${inBallot(ballot)}, in which it voted for “${first}” before.`,
    AccInv: ({ node, why, promised, vBal, vVal }) => {
      if (why === 'vote-above-promise')
        return `${node} has voted in ${inBallot(vBal)}, above its promise of ${ballotLabel(promised)}.`;
      if (why === 'half-a-vote')
        return `${node} remembers an incomplete vote: vBal ${ballotLabel(vBal)}, vVal “${vVal ?? 'nothing'}”.`;
      return `${node} remembers a vote for “${vVal ?? ''}” in ${inBallot(vBal)}, which it never cast.`;
    },
    PromiseMonotone: ({ node, what, before, after }) =>
      `The ${what === 'promised' ? 'promise' : 'vote'} of ${node} was of ${inBallot(before)}, and is ${after === 0 ? 'lost' : `of ${inBallot(after)}`} now.`,
    MsgInv: ({ node, message, why, ballot, said, saidBallot, isBallot }) => {
      const what =
        message === 'Promise'
          ? `promises ${inBallot(ballot)}`
          : `reports its vote for “${said ?? ''}” in ${inBallot(ballot)}`;
      if (why === 'not-on-disk')
        return `${node} ${what}, but its disk ${isBallot === 0 ? 'has nothing of it' : `still has ${inBallot(isBallot)}`}.`;
      if (why === 'not-the-latest-vote')
        return `${node} ${what} and reports ${vote(said, saidBallot)}, but its latest vote below that ballot is ${isBallot === 0 ? 'none' : `of ${inBallot(isBallot)}`}.`;
      if (why === 'no-proposal') return `${node} ${what}, but that value was not proposed in it.`;
      return `${node} ${what}${message === 'Promise' ? ` and reports ${vote(said, saidBallot)}` : ''}, but that never happened.`;
    },
    ShowsSafe: ({ node, ballot, value, promises, shown, shownBallot }) =>
      `${node} proposes “${value}” in ${inBallot(ballot)}. ${
        promises.length === 0
          ? 'Nobody has promised that ballot.'
          : `The promises of ${list(promises)} report ${vote(shown, shownBallot)}.`
      } This does not show that “${value}” is safe.`,
    VotesSafe: ({ node, ballot, value, below, rivals }) =>
      `${node} votes for “${value}” in ${inBallot(ballot)}, but a quorum (${list(rivals)}) voted for another value in ${inBallot(below)}, or still can.`,
    ReadSafety: ({ op, node, value, why, chosen }) =>
      why === 'not-chosen'
        ? `${node} answers operation ${op} with “${value ?? ''}”, but ${chosen === null ? 'nothing is chosen yet' : `“${chosen}” was chosen before`}.`
        : `${node} answers operation ${op} that nothing is chosen, but a value was chosen before the client asked.`,
    DecidedInTime: ({ node, since, ballot, rounds }) =>
      `${node} has had reachable quorums for ${since} ms, and nothing is chosen. It is at ${inBallot(ballot)}, ${rounds} rounds later: the proposers keep stopping each other.`,
    Chosen: ({ ballot, value, voters }) => `“${value}” is chosen in ${inBallot(ballot)}: ${list(voters)} voted for it.`,
    Forced: ({ node, ballot, value, from, vBal }) =>
      `${node} proposes “${value}” in ${inBallot(ballot)}, because ${from} voted for it in ${inBallot(vBal)}.`,
    Answered: ({ op }) => `Operation ${op} is answered.`,
  },
);
