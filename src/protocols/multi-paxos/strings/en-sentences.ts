/** English with the nodes, slots and ballots of the moment: what happened and why, and how the violation of a property reads. */
import { plural, quantity } from '#base/english.ts';
import { ballotLabel } from '#protocols/ballots/node/ballot.ts';
import { inBallot, list } from '#protocols/kit/strings/en-phrases.ts';
import { propertyTexts, noteTexts } from '#protocols/kit/strings/texts.ts';
import type { PropertyParams } from '#protocols/multi-paxos/verify/properties.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/verify/rules.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';

type Off = readonly MultiPaxosRule[];

/** `slot 4`, `slots 4 and 6`. */
export function slots(numbers: readonly number[]): string {
  return `${plural(numbers.length, 'slot')} ${list(numbers)}`;
}

/** What a phase 1 is about: one slot, or all of them. */
function scope(fromSlot: number, toSlot: number | null): string {
  return toSlot === null ? `all slots from ${fromSlot} on` : `slot ${toSlot}`;
}

/** What a promise is worth: less without the rules that make servers keep it. */
function bound(fromSlot: number, toSlot: number | null, off: Off): string {
  if (off.includes('accept-not-below-promise'))
    return 'It may still accept lower ballots: the rule against that is off.';
  return off.includes('promise-covers-all-slots') && toSlot === null
    ? 'The promise covers only slots that it has heard of: the rule that it covers all is off.'
    : `From now on it refuses lower ballots for ${scope(fromSlot, toSlot)}.`;
}

/** What an acceptor reports with its promise. */
function reports(votes: readonly (readonly [slot: number, ballot: number, value: string])[]): string {
  if (votes.length === 0) return 'It reports no votes.';
  const shown = votes.slice(0, 4).map(([slot, number, value]) => `“${value}” in slot ${slot}, ${inBallot(number)}`);
  return `It reports its votes: ${shown.join('; ')}${votes.length > 4 ? `; and ${votes.length - 4} more` : ''}.`;
}

const WHY: { readonly [why: string]: (value: string, reported: number, off: Off) => string } = {
  new: (value, _reported, off) =>
    value === 'no-op'
      ? 'No command waits any more, so a no-op takes the slot.'
      : off.includes('adopt-reported')
        ? 'It is the command of a client. Reported votes are ignored: the rule that their values must be adopted is off.'
        : 'No vote was reported for this slot, so it can take the command of a client.',
  adopted: (_value, reported, off) =>
    off.includes('adopt-highest')
      ? `The value was reported with a vote in ${inBallot(reported)}. There may be a vote in a higher ballot: the rule that the highest counts is off.`
      : `The value was reported with a vote in ${inBallot(reported)}. It may be chosen already, so it has to be proposed again.`,
  hole: () =>
    'It has no value for this slot, but later slots are in use. A no-op fills the gap, so that they can be executed.',
  fill: () => 'A change of members takes effect at a later slot. No command waits, so a no-op takes this one.',
};

/** How a server knows that a slot is decided. */
function decidedBy(acks: readonly string[], ballot: number, off: Off): string {
  if (off.includes('count-own-ballot'))
    return `It adds up the votes of ${list(acks)}, whatever their ballots: the rule that only votes of one ballot count is off.`;
  return off.includes('majority-quorum')
    ? `${list(acks)} accepted it in ${inBallot(ballot)}. Half of the members are enough: the rule that a quorum is a majority is off.`
    : `${list(acks)} accepted it in ${inBallot(ballot)}, and they are a quorum.`;
}

/** Whether an acceptor may accept a ballot, as far as it has promised others. */
function besidePromise(node: string, ballot: number, promised: number): string {
  if (promised > ballot)
    return `. ${node} has promised ${inBallot(promised)}, which is higher, but the rule that it must refuse is off`;
  if (promised === ballot) return `, which ${node} has promised`;
  return promised === 0 ? `, and ${node} remembers no promise` : `, and ${node} has promised only lower ballots`;
}

