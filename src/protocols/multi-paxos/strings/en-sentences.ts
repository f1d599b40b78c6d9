/** English explanations of notes, and the descriptions and violation messages of properties. */
import { plural, quantity } from '#base/english.ts';
import { ifCurrent } from '#model/strings/en-phrases.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/node/rules.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { inBallot } from '#protocols/shared/kit/strings/en-ballot-phrases.ts';
import { propertyTexts, noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { PropertyParams } from '#protocols/multi-paxos/verify/properties.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import { changedTooLate, wrongValue } from '#protocols/shared/client/strings/en-violations.ts';

type Off = readonly MultiPaxosRule[];

/** `slot 4`, `slots 4 and 6`. */
export function slots(numbers: readonly number[]): string {
  return `${plural(numbers.length, 'slot')} ${list(numbers)}`;
}

/** Describes the slots that a phase 1 covers: one, or all from some slot on. */
function scope(fromSlot: number, toSlot: number | null): string {
  return toSlot === null ? `all slots from ${fromSlot} onwards` : `slot ${toSlot}`;
}

/** Describes what a promise guarantees under the rules that are on. */
function bound(fromSlot: number, toSlot: number | null, off: Off): string {
  if (off.includes('accept-not-below-promise'))
    return 'It may still accept lower ballots, because the rule against that is off.';
  return off.includes('promise-covers-all-slots') && toSlot === null
    ? 'The promise covers only the slots that it knows about, because the rule that extends it to all slots is off.'
    : `From now on it rejects lower ballots for ${scope(fromSlot, toSlot)}.`;
}

/** Describes the votes that an acceptor reports with its promise. */
function reports(votes: readonly (readonly [slot: number, ballot: number, value: string])[]): string {
  if (votes.length === 0) return 'It reports no votes.';
  const shown = votes.slice(0, 4).map(([slot, number, value]) => `“${value}” in slot ${slot}, ${inBallot(number)}`);
  return `It reports its votes: ${shown.join('; ')}${votes.length > 4 ? `; and ${votes.length - 4} more` : ''}.`;
}

const WHY: { readonly [why: string]: (value: string, reported: number, off: Off) => string } = {
  new: (value, _reported, off) =>
    value === 'no-op'
      ? 'No commands are waiting, so a no-op fills the slot.'
      : off.includes('adopt-reported')
        ? 'This is a client’s command. Reported votes are ignored, because the rule to adopt them is off.'
        : 'No vote was reported for this slot, so it is free for a client’s command.',
  adopted: (_value, reported, off) =>
    off.includes('adopt-highest')
      ? `A vote for this value in ${inBallot(reported)} was reported. There may be a vote in a higher ballot, but the rule to adopt the highest is off.`
      : `A vote for this value in ${inBallot(reported)} was reported. The value may already be chosen, so it must be proposed again.`,
  hole: () =>
    'It has no value for this slot, but later slots are in use. A no-op fills the gap, so that they can be executed.',
  fill: () => 'A membership change takes effect at a later slot. No commands are waiting, so a no-op fills this one.',
};

/** Explains why a server considers a slot decided. */
function decidedBy(acks: readonly string[], ballot: number, off: Off): string {
  if (off.includes('count-own-ballot'))
    return `It adds up the votes from ${list(acks)} across ballots, because the rule that votes must share a ballot is off.`;
  return off.includes('majority-quorum')
    ? `${list(acks)} accepted it in ${inBallot(ballot)}. Half of the members are enough, because the majority rule is off.`
    : `${list(acks)} accepted it in ${inBallot(ballot)}, and they form a quorum.`;
}

/** Describes how an accepted ballot relates to the acceptor's promise. */
function besidePromise(node: string, ballot: number, promised: number): string {
  if (promised > ballot)
    return `. ${node} has promised ${inBallot(promised)}, which is higher, but the rule that would reject the proposal is off`;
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
      promised === 0 ? 'no promise covering all slots' : `its promise of ${inBallot(promised)}`,
      quantity(accepted, 'vote'),
      ...(upTo > 0 ? [`a snapshot up to slot ${upTo}`] : []),
    ])}. It has to relearn which later slots are decided.`,
  prepares: ({ ballot: own, fromSlot, toSlot, asked }, node) => `
    ${node} prepares ${inBallot(own)} for ${scope(fromSlot, toSlot)}
    It promises this ballot itself and ${asked.length === 0 ? 'has no other server to ask' : `asks ${list(asked)} for a promise`}.
    Once a quorum has promised, it may propose in ${toSlot === null ? 'all these slots' : 'this slot'}.`,
  'campaign-waits': ({ left }, node) => `${node} does not prepare a ballot yet
    It may be bound by a leader’s lease for another ${left} ms. Until then it cannot promise any other ballot, even its own.`,
  promised: ({ to, ballot: own, before, fromSlot, toSlot, votes, snapshot }, node, off) => `
    ${node} promises ${inBallot(own)} to ${to}
    ${before === 0 ? 'It remembers no earlier promise.' : before === own ? 'It has already promised this ballot.' : `It had previously promised ${inBallot(before)}.`} ${bound(fromSlot, toSlot, off)} ${reports(votes)}${snapshot > 0 ? ` ${to} is behind, so it also gets the snapshot up to slot ${snapshot}.` : ''}
    ${
      off.includes('persist-promise')
        ? 'The promise is only in memory, so a crash loses it. The rule that syncs it to disk is off.'
        : 'The promise is on disk before the reply is sent.'
    }`,
  'prepare-refused': ({ from, ballot: asked, promised, slot }, node) => `
    ${node} refuses to promise ${inBallot(asked)} to ${from}
    It has promised ${inBallot(promised)}${slot === null ? '' : ` for slot ${slot}`}, which is higher.
    Its reply includes that ballot, so ${from} can start a higher one.`,
  'prepare-refused-lease': ({ from, ballot: asked, leader, left }, node) => `${node} refuses because of a lease
    ${from} asks for a promise of ${inBallot(asked)}, but ${leader === 0 ? `${node} has restarted and may be bound by an earlier lease` : `${node} has heard from the leader of ${inBallot(leader)} recently`}. It makes no other promises for another ${left} ms.`,
  'promise-counted': ({ from, ballot: own, promises, votes }, node) => `${node} counts the promise from ${from}
    The promise is for ${inBallot(own)} and reports ${quantity(votes, 'vote')}. ${node} now has promises from ${list(promises)}.`,
  'promise-not-counted': ({ from, ballot: promised, own }, node) => `${node} does not count the promise from ${from}
    ${
      own === promised
        ? 'The promise was already counted, or phase 1 of that ballot is over.'
        : `The promise is for ${inBallot(promised)}, and ${node} ${own === 0 ? 'is not collecting promises' : `is at ${inBallot(own)}`}.`
    }`,
  leads: (
    { ballot: own, promises, fromSlot, reported, maxReported },
    node,
    off,
  ) => `${node} becomes the leader with ${inBallot(own)}
    ${list(promises)} promised, and they form a quorum. From slot ${fromSlot} onwards, they reported ${reported.length === 0 ? 'no votes' : `votes in ${slots(reported)}`}.${off.length === 0 ? ' Every value that may be chosen is among those reported.' : ''}
    ${
      maxReported >= fromSlot
        ? `It first proposes in the slots up to ${maxReported}, and then new commands.`
        : 'It can now propose client commands without another phase 1.'
    }`,
  'claims-lead': ({ ballot: own }, node) => `${node} becomes the leader with ${inBallot(own)}
    It has not heard from another leader. In this variant, the leader is just the sole proposer: every slot still needs its own phase 1.`,
  'asks-new-members': ({ ballot: own, slot, asked }, node) => `${node} asks new members for promises
    Slot ${slot} is decided by new members, and no quorum of them has promised ${inBallot(own)}. It asks ${list(asked)}.`,
  proposes: ({ slot, ballot: own, value, why, reported }, node, off) => `${node} proposes “${value}” in slot ${slot}
    ${WHY[why]!(value, reported, off)} The ballot is ${ballotLabel(own)}.
    The value is chosen once a quorum has accepted it in this ballot.`,
  'window-full': ({ slot, commitUpTo, window }, node) => `${node} waits: the window is full
    Slots up to ${commitUpTo} are decided, and only ${quantity(window, 'more slot')} may be open at a time. Slot ${slot} has to wait.`,
  'waits-for-members': ({ slot, members, prepared }, node) => `${node} waits for promises from new members
    Slot ${slot} is decided by ${list(members)}. The promises so far, from ${list(prepared)}, are not a quorum of those members.`,
  accepted: ({ from, ballot: own, slot, value, promised }, node, off) => `${node} accepts “${value}” in slot ${slot}
    ${from} proposes it with ${inBallot(own)}${besidePromise(node, own, promised)}.
    ${
      off.includes('persist-accept')
        ? 'The vote is only in memory, so a crash loses it. The rule that syncs it to disk is off.'
        : 'The vote is on disk before the reply is sent.'
    }`,
  'accept-refused': ({ from, ballot: own, slot, promised }, node) => `${node} rejects a proposal from ${from}
    It is for slot ${slot} with ${inBallot(own)}, but ${node} has promised ${inBallot(promised)}, which is higher.`,
  'accept-compacted': ({ from, slot, upTo }, node) => `${node} sends ${from} its snapshot instead of a vote
    Slot ${slot} has already been decided, executed and compacted. The snapshot covers all slots up to ${upTo}.`,
  'ack-not-counted': ({ from, ballot: accepted, slot, own }, node) => `${node} does not count the vote from ${from}
    The vote in slot ${slot} is for ${inBallot(accepted)}, but the proposal is in ${inBallot(own)}. A quorum must vote in the same ballot.`,
  'ack-not-needed': ({ from, ballot: accepted, slot }, node) => `${node} does not need the vote from ${from}
    The vote is for slot ${slot} in ${inBallot(accepted)}, and ${node} is not collecting votes for that slot.`,
  chosen: ({ slot, ballot: own, value, acks, commitUpTo }, node, off) => `
    ${off.includes('count-own-ballot') || off.includes('majority-quorum') ? `${node} treats slot ${slot} as decided: “${value}”` : `Slot ${slot} is decided: “${value}”`}
    ${decidedBy(acks, own, off)}
    ${
      slot === commitUpTo + 1
        ? 'All earlier slots are decided, so it is executed.'
        : off.includes('apply-in-order')
          ? `Slot ${commitUpTo + 1} is still open, but this one is executed immediately, because the rule to execute in order is off.`
          : `Slot ${commitUpTo + 1} is still open, so this one has to wait for it.`
    }`,
  'sends-again': ({ slot, ballot: own, to }, node) => `${node} resends its proposal for slot ${slot}
    The proposal in ${inBallot(own)} has been open for a heartbeat interval or more. It may not have reached ${list(to)}.`,
  nacked: ({ from, ballot: own, promised, lease }, node) => `
    ${from} rejects ${node}’s ${inBallot(own)}
    ${
      lease
        ? `${from} may be bound by a lease, and makes no other promises until it expires.`
        : `${from} has promised ${inBallot(promised)}.`
    }`,
  'nack-ignored': ({ from, ballot: refused, own }, node) => `${node} ignores a rejection from ${from}
    It is for ${inBallot(refused)}, ${refused === own ? 'which was already abandoned' : own === 0 ? `and ${node} has no open proposal` : `and ${node} is at ${inBallot(own)}`}.`,
  preempted: ({ ballot: own, by, role }, node) => `${node} gives way to ${inBallot(by)}
    It was ${role === 'leading' ? 'the leader with' : 'preparing'} ${inBallot(own)}, which is lower.${role === 'leading' ? '\n    The next leader may still decide what it has proposed.' : ''}`,
  abandons: ({ slot, ballot: own, by, failures, pause }, node) => `${node} gives up ${inBallot(own)} in slot ${slot}
    It was preempted by ${inBallot(by)}. ${failures === 1 ? '' : `It has failed ${failures} times in a row. `}${pause === 0 ? 'It retries immediately, because the back-off rule is off.' : `It waits for a random time of up to ${pause} ms before it tries a higher ballot.`}`,
  'tries-again': ({ slot, ballot: own, value }, node) => `${node} tries again in slot ${slot}
    Its attempt${value === '' ? '' : ` to get “${value}” decided`} with ${inBallot(own)} did not succeed in time. It starts a higher ballot.`,
  'heartbeat-refused': ({ from, ballot: own, promised }, node) => `${node} does not follow ${from}
    ${from}’s heartbeat carries ${inBallot(own)}, but ${node} has seen ${inBallot(promised)}, which is higher.
    The reply includes that ballot, so ${from} will step down.`,
  'steps-down-removed': ({ ballot: own, slot }, node) => `${node} steps down: it is no longer a member
    Other servers decide from slot ${slot} onwards, and it has no open proposals in ${inBallot(own)}.`,
  'steps-down-overruled': (
    { ballot: own, slot, compacted },
    node,
  ) => `${node} steps down: slot ${slot} is already decided
    ${compacted ? 'The snapshot does not say whether its own proposal was chosen.' : 'Its own proposal was not chosen.'} If it kept leading with ${inBallot(own)}, its followers would take that proposal as decided.`,
  learned: ({ slot, value, from, ballot: own, led }, node) => `${node} learns slot ${slot}: “${value}”
    ${
      own === 0
        ? `${from} sent the decided value.`
        : own !== led
          ? `${from}, leader of ${inBallot(led)}, reports that the slot is decided. ${node} treats its own vote from ${inBallot(own)} as the decided value, because the rule that the ballots must match is off.`
          : `${from} reports that the slot is decided. ${node} has accepted this value in the same ballot, ${ballotLabel(own)}.`
    }`,
  'vote-is-of-another-ballot': ({ slot, own, ballot: led, value }, node) => `
    ${node} does not use its own vote in slot ${slot}
    The leader of ${inBallot(led)} reports that the slot is decided. ${node} accepted “${value}” there, but in ${inBallot(own)}, so a different value may have been decided.
    It has to fetch the decided value.`,
  'proposes-elsewhere': ({ slot, value, other, leader }, node) => `${node} did not get its command into slot ${slot}
    It had proposed “${value}” there for a client, but “${other}” was decided. ${leader === null ? 'It knows of no leader, so the client has to retry.' : leader === node ? 'It proposes the command again, in another slot.' : `It forwards the command to ${leader}.`}`,
  'catches-up': ({ from, fromSlot, commitUpTo }, node) => `${node} asks ${from} for missing slots
    ${from} has all decisions up to slot ${commitUpTo}, but ${node} is missing slot ${fromSlot}.`,
  'nothing-to-tell': ({ to, fromSlot, commitUpTo }, node) => `${node} has no slots for ${to}
    ${to} asks for slots from ${fromSlot} onwards, but ${node} has decisions only up to slot ${commitUpTo}.`,
  'sends-entries': ({ to, fromSlot, toSlot }, node) => `${node} sends ${to} decided values
    ${fromSlot === toSlot ? `It sends slot ${fromSlot}.` : `It sends slots ${fromSlot} to ${toSlot}.`}`,
  'sends-snapshot': ({ to, upTo, fromSlot }, node) => `${node} sends ${to} its snapshot
    ${to} needs slot ${fromSlot}, which has been compacted. The snapshot covers all slots up to ${upTo}.`,
  'snapshot-taken': ({ upTo, dropped }, node, off) => `${node} takes a snapshot up to slot ${upTo}
    It saves the state machine and the members${dropped === 0 ? '' : `, and removes ${quantity(dropped, 'old slot')}`}.${off.includes('snapshot-sessions') ? ' It does not save which commands its sessions have executed, because that rule is off.' : ''}`,
  'snapshot-installed': ({ from, upTo, applied }, node) => `${node} installs the snapshot from ${from}
    It had executed the slots up to ${applied}, and now has the state after slot ${upTo}.`,
  'snapshot-ignored': ({ from, upTo, commitUpTo }, node) => `${node} does not need the snapshot from ${from}
    The snapshot covers the slots up to ${upTo}, but ${node} already has decisions up to slot ${commitUpTo}.`,
  redirected: ({ client, leader }, node) => `${node} redirects ${client}
    ${leader === null ? 'It is not the leader and does not know who is.' : `It is not the leader. As far as it knows, ${leader} is.`}`,
  'already-asked': ({ client, seq, value }, node) => `${node} already has this command
    ${client}’s operation ${seq}, “${value}”, is waiting for a slot or has been proposed.`,
  'too-busy': ({ client, waiting }, node) => `${node} is too busy for ${client}’s command
    ${waiting} commands are already waiting for a slot.`,
  'session-opened': ({ client, session }, node) => `${node} opens session ${session} for ${client}
    The state machine now remembers ${client}’s last command and its result. The session ID is the slot number.`,
  'session-evicted': ({ client, session, limit }, node) => `${node} evicts ${client}’s session ${session}
    Only ${quantity(limit, 'session')} can be kept, and this one is the least recently used.`,
  'session-unknown': ({ client, session, seq }, node) => `${node} rejects a command: unknown session
    ${client}’s operation ${seq} belongs to session ${session}, which was evicted. It may have been executed before, so it is not executed now.`,
  'duplicate-answered': ({ client, session, seq }, node) => `${node} returns the cached result to ${client}
    Operation ${seq} of session ${session} has already been executed, so it needs no slot.`,
  'duplicate-skipped': ({ client, session, seq, slot }, node) => `${node} does not execute slot ${slot} again
    ${client}’s operation ${seq} (session ${session}) was executed in an earlier slot.`,
  'duplicate-executed': ({ client, session, seq, slot }, node) => `${node} executes a command twice
    ${client}’s operation ${seq} (session ${session}) was executed in an earlier slot, and is executed again in slot ${slot}, because the rule against that is off.`,
  'read-waits-for-own-ballot': ({ asker, ballot: own, maxReported, commitUpTo }, node) => `
    ${node} cannot serve ${asker}’s read yet
    ${
      maxReported > commitUpTo
        ? `It is the leader with ${inBallot(own)} and has decisions up to slot ${commitUpTo}, but votes were reported up to slot ${maxReported}. Those commands may already have been acknowledged.`
        : `It is the leader with ${inBallot(own)}, but no quorum of the next slot’s members has promised that ballot.`
    }`,
  'read-round-began': ({ asker, slot, beat }, node) => `${node} checks that it is still the leader
    It will serve ${asker}’s read as of slot ${slot} once a quorum has acknowledged heartbeat ${beat}.`,
  'read-confirmed': ({ asker, slot, beat }, node) => `${node} can serve ${asker}’s read
    A quorum has acknowledged heartbeat ${beat}, which was sent after the read arrived. The result reflects slot ${slot}.`,
  'read-unconfirmed': ({ asker, slot }, node) => `${node} serves ${asker}’s read without a check
    The result reflects slot ${slot}. There may be a newer leader, but the rule that checks for one is off.`,
  'read-by-lease': ({ asker, slot, until, clock }, node, off) => `${node} serves ${asker}’s read under its lease
    Its lease lasts until ${until} ms on its own clock, which now shows ${clock} ms. The result reflects slot ${slot}.${off.includes('lease-holds-promises') ? ' There may still be a newer leader, because the rule that makes acceptors respect a lease is off.' : ''}`,
  'lease-expired': ({ asker, until, clock }, node) => `${node} has no lease for ${asker}’s read
    ${until === null ? 'No quorum has acknowledged a heartbeat yet, so it has no lease.' : `Its lease expired at ${until} ms on its own clock, which now shows ${clock} ms.`}`,
  'read-local': ({ client, slot, role }, node) => `${node} serves ${client} from its local state
    It has executed the slots up to ${slot}, and ${role === 'leading' ? 'there may be a newer leader' : 'is not the leader'}. The result may be stale.`,
  reconfigures: ({ slot, members, from }, node) => `${node} learns of new members
    The command in slot ${slot} makes ${list(members)} the members from slot ${from} on.`,
  'configuration-in-force': ({ members, slot }, node) => `${list(members)} are the members now
    ${node} has all decisions before slot ${slot}. The new members decide from that slot onwards.`,
  'admin-repeated': ({ client, seq, latest }, node) => `${node} does not execute this copy of ${client}’s command ${seq}
    It already has a record of ${latest === seq ? 'that command' : `${client}’s later command ${latest}`}.`,
  'informs-members': ({ members, upTo }, node) => `${node} sends its snapshot to ${list(members)}
    It is no longer a member and hears from no leader. The members may not know of the change, so it sends them all slots up to ${upTo}.`,
  'sends-new-members': ({ to, upTo }, node) => `${node} sends ${to} its snapshot
    The heartbeat from ${to} reports only slots from before a membership change. The snapshot has the new members and covers all slots up to ${upTo}.`,
  'reconfiguration-outdated': ({ client, slot, members }, node) => `${node} skips the membership change in slot ${slot}
    Its proposer took the members to be ${list(members)}, so it could undo another change. ${client} has to try again.`,
  'reconfiguration-refused': ({ client, why }, node) => `${node} rejects ${client}’s membership change
    ${REFUSALS[why]!}`,
});

export const englishProperties = propertyTexts<PropertyParams>(
  {
    Agreement: `Agreement
    At most one value is ever chosen in a slot. A value is chosen when a quorum accepts it in one ballot.`,
    LogAgreement: `Log agreement
    No two servers learn different values for the same slot.`,
    PrefixExec: `Same commands in the same order
    All servers execute the same commands in the same order. Some may lag behind others.`,
    ExactlyOnce: `Exactly-once execution
    A membership change or a command that belongs to a session is executed in one slot only, even if it is decided in several.`,
    ReadSafety: `Linearizable reads
    A read reflects all slots that were decided when the client sent it.`,
    Lease: `Only the newest leader serves lease reads
    While a server serves reads under a lease, there is no leader with a higher ballot.`,
    SlotValue: `One value per ballot and slot
    At most one value is proposed for each slot in each ballot.`,
    PrepareComplete: `A new leader keeps chosen values
    If a value is chosen in a slot, every later ballot proposes that value there.`,
    VotesSafe: `Only safe values are proposed
    When a value is proposed, no other value has been or can still be chosen in a lower ballot.`,
    PromisedByQuorum: `Proposals are backed by a quorum of promises
    When a value is proposed, a quorum of the slot’s members has a promise for its ballot on disk.`,
    CommittedOnQuorum: `Decided values are on a quorum of disks
    When a leader counts a value as decided, a quorum of the slot’s members has it on disk.`,
    ConfigWindow: `Each slot is decided by its own configuration
    Slot s is decided by the configuration in effect after slot s − WINDOW.`,
    NoGapApply: `Slots are executed without a gap
    A server executes slots in order and never skips one.`,
    BallotOwner: `Each ballot belongs to one proposer
    A ballot is prepared only by its owner, and is never reused after a restart.`,
    PromiseMonotone: `Promised ballots never decrease
    An acceptor’s promised ballot and the ballots of its votes never decrease, even across crashes.`,
    VoteIsPromise: `Accepting a ballot promises it
    An acceptor that has accepted a value in a ballot has also promised that ballot.`,
    MessageOnDisk: `Promises and votes are on disk before they are sent
    A ballot, a promise or a vote is on disk before any message that contains it is sent.`,
    HolesFilled: `A leader leaves no gap in the log
    Every slot below the leader’s next one is either decided or has a proposal.`,
    LeaderInTime: `A connected quorum elects a leader
    A quorum of servers that are up and connected elects a leader within a bounded time.`,
    DecidedInTime: `Proposals that can reach a quorum are decided
    A proposer that is connected to a quorum gets its slots decided within a bounded time.`,
    Elected: `A leader was elected
    A server became the leader.`,
    Decided: `A command was decided
    A client’s command was decided and executed.`,
    Answered: `A client request succeeded
    A client operation completed successfully.`,
  },
  {
    Agreement: ({ slot, first, firstBallot, second, secondBallot }) =>
      `In slot ${slot} “${first}” was chosen in ${inBallot(firstBallot)}, and now “${second}” in ${inBallot(secondBallot)}.`,
    LogAgreement: ({ node, slot, value, first, firstValue }) =>
      `${node} learns “${value}” for slot ${slot}, but ${first} learned “${firstValue}”.`,
    PrefixExec(params) {
      if ('expected' in params) return wrongValue(params);
      const { node, slot, value, first, firstValue } = params;
      return `${node} executes “${value}” in slot ${slot}, but ${first} executed “${firstValue}” there.`;
    },
    ExactlyOnce: ({ node, client, seq, first, again, value }) =>
      first === null
        ? changedTooLate(node, client, seq, value)
        : `${node} executes ${client}’s operation ${seq}, “${value}”, in slot ${again}, but it was already executed in slot ${first}.`,
    ReadSafety(params) {
      if ('expected' in params) return wrongValue(params);
      const { op, node, slot, decided, isCurrent } = params;
      return `${node} serves read ${op} as of slot ${slot}, but slot ${decided} was decided before the client sent it.${ifCurrent(isCurrent)}`;
    },
    Lease: ({ node, ballot: own, leader, leaderBallot }) =>
      `${node} serves a read under its lease from ${inBallot(own)}, but ${leader} is already the leader with ${inBallot(leaderBallot)}.`,
    SlotValue: ({ slot, ballot: number, first, second, node }) =>
      `${node} proposes “${second}” in slot ${slot} with ${inBallot(number)}, but “${first}” was already proposed there in the same ballot.`,
    PrepareComplete: ({ node, slot, ballot: own, value, chosen, chosenBallot }) =>
      `${node} proposes “${value}” in slot ${slot} with ${inBallot(own)}, but “${chosen}” was chosen there in ${inBallot(chosenBallot)}.`,
    VotesSafe: ({ node, slot, ballot: own, value, other, otherBallot, could }) =>
      `${node} proposes “${value}” in slot ${slot} with ${inBallot(own)}, but “${other}” from ${inBallot(otherBallot)} is chosen or still can be: ${list(could)} have accepted it, or still can.`,
    PromisedByQuorum: ({ node, slot, ballot: own, promised, members }) =>
      `${node} proposes in slot ${slot} with ${inBallot(own)}. The slot’s members are ${list(members)}, but the promises on disk (${list(promised)}) are not a quorum.`,
    CommittedOnQuorum: ({ slot, ballot: own, value, holders, members }) =>
      `“${value}” is counted as decided in slot ${slot} with ${inBallot(own)}. The members are ${list(members)}, but the votes on disk (${list(holders)}) are not a quorum.`,
    ConfigWindow: ({ slot, members, expected, config }) =>
      `Slot ${slot} was decided by ${list(members)}, but ${config === 0 ? 'the initial configuration' : `the configuration of slot ${config}`} makes ${list(expected)} its members.`,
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
        ? `${node} had promised ${inBallot(before)}${where}, but its promise is now for ${inBallot(after)}.`
        : `${node} had accepted a value in ${inBallot(before)}${where}, but its vote is now in ${inBallot(after)}.`;
    },
    VoteIsPromise: ({ node, slot, vote, promised }) =>
      `${node} accepts a value in ${inBallot(vote)} in slot ${slot}, but its promise is still for ${inBallot(promised)}.`,
    MessageOnDisk: ({ node, to, message, slot, ballot: spoken, disk }) =>
      `${node} sends ${message} to ${to} with ${inBallot(spoken)}${slot === null ? '' : ` for slot ${slot}`}, but its disk has ${inBallot(disk)}.`,
    HolesFilled: ({ node, ballot: own, slot, nextSlot }) =>
      `${node}, leader of ${inBallot(own)}, is at slot ${nextSlot} and has proposed nothing in slot ${slot}, so later slots cannot be executed.`,
    LeaderInTime: ({ group, since }) =>
      `${list(group)} are connected and form a quorum, but have had no leader for ${since} ms.`,
    DecidedInTime: ({ node, slot, since }) =>
      `${node} has a value for slot ${slot} and is connected to a quorum, but the slot has been open for ${since} ms.`,
    Elected: ({ leader, ballot: own }) => `${leader} is the leader with ${inBallot(own)}.`,
    Decided: ({ node, slot, value }) => `${node} executes “${value}” in slot ${slot}.`,
    Answered: ({ op }) => `Operation ${op} succeeded.`,
  },
);