const REFUSALS: { readonly [why: string]: string } = {
  'no-members': 'No member would be left.',
  'unknown-server': 'It names a server that does not exist.',
};

export const englishNotes = noteTexts<NoteParams, MultiPaxosRule>({
  restarted: ({ promised, accepted, upTo }, node) => `${node} starts from its disk
    On disk: ${list([
      promised === 0 ? 'no promise for all slots' : `its promise of ${inBallot(promised)}`,
      quantity(accepted, 'vote'),
      ...(upTo > 0 ? [`a snapshot up to slot ${upTo}`] : []),
    ])}. It has to learn again which later slots are decided.`,
  prepares: ({ ballot: own, fromSlot, toSlot, asked }, node) => `
    ${node} prepares ${inBallot(own)} for ${scope(fromSlot, toSlot)}
    It promises this ballot itself and asks ${list(asked)} for a promise.
    With promises of a quorum it may propose in ${toSlot === null ? 'all these slots' : 'this slot'}.`,
  'campaign-waits': ({ left }, node) => `${node} does not prepare a ballot yet
    For ${left} ms more it may be bound by the lease of a leader, and may promise no other ballot, not even its own.`,
  promised: ({ to, ballot: own, before, fromSlot, toSlot, votes, snapshot }, node, off) => `
    ${node} promises ${inBallot(own)} to ${to}
    ${before === 0 ? 'It remembers no earlier promise.' : before === own ? 'It has promised this ballot already.' : `Before, it had promised ${inBallot(before)}.`} ${bound(fromSlot, toSlot, off)} ${reports(votes)}${snapshot > 0 ? ` Older slots are compacted, so it sends its snapshot up to slot ${snapshot}.` : ''}
    ${
      off.includes('persist-promise')
        ? 'The promise is only in memory, and a crash loses it: the rule that forces it to disk is off.'
        : 'The promise is on disk before the answer is sent.'
    }`,
  'prepare-refused': ({ from, ballot: asked, promised, slot }, node) => `
    ${node} refuses to promise ${inBallot(asked)} to ${from}
    It has promised ${inBallot(promised)}${slot === null ? '' : ` for slot ${slot}`}, which is higher.
    Its answer names that ballot, so that ${from} can begin one above it.`,
  'prepare-refused-lease': ({ from, ballot: asked, leader, left }, node) => `${node} refuses because of a lease
    ${from} asks for a promise of ${inBallot(asked)}, but ${leader === 0 ? `${node} has restarted and may be bound by a lease from before` : `${node} has heard from the leader of ${inBallot(leader)} a short time ago`}. For ${left} ms more it promises nothing to others.`,
  'promise-counted': ({ from, ballot: own, promises, votes }, node) => `${node} counts the promise of ${from}
    The promise is for ${inBallot(own)} and reports ${quantity(votes, 'vote')}. It has counted promises of ${list(promises)}.`,
  'promise-not-counted': ({ from, ballot: promised, own }, node) => `${node} does not count the promise of ${from}
    ${
      own === promised
        ? 'The promise is counted already, or phase 1 of its ballot is over.'
        : `The promise is for ${inBallot(promised)}, and ${node} ${own === 0 ? 'is not collecting promises' : `is at ${inBallot(own)}`}.`
    }`,
  leads: ({ ballot: own, promises, fromSlot, reported, maxReported }, node, off) => `${node} leads ${inBallot(own)}
    ${list(promises)} promised, and they are a quorum. From slot ${fromSlot} on they reported ${reported.length === 0 ? 'no votes' : `votes in ${slots(reported)}`}.${off.length === 0 ? ' Every value that may be chosen is among those reported.' : ''}
    ${
      maxReported >= fromSlot
        ? `It first proposes in the slots up to ${maxReported}, and then new commands.`
        : 'It can now propose the commands of clients without another phase 1.'
    }`,
  'claims-lead': ({ ballot: own }, node) => `${node} leads ${inBallot(own)}
    It heard from no other leader. In this variant it is only the one that proposes: every slot still has a phase 1.`,
  'asks-new-members': ({ ballot: own, slot, asked }, node) => `${node} asks new members for promises
    Slot ${slot} is decided by new members, and no quorum of them has promised ${inBallot(own)}. It asks ${list(asked)}.`,
  proposes: ({ slot, ballot: own, value, why, reported }, node, off) => `${node} proposes “${value}” in slot ${slot}
    ${WHY[why]!(value, reported, off)} The ballot is ${ballotLabel(own)}.
    The value is chosen once a quorum has accepted it in this ballot.`,
  'window-full': ({ slot, commitUpTo, window }, node) => `${node} waits: the window is full
    Slots up to ${commitUpTo} are decided, and only ${quantity(window, 'further slot')} may be open at a time. Slot ${slot} has to wait.`,
  'waits-for-members': ({ slot, members, prepared }, node) => `${node} waits for promises of new members
    Slot ${slot} is decided by ${list(members)}. It has promises of ${list(prepared)}, which include no quorum of them.`,
  accepted: ({ from, ballot: own, slot, value, promised }, node, off) => `${node} accepts “${value}” in slot ${slot}
    ${from} proposes it with ${inBallot(own)}${besidePromise(node, own, promised)}.
    ${
      off.includes('persist-accept')
        ? 'The vote is only in memory, and a crash loses it: the rule that forces it to disk is off.'
        : 'The vote is on disk before the answer is sent.'
    }`,
  'accept-refused': ({ from, ballot: own, slot, promised }, node) => `${node} refuses a proposal of ${from}
    It is for slot ${slot} with ${inBallot(own)}, but ${node} has promised ${inBallot(promised)}, which is higher.`,
  'accept-compacted': ({ from, slot, upTo }, node) => `${node} sends ${from} its snapshot instead of a vote
    Slot ${slot} is decided, executed and compacted here. The snapshot covers all slots up to ${upTo}.`,
  'ack-not-counted': ({ from, ballot: accepted, slot, own }, node) => `${node} does not count the vote of ${from}
    The vote in slot ${slot} is of ${inBallot(accepted)}, and the proposal is of ${inBallot(own)}. Only votes of one ballot make a quorum.`,
  'ack-not-needed': ({ from, ballot: accepted, slot }, node) => `${node} does not need the vote of ${from}
    The vote is for slot ${slot} in ${inBallot(accepted)}, and ${node} is not collecting votes for that slot.`,
  chosen: ({ slot, ballot: own, value, acks, commitUpTo }, node, off) => `
    ${off.includes('count-own-ballot') || off.includes('majority-quorum') ? `${node} takes slot ${slot} for decided: “${value}”` : `Slot ${slot} is decided: “${value}”`}
    ${decidedBy(acks, own, off)}
    ${
      slot === commitUpTo + 1
        ? 'All earlier slots are decided, so it is executed.'
        : off.includes('apply-in-order')
          ? `Slot ${commitUpTo + 1} is still open, but this one is executed at once: the rule that slots are executed in order is off.`
          : `Slot ${commitUpTo + 1} is still open, and this one is executed after it.`
    }`,
  'sends-again': ({ slot, ballot: own, to }, node) => `${node} sends its proposal for slot ${slot} again
    The proposal of ${inBallot(own)} has been open for a heartbeat interval or more. It may not have reached ${list(to)}.`,
  nacked: ({ from, ballot: own, promised, lease }, node) => `
    ${from} refuses ${inBallot(own)} of ${node}
    ${
      lease
        ? `${from} is bound by a lease, or may be, and promises nothing to others until it ends.`
        : `${from} has promised ${inBallot(promised)}.`
    }`,
  'nack-ignored': ({ from, ballot: refused, own }, node) => `${node} ignores a refusal of ${from}
    It is about ${inBallot(refused)}, ${refused === own ? 'which is given up already' : own === 0 ? `and ${node} has no proposal open` : `and ${node} is at ${inBallot(own)}`}.`,
  preempted: ({ ballot: own, by, role }, node) => `${node} gives way to ${inBallot(by)}
    It was ${role === 'leading' ? 'leading' : 'preparing'} ${inBallot(own)}, which is lower.${role === 'leading' ? '\n    The next leader may still decide what it has proposed.' : ''}`,
  abandons: ({ slot, ballot: own, by, failures, pause }, node) => `${node} gives up ${inBallot(own)} in slot ${slot}
    There is a higher one, ${inBallot(by)}. ${failures === 1 ? '' : `This is failure ${failures} in a row. `}${pause === 0 ? 'It tries again at once: the rule that makes it wait is off.' : `It waits for a random time of up to ${pause} ms before it tries a higher ballot.`}`,
  'tries-again': ({ slot, ballot: own, value }, node) => `${node} tries again in slot ${slot}
    Its attempt${value === '' ? '' : ` to get “${value}” decided`} with ${inBallot(own)} did not succeed in time. It begins a higher ballot.`,
  'heartbeat-refused': ({ from, ballot: own, promised }, node) => `${node} does not follow ${from}
    The heartbeat of ${from} is of ${inBallot(own)}, and ${node} knows ${inBallot(promised)}, which is higher.
    The answer names that ballot, so that ${from} steps down.`,
  'steps-down-removed': ({ ballot: own, slot }, node) => `${node} steps down: it is no longer a member
    Other servers decide from slot ${slot} on, and no proposal of ${inBallot(own)} is open.`,
  learned: ({ slot, value, from, ballot: own, led }, node) => `${node} learns slot ${slot}: “${value}”
    ${
      own === 0
        ? `${from} sent the decided value.`
        : own !== led
          ? `${from}, leader of ${inBallot(led)}, reports that the slot is decided. ${node} takes its own vote of ${inBallot(own)} for the decided value: the rule that the vote must be of the leader’s ballot is off.`
          : `${from} reports that the slot is decided. ${node} has accepted this value in the same ballot, ${ballotLabel(own)}.`
    }`,
  'vote-is-of-another-ballot': ({ slot, own, ballot: led, value }, node) => `
    ${node} does not use its own vote in slot ${slot}
    The leader of ${inBallot(led)} reports that the slot is decided. ${node} accepted “${value}” there, but in ${inBallot(own)}, so another value may be decided.
    It has to fetch the decided value.`,
  'proposes-elsewhere': ({ slot, value, other, leader }, node) => `${node} did not get its command into slot ${slot}
    It had proposed “${value}” there for a client, but “${other}” was decided. ${leader === null ? 'It knows no leader, so the client has to ask again.' : leader === node ? 'It proposes the command again, in another slot.' : `It forwards the command to ${leader}.`}`,
  'catches-up': ({ from, fromSlot, commitUpTo }, node) => `${node} asks ${from} for missing slots
    ${from} knows all slots up to ${commitUpTo} as decided, and ${node} lacks slot ${fromSlot}.`,
  'nothing-to-tell': ({ to, fromSlot, commitUpTo }, node) => `${node} has no slots for ${to}
    ${to} asks from slot ${fromSlot} on, and ${node} knows the slots up to ${commitUpTo}.`,
  'sends-entries': ({ to, fromSlot, toSlot }, node) => `${node} sends ${to} decided values
    ${fromSlot === toSlot ? `It sends slot ${fromSlot}.` : `It sends slots ${fromSlot} to ${toSlot}.`}`,
  'sends-snapshot': ({ to, upTo, fromSlot }, node) => `${node} sends ${to} its snapshot
    ${to} needs slot ${fromSlot}, which is compacted here. The snapshot covers all slots up to ${upTo}.`,
  'snapshot-taken': ({ upTo, dropped }, node, off) => `${node} takes a snapshot up to slot ${upTo}
    It saves the state machine and the members, and removes ${quantity(dropped, 'old slot')}.${off.includes('snapshot-sessions') ? ' It does not save which commands its sessions have executed: that rule is off.' : ''}`,
  'snapshot-installed': ({ from, upTo, applied }, node) => `${node} installs the snapshot of ${from}
    It had executed the slots up to ${applied}, and now has the state after slot ${upTo}.`,
  'snapshot-ignored': ({ from, upTo, commitUpTo }, node) => `${node} does not need the snapshot of ${from}
    The snapshot covers the slots up to ${upTo}, and ${node} knows those up to ${commitUpTo}.`,
  redirected: ({ client, leader }, node) => `${node} redirects ${client}
    ${leader === null ? 'It does not lead, and knows no leader.' : `It does not lead. The leader that it knows is ${leader}.`}`,
  'already-asked': ({ client, seq, value }, node) => `${node} has this command already
    Operation ${seq} of ${client}, “${value}”, is waiting for a slot or has been proposed.`,
  'too-busy': ({ client, waiting }, node) => `${node} cannot take the command of ${client}
    ${waiting} commands are waiting for a slot already.`,
  'session-opened': ({ client, session }, node) => `${node} opens session ${session} for ${client}
    The state machine now remembers the last command of ${client} and its answer. The session has the number of its slot.`,
  'session-evicted': ({ client, session, limit }, node) => `${node} removes session ${session} of ${client}
    Only ${quantity(limit, 'session')} can be kept, and this one has not been used for the longest time.`,
  'session-unknown': ({ client, session, seq }, node) => `${node} refuses a command: unknown session
    Operation ${seq} of ${client} belongs to session ${session}, which was removed. It may have been executed before, so it is not executed now.`,
  'duplicate-answered': ({ client, session, seq }, node) => `${node} returns the stored answer to ${client}
    Operation ${seq} of session ${session} has been executed already, so it needs no slot.`,
  'duplicate-skipped': ({ client, session, seq, slot }, node) => `${node} does not execute slot ${slot} again
    Operation ${seq} of ${client} (session ${session}) was executed in an earlier slot.`,
  'duplicate-executed': ({ client, session, seq, slot }, node) => `${node} executes a command twice
    Operation ${seq} of ${client} (session ${session}) was executed in an earlier slot, and is executed again in slot ${slot}: the rule against that is off.`,
  'read-waits-for-own-ballot': ({ asker, ballot: own, maxReported, commitUpTo }, node) => `
    ${node} cannot answer the read of ${asker} yet
    ${
      maxReported > commitUpTo
        ? `It leads ${inBallot(own)} and knows the slots up to ${commitUpTo} as decided, but slots up to ${maxReported} were reported. Their commands may have been answered already.`
        : `It leads ${inBallot(own)}, but no quorum of the members of the next slot has promised that ballot.`
    }`,
  'read-round-began': ({ asker, slot, beat }, node) => `${node} checks that it still leads
    It answers the read of ${asker} as of slot ${slot}, once a quorum has answered heartbeat ${beat}.`,
  'read-confirmed': ({ asker, slot, beat }, node) => `${node} can answer the read of ${asker}
    A quorum has answered heartbeat ${beat}, which was sent after the read arrived. The answer is as of slot ${slot}.`,
  'read-unconfirmed': ({ asker, slot }, node) => `${node} answers ${asker} without a check
    The answer is as of slot ${slot}. Another server may lead by now: the rule that makes a leader check is off.`,
  'read-by-lease': ({ asker, slot, until, clock }, node, off) => `${node} answers the read of ${asker} by lease
    Its lease lasts until ${until} ms on its own clock, which is at ${clock} ms. The answer is as of slot ${slot}.${off.includes('lease-holds-promises') ? ' Another server may lead all the same: the rule that makes acceptors respect a lease is off.' : ''}`,
  'lease-expired': ({ asker, until, clock }, node) => `${node} cannot answer ${asker} by lease
    ${until === null ? 'No quorum has answered a heartbeat yet, so it has no lease.' : `Its lease ended at ${until} ms on its own clock, which is at ${clock} ms.`}`,
  'read-local': ({ client, slot, role }, node) => `${node} answers ${client} from its own state
    It has executed the slots up to ${slot}, and ${role === 'leading' ? 'another server may lead by now' : 'does not lead'}. The answer may be stale.`,
  reconfigures: ({ slot, members, from }, node) => `${node} learns of new members
    The command in slot ${slot} makes ${list(members)} the members from slot ${from} on.`,
  'configuration-in-force': ({ members, slot }, node) => `${list(members)} are the members now
    ${node} knows all slots before ${slot} as decided, and the new members decide from there on.`,
  'reconfiguration-refused': ({ client, why }, node) => `${node} refuses the change of members that ${client} asks for
    ${REFUSALS[why]!}`,
});

export const englishProperties = propertyTexts<PropertyParams>(
  {
    Agreement: `Agreement
    At most one value is ever chosen in a slot, that is, accepted by a quorum in one ballot.`,
    LogAgreement: `Log agreement
    No two servers learn different values for the same slot.`,
    PrefixExec: `Same commands in the same order
    All servers execute the same commands in the same order. Some may be further than others.`,
    ExactlyOnce: `Exactly-once execution
    A command that belongs to a session is executed in one slot only, even if it is decided in several.`,
    ReadSafety: `Linearizable reads
    A read reflects all slots that were decided when the client asked.`,
    Lease: `Only the newest leader reads by lease
    While a server answers reads by lease, no server leads a higher ballot.`,
    SlotValue: `One value per ballot and slot
    At most one value is proposed in a slot and ballot.`,
    PrepareComplete: `A new leader keeps chosen values
    If a value is chosen in a slot, every later ballot proposes that value there.`,
    VotesSafe: `Only safe values are proposed
    When a value is proposed, no other value is chosen in a lower ballot, or still can be.`,
    PromisedByQuorum: `A quorum promised the ballot of a proposal
    When a value is proposed, the promises of a quorum of the slot’s members are on disk.`,
    CommittedOnQuorum: `Decided values are on a quorum of disks
    When a leader counts a value as decided, a quorum of the slot’s members has it on disk.`,
    ConfigWindow: `Each slot is decided by its own configuration
    Slot s is decided by the members that the slots up to s − WINDOW name.`,
    NoGapApply: `Slots are executed without a gap
    A server executes slots one after the other and leaves none out.`,
    BallotOwner: `Each ballot belongs to one proposer
    A ballot is prepared only by the server that it belongs to, and not again after a restart.`,
    PromiseMonotone: `Promised ballots never decrease
    Neither the ballot that an acceptor has promised nor those of its votes ever decrease, even across crashes.`,
    VoteIsPromise: `Accepting a ballot promises it
    An acceptor that has accepted a value in a ballot has also promised that ballot.`,
    MessageOnDisk: `Promises and votes are on disk before they are sent
    A ballot, a promise or a vote is on disk before a message with it is sent.`,
    HolesFilled: `A leader leaves no gap in the log
    Every slot below the leader’s next one is decided, or a value is proposed in it.`,
    LeaderInTime: `A connected quorum elects a leader
    A quorum of servers that are up and connected has a leader in limited time.`,
    DecidedInTime: `A proposal within reach of a quorum is decided
    A proposer that is connected to a quorum gets its slots decided in limited time.`,
    Elected: `A leader was elected
    A server begins to lead.`,
    Decided: `A command was decided
    The command of a client is decided and executed.`,
    Answered: `A client was answered
    An operation of a client succeeds.`,
  },
  {
    Agreement: ({ slot, first, firstBallot, second, secondBallot }) =>
      `In slot ${slot} “${first}” was chosen in ${inBallot(firstBallot)}, and now “${second}” in ${inBallot(secondBallot)}.`,
    LogAgreement: ({ node, slot, value, first, firstValue }) =>
      `${node} learns “${value}” for slot ${slot}, for which ${first} learned “${firstValue}”.`,
    PrefixExec: ({ node, slot, value, first, firstValue }) =>
      `${node} executes “${value}” in slot ${slot}, in which ${first} executed “${firstValue}”.`,
    ExactlyOnce: ({ node, client, seq, first, again, value }) =>
      `Operation ${seq} of ${client}, “${value}”, is executed in slot ${first} and in slot ${again}, now by ${node}.`,
    ReadSafety: ({ op, node, slot, decided }) =>
      `${node} answers the read ${op} as of slot ${slot}, but slot ${decided} was decided before the client asked.`,
    Lease: ({ node, ballot: own, leader, leaderBallot }) =>
      `${node} answers a read by its lease of ${inBallot(own)}, but ${leader} already leads ${inBallot(leaderBallot)}.`,
    SlotValue: ({ slot, ballot: number, first, second, node }) =>
      `${node} proposes “${second}” in slot ${slot} with ${inBallot(number)}, with which “${first}” was proposed there before.`,
    PrepareComplete: ({ node, slot, ballot: own, value, chosen, chosenBallot }) =>
      `${node} proposes “${value}” in slot ${slot} with ${inBallot(own)}, but “${chosen}” was chosen there in ${inBallot(chosenBallot)}.`,
    VotesSafe: ({ node, slot, ballot: own, value, other, otherBallot, could }) =>
      `${node} proposes “${value}” in slot ${slot} with ${inBallot(own)}, but “${other}” of ${inBallot(otherBallot)} is chosen or still can be: ${list(could)} have accepted it, or still can.`,
    PromisedByQuorum: ({ node, slot, ballot: own, promised, members }) =>
      `${node} proposes in slot ${slot} with ${inBallot(own)}. Its members are ${list(members)}, and the promises on disk are those of ${list(promised)}: no quorum.`,
    CommittedOnQuorum: ({ slot, ballot: own, value, holders, members }) =>
      `“${value}” is counted as decided in slot ${slot} with ${inBallot(own)}. The members are ${list(members)}, and the votes on disk are those of ${list(holders)}: no quorum.`,
    ConfigWindow: ({ slot, members, expected, config }) =>
      `Slot ${slot} was decided by ${list(members)}, but ${config === 0 ? 'the first configuration' : `the configuration of slot ${config}`} makes ${list(expected)} its members.`,
    NoGapApply: ({ node, slot, after }) => `${node} executes slot ${slot} after slot ${after}.`,
    BallotOwner: ({ ballot: number, slot, node, first, again }) => {
      const where = slot === null ? '' : ` for slot ${slot}`;
      return again
        ? `${node} prepares ${inBallot(number)}${where}, which it used before its restart.`
        : `${node} prepares ${inBallot(number)}${where}, which belongs to ${first}.`;
    },
    PromiseMonotone: ({ node, what, slot, before, after }) => {
      const where = slot === null ? '' : ` in slot ${slot}`;
      return what === 'promise'
        ? `${node} had promised ${inBallot(before)}${where}, and its promise is now of ${inBallot(after)}.`
        : `${node} had accepted a value in ${inBallot(before)}${where}, and its vote is now of ${inBallot(after)}.`;
    },
    VoteIsPromise: ({ node, slot, vote, promised }) =>
      `${node} accepts a value of ${inBallot(vote)} in slot ${slot}, but its promise is still of ${inBallot(promised)}.`,
    MessageOnDisk: ({ node, to, message, slot, ballot: spoken, disk }) =>
      `${node} sends ${to} ${message} with ${inBallot(spoken)}${slot === null ? '' : ` for slot ${slot}`}, but on its disk is ${inBallot(disk)}.`,
    HolesFilled: ({ node, ballot: own, slot, nextSlot }) =>
      `${node}, leader of ${inBallot(own)}, is at slot ${nextSlot} and has proposed nothing in slot ${slot}, so later slots cannot be executed.`,
    LeaderInTime: ({ group, since }) =>
      `${list(group)} are connected and a quorum, but have had no leader for ${since} ms.`,
    DecidedInTime: ({ node, slot, since }) =>
      `${node} has something to decide in slot ${slot} and is connected to a quorum, but the slot has been open for ${since} ms.`,
    Elected: ({ leader, ballot: own }) => `${leader} leads ${inBallot(own)}.`,
    Decided: ({ node, slot, value }) => `${node} executes “${value}” of slot ${slot}.`,
    Answered: ({ op }) => `Operation ${op} is answered.`,
  },
);
