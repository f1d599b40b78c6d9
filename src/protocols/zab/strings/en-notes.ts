/** English explanations for the why card. */
import { plural, quantity } from '#base/english.ts';
import { allOn, noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import { isEpochStart, NO_ZXID, type Zxid } from '#protocols/zab/node/zxid.ts';
import { DOING, historyEnd, following, list, transactions, vote, zxid, zxids } from './en-phrases.ts';

const ACK_NOT_COUNTED = {
  committed: 'The transaction is already committed.',
  observer: 'Observers are not part of a quorum.',
  unknown: 'It is not one of the outstanding proposals.',
} as const;

type Off = readonly ZabRule[];

/** True if the rules ensure that the history is on disk before a learner acknowledges it. */
const historyFirst = (off: Off) =>
  allOn(off, 'ack-newleader-after-txns', 'current-epoch-after-txns', 'persist-snapshot');

export const englishNotes = noteTexts<NoteParams, ZabRule>({
  // Elections and connections
  restarted: ({ acceptedEpoch, currentEpoch, lastZxid, snapshotZxid }, node) => `${node} starts and looks for a leader
    Its disk has acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch} and ${lastZxid === NO_ZXID ? 'no transactions' : `transactions up to ${zxid(lastZxid)}`}${snapshotZxid > 0 ? `, with a snapshot at ${zxid(snapshotZxid)}` : ''}. Everything that was only in memory is lost.
    It does not know which of its last transactions are committed. It has to learn that from a leader.`,
  'cannot-start': ({ acceptedEpoch, currentEpoch, lastZxid }, node) => `${node} refuses to start
    Its files contradict each other: transactions up to ${zxid(lastZxid)}, currentEpoch ${currentEpoch}, acceptedEpoch ${acceptedEpoch}. The epoch of the last transaction must not exceed currentEpoch, and currentEpoch must not exceed acceptedEpoch.
    An operator has to repair its disk.`,
  'looks-for-leader': ({ round, zxid: last, peerEpoch, wait }, node) => `${node} looks for a leader in round ${round}
    It starts by voting for itself, ${vote(node, peerEpoch, last)}, ${wait === undefined ? 'and sends its vote to all voters' : `but waits ${wait} ms before it sends its vote`}.
    It changes its vote whenever it receives a better one.`,
  'notifies-again': ({ round, leader, next }, node) => `${node} resends its vote
    It has found no leader in round ${round}, and the others may not have its vote for ${leader}. It will wait ${next} ms before the next retry.`,
  'newer-round': ({ adopts, from, leader, zxid: last, peerEpoch, round, ownRound }, node) => `
    ${node} moves to round ${round}
    ${from} votes for ${vote(leader, peerEpoch, last)} in round ${round}; ${node} was in round ${ownRound}. It discards the votes from its old round and starts with ${adopts ? `${from}’s vote, which is better than its own` : 'a vote for itself, which is better'}.`,
  'stays-in-round': ({ from, round, ownRound, leader }, node) => `${node} stays in round ${ownRound}
    ${from} is in round ${round}, but has no better vote, and ${leader} has a quorum without it.`,
  'older-round': ({ from, leader, round, ownRound }, node) => `${node} ignores ${from}’s vote from an old round
    ${from} votes for ${leader} in round ${round}, but ${node} is in round ${ownRound}.
    ${from} will move to round ${ownRound} when it learns of that round.`,
  'better-vote': ({ from, leader, zxid: last, peerEpoch, round, ownLeader, ownZxid, ownPeerEpoch }, node, off) => `
    ${node} now votes for ${leader}
    ${from} votes for ${vote(leader, peerEpoch, last)}; ${node} voted for ${vote(ownLeader, ownPeerEpoch, ownZxid)}. ${because(peerEpoch, last, ownPeerEpoch, ownZxid, off)}
    It sends its new vote in round ${round} to all voters.`,
  'answers-worse-vote': ({ to, leader }, node) => `${node} responds to ${to} with a better vote
    ${to} may have missed its vote for ${leader}. ZooKeeper resends a vote when a connection opens instead.`,
  'vote-recorded': ({ from, leader, zxid: last, peerEpoch, round, ownLeader, supporters }, node) => `
    ${node} records a vote from ${from}
    In round ${round}, ${from} votes for ${vote(leader, peerEpoch, last)}. ${node} votes for ${ownLeader}${supporters.length === 0 ? '' : `. Votes for ${ownLeader} so far: ${list(supporters)}`}.`,
  'waits-for-better-vote': ({ leader, supporters, wait }, node) => `${node} has a quorum for ${leader}
    ${list(supporters)} vote for ${leader}. A better vote may still arrive, so ${node} waits ${wait} ms.`,
  'wait-over-no-quorum': ({ leader, supporters }, node) => `${node} no longer has a quorum
    A vote changed while it was waiting, and only ${list(supporters)} still vote for ${leader}.`,
  elected: ({ leader, zxid: last, peerEpoch, round, supporters }, node, off) => `
    ${leader === node ? `${node} is elected` : `${node} follows ${leader}`}
    In round ${round}, a quorum (${list(supporters)}) votes for ${vote(leader, peerEpoch, last)}${allOn(off, 'finalize-wait') ? ', and no better vote has arrived' : ''}.
    ${leader === node ? 'It cannot serve clients until a quorum has connected and accepted its epoch and history.' : `It connects to ${leader}.`}`,
  'joins-ensemble': ({ leader, peerEpoch, round, ownRound, supporters }, node) => `
    ${node} joins the ensemble led by ${leader}
    A quorum (${list(supporters)}) already has ${leader} as its leader in epoch ${peerEpoch}, and ${leader} itself confirms that. ${round === ownRound ? `They decided in round ${round}` : `They decided in round ${round}, so ${node} abandons round ${ownRound}`}. No new election is needed.`,
  'established-vote-recorded': ({ from, leader, peerEpoch, round, state, supporters, leading }, node) => `
    ${node} learns that ${from} ${state === 'LEADING' ? 'is the leader' : `follows ${leader}`}
    ${from} chose ${leader} with epoch ${peerEpoch} in round ${round}. ${node} counts ${list(supporters)} for that vote${leading ? '' : `, but ${leader} itself has not yet confirmed that it is the leader`}.`,
  'answers-looking': ({ to, leader, round, state }, node) =>
    state === 'LOOKING'
      ? `${node} sends its vote to ${to}
    Both are looking for a leader. ${node} replies with its current vote: ${leader}, in round ${round}.`
      : `${node} tells ${to} who the leader is
    ${to} was looking for a leader when it sent its vote. ${node} ${DOING[state]}, so it replies with the winning vote: ${leader}, in round ${round}.`,
  'notification-ignored': ({ from, state, role }, node) => `${node} ignores a vote from ${from}
    ${from} ${DOING[state]}, and ${node} ${DOING[role]}.`,
  'fast-forward': ({ from, to }, node) => `${node} bases its vote on its log
    ${from > to ? `It was the leader of an epoch with no proposals, so its last zxid was the start of that epoch, ${zxid(from)}. Its log ${historyEnd(to)}, so it votes with that zxid instead.` : `It had delivered transactions up to ${zxid(from)}, but its log goes up to ${zxid(to)}. It votes with the last logged zxid, not the last committed one.`}`,
  connects: ({ leader, acceptedEpoch, attempt }, node) => `${node} connects to ${leader}
    It reports its acceptedEpoch, ${acceptedEpoch}, so that ${leader} can choose a newer one${attempt > 1 ? ` (attempt ${attempt})` : ''}.`,
  'connection-refused': ({ from, role, received }, node) =>
    received === true
      ? `${from} refuses a connection from ${node}
          ${from} is not the leader, or not yet.`
      : `${node} refuses a connection from ${from}
        It ${DOING[role]}, and only a leader accepts learners.
        ${from} will retry shortly.`,
  'connects-again': ({ leader, attempt }, node) => `${node} could not connect to ${leader}
    Attempt ${attempt} failed. ${leader} may not know yet that it was elected, so ${node} will retry shortly.`,
  'connection-lost': ({ peer, role }, node) => `${node} has lost its connection to ${peer}
    Any messages in flight are lost. ${role === 'LEADING' ? `${node} removes the learner ${peer}` : `${node} cannot know what it has missed`}.`,
  'learner-left': ({ learner, acksDropped }, node) => `${node} removes the learner ${learner}
    Their connection is closed.${acksDropped.length === 0 ? '' : ` Acknowledgements from ${learner} for ${zxids(acksDropped)} no longer count, because after reconnecting it may no longer have ${plural(acksDropped.length, 'this transaction', 'these transactions')}.`}`,
  'learner-silent': ({ learner, ticks }, node) => `${node} closes its connection to ${learner}
    It has received nothing from ${learner} for more than ${quantity(ticks, 'tick')}.`,
  'out-of-place': ({ from, message, phase }, node) => `${node} ignores ${message} from ${from}
    It does not expect this message in the ${phase} phase.`,
  'gives-up-connecting': ({ leader, attempts }, node) => `${node} gives up connecting to ${leader}
    All ${attempts} attempts failed.
    It looks for a leader again.`,
  'gives-up-leader-silent': ({ leader, after }, node) => `${node} stops following ${leader} after a timeout
    It has received nothing from ${leader} for ${after} ms (syncLimit), not even a PING.
    It looks for a leader again.`,
  'gives-up-not-in-time': ({ phase, after }, node) => `${node} gives up: ${phase} took too long
    It has waited for ${after} ms (initLimit).
    It looks for a leader again.`,
  'gives-up-no-quorum': ({ synced, needed }, node) => `${node} steps down: no quorum
    Only ${list(synced)} ${plural(synced.length, 'is', 'are')} synchronised and connected, but ${needed} are needed. It cannot commit anything, and the others may have another leader.
    It closes its connections and looks for a leader.`,
  'gives-up-counter-full': ({ zxid: last, limit }, node) => `${node} steps down: the counter is full
    ${zxid(last)} is the last zxid of this epoch, because its counter has reached ${limit}.
    In the next epoch the counter starts at 1 again.`,
  'gives-up-leader-gone': ({ leader }, node) => `${node} looks for a leader again
    Its connection to ${leader} is closed.`,

  // Discovery and synchronisation
  'learner-connected': ({ learner, acceptedEpoch, connected, observer }, node, off) => `${learner} connects to ${node}
    ${learner} reports acceptedEpoch ${acceptedEpoch}. ${observer && allOn(off, 'observers-not-counted') ? 'It is an observer and does not count. ' : ''}Connected: ${list(connected)}.`,
  'proposes-epoch': ({ epoch, connected, highest }, node, off) => `${node} proposes epoch ${epoch}
    Enough servers are connected: ${list(connected)}. The highest acceptedEpoch among them is ${highest}, so it chooses the next epoch.
    ${allOn(off, 'persist-accepted-epoch') ? `It syncs acceptedEpoch ${epoch} to disk and then sends LEADERINFO.` : 'It sends LEADERINFO.'}`,
  'epoch-accepted': ({ leader, epoch, acceptedEpoch, currentEpoch, lastZxid }, node, off) => `
    ${node} accepts epoch ${epoch} from ${leader}
    Its acceptedEpoch was ${acceptedEpoch}.${allOn(off, 'persist-accepted-epoch') ? ` It syncs the new value to disk before it replies.` : ''}${allOn(off, 'persist-accepted-epoch', 'refuse-old-epoch') ? ' From now on it refuses leaders of older epochs.' : ''} It reports to ${leader} that its history ${historyEnd(lastZxid)}, with currentEpoch ${currentEpoch}.`,
  'epoch-accepted-before': ({ leader, epoch }, node) => `${node} has already accepted epoch ${epoch}
    It signals this to ${leader} by sending currentEpoch −1, so it is not counted twice.`,
  'epoch-refused': ({ leader, epoch, acceptedEpoch }, node) => `${node} refuses epoch ${epoch} from ${leader}
    It has already accepted epoch ${acceptedEpoch}, which is newer.
    It looks for a leader again.`,
  'epoch-acknowledged': ({ learner, epoch, acks }, node, off) => `${learner} acknowledges epoch ${epoch} to ${node}
    Acknowledged by ${list(acks)}.${allOn(off, 'quorum-of-ack-epoch') ? ` ${node} needs a quorum, so that no other leader uses the same epoch.` : ''}`,
  'epoch-ack-not-counted': ({ learner, why }, node) => `${node} does not count the acknowledgement from ${learner}
    ${why === 'observer' ? 'Observers are not part of a quorum.' : `${learner} has accepted this epoch before.`}`,
  abdicates: ({ learner, currentEpoch, lastZxid, ownCurrentEpoch, ownLastZxid }, node) => `
    ${node} steps down: ${learner} has a newer history
    ${learner}’s history ${historyEnd(lastZxid)}, with currentEpoch ${currentEpoch}. ${node}’s own history ${historyEnd(ownLastZxid)}, with currentEpoch ${ownCurrentEpoch}. The transactions that ${node} is missing may be committed.
    It looks for a leader again.`,
  'stays-behind-learner': ({ learner, currentEpoch, lastZxid, ownCurrentEpoch, ownLastZxid }, node) => `
    ${node} remains the leader although ${learner} has a newer history
    ${learner}’s history ${historyEnd(lastZxid)}, with currentEpoch ${currentEpoch}. ${node}’s own history ${historyEnd(ownLastZxid)}, with currentEpoch ${ownCurrentEpoch}. The rule that it must step down is off.
    ${learner} will lose every transaction that ${node} does not have, even committed ones.`,
  'epoch-established': ({ epoch, acks, quorum, lastZxid }, node) => `${node} establishes epoch ${epoch}
    ${quorum ? `A quorum (${list(acks)}) has acknowledged it.` : `Only ${list(acks)} ${plural(acks.length, 'has', 'have')} acknowledged it, which is not a quorum of voters, but the rule that requires one is off.`} ${node} syncs currentEpoch ${epoch} to disk. Its history ${historyEnd(lastZxid)}.
    Next it synchronises its learners with this history.`,
  'sync-chosen': (params, node) => `${node} sends ${params.kind} to ${params.learner}
    ${params.learner}’s history ${historyEnd(params.peerZxid)}; ${node} ${params.lastProcessed === NO_ZXID ? 'has no transactions' : `is at ${zxid(params.lastProcessed)}${isEpochStart(params.lastProcessed) ? ', the start of its epoch' : ''}`}${params.min === params.max ? '' : `, and has ${zxid(params.min)} to ${zxid(params.max)} in memory`}. ${syncReason(params)}
    ${params.txns === 0 ? '' : `${following(params.txns)}.`}`,
  'forwards-outstanding': ({ learner, zxids: which }, node) => `${node} also sends ${learner} the outstanding proposals
    ${zxids(which)} ${plural(which.length, 'is', 'are')} proposed but not committed yet. From now on ${learner} receives every proposal, so that none is missing once it is synchronised.`,
  'diff-received': ({ leader, zxid: to, txns }, node) => {
    if (txns > 0)
      return `${node} receives ${transactions(txns)} from ${leader}
        They extend its own history. It keeps them in memory until NEWLEADER arrives.`;
    return `${node} needs no transactions
      ${to === NO_ZXID ? `Its history is empty, like ${leader}’s.` : `Its history already ends at ${zxid(to)}, like ${leader}’s.`}`;
  },
  truncated: ({ leader, zxid: to, removed, txns }, node, off) => `${node} truncates ${logAfter(to)}
    ${leader} does not have ${zxids(removed)}.${off.length === 0 ? ` ${plural(removed.length, 'It was', 'They were')} never committed.` : ''}${txns === 0 ? '' : ` ${node} receives ${transactions(txns)} from ${leader} instead.`}`,
  'truncate-skipped': ({ leader, zxid: to, kept }, node) => `${node} does not truncate its log
    ${leader} sent TRUNC ${to === NO_ZXID ? 'for the whole log' : zxid(to)}, but ${node} keeps ${zxids(kept)}, because the rule is off.
    Its history now differs from its leader’s.`,
  'snap-received': ({ leader, zxid: to, txns }, node) => `${node} receives a snapshot from ${leader}
    It replaces its own history with the snapshot${txns === 0 ? '' : ` and ${transactions(txns)} after it`}, up to ${zxid(to)}.`,
  'new-leader-accepted': ({ leader, epoch, lastZxid, txns }, node, off) => `${node} joins epoch ${epoch}
    NEWLEADER ends the synchronisation with ${leader}. ${
      historyFirst(off)
        ? `${node} syncs its history to disk${txns === 0 ? '' : ` (including ${transactions(txns)} just received)`}, then writes currentEpoch ${epoch}, and then acknowledges.
    In any other order, a crash in between could lose transactions that it has acknowledged.`
        : `Its history ${historyEnd(lastZxid)}. It acknowledges NEWLEADER.`
    }`,
  'epoch-before-history': ({ leader, epoch, txns }, node) => `${node} writes currentEpoch ${epoch} first
    ${txns === 0 ? `It has received no transactions from ${leader}, so this does no harm.` : `The ${transactions(txns)} from ${leader} ${plural(txns, 'is', 'are')} not on disk yet.`} The rule that the history is written first is off.
    ${txns === 0 ? '' : 'If it crashed now, its epoch would be newer than its history.'}`,
  'acked-before-disk': ({ leader, epoch, zxids: which }, node) => `${node} acknowledges NEWLEADER too early
    It acknowledges ${leader}’s history in epoch ${epoch}, but ${zxids(which)} ${plural(which.length, 'is', 'are')} not on its disk. The rule that it must sync first is off.
    A crash now would lose transactions that count as committed.`,
  'snapshot-not-persisted': ({ leader, zxid: to }, node) => `${node} keeps the snapshot only in memory
    It has received ${leader}’s state at ${zxid(to)} but does not write it to disk, because the rule is off.
    After a crash, its log would be missing everything before that point.`,
  'new-leader-acked': ({ learner, epoch, acks, observer }, node) => `${learner} is synchronised with ${node}
    It has acknowledged the history of epoch ${epoch}. ${observer ? 'As an observer, it does not count. ' : ''}Acknowledged by ${list(acks)}.`,
  'replays-history': ({ txns, delivered }, node) => `${node} delivers part of its history
    It delivers ${txns} transactions, up to ${zxid(delivered)}. It serves clients once it has delivered the rest.`,
  'broadcast-begins': ({ epoch, acks, delivered }, node) => `${node} is the leader of epoch ${epoch}
    A quorum (${list(acks)}) has acknowledged its history, ${delivered === NO_ZXID ? 'which is empty' : `so everything up to ${zxid(delivered)} is now committed`}.
    It sends UPTODATE and accepts requests.`,
  'learner-up-to-date': ({ learner, epoch }, node) => `${node} lets ${learner} serve clients
    It sends UPTODATE, because the history of epoch ${epoch} is committed.`,
  serves: ({ leader, epoch, delivered }, node) => `${node} serves clients
    It follows ${leader} in epoch ${epoch}${delivered === NO_ZXID ? '' : `, and has delivered transactions up to ${zxid(delivered)}`}.`,

  // Broadcast, the disk, snapshots and clients
  proposed: ({ zxid: id, value, client, to }, node, off) => `${node} proposes ${zxid(id)}: ${value}
    ${client === null ? 'It' : `For ${client}, it`} creates a transaction with the next zxid, writes it to its log${to.length === 0 ? '' : ` and sends it to ${list(to)}`}.
    ${allOn(off, 'commit-in-order') ? 'It is committed once a quorum has acknowledged it and all earlier ones are committed.' : 'It is committed once a quorum has acknowledged it.'}`,
  'proposal-logged': ({ from, zxid: id }, node) => `${node} logs proposal ${zxid(id)} from ${from}
    It appends the transaction to its log, but does not deliver it until ${from} commits it.`,
  'proposal-queued': ({ from, zxid: id }, node) => `${node} queues proposal ${zxid(id)}
    It is still being synchronised with ${from}. Proposals that arrive in the meantime wait until synchronisation is complete.`,
  'proposal-repeated': ({ from, zxid: id, lastZxid }, node) => `${node} already has proposal ${zxid(id)}
    Its history goes up to ${zxid(lastZxid)}. ${from} has sent this transaction twice, once as part of synchronisation.`,
  'proposal-gap': ({ from, zxid: id, lastZxid }, node) => `${node} receives ${zxid(id)} after a gap
    Its history ${historyEnd(lastZxid)}, so ${zxid(id)} from ${from} is not the next transaction.
    It never received the transactions in between.`,
  synced: ({ zxid: id }, node) => `${node} has synced transactions up to ${zxid(id)} to disk
    A power failure can no longer erase them.`,
  'acked-before-sync': ({ to, zxid: id }, node) => `${node} acknowledges ${zxid(id)} before it is on disk
    ${to} will count the acknowledgement, but a power failure now would erase the transaction. The rule that it must sync first is off.`,
  'ack-counted': ({ from, zxid: id, acks }, node) => `${from} acknowledges ${zxid(id)} to ${node}
    Acknowledged by ${list(acks)}.`,
  'ack-not-counted': ({ from, zxid: id, why }, node) => `${node} does not count ${from}’s acknowledgement of ${zxid(id)}
    ${ACK_NOT_COUNTED[why]}`,
  committed: ({ zxid: id, value, acks }, node, off) => `${node} commits ${zxid(id)}: ${value}
    A quorum (${list(acks)}) has acknowledged it.${off.length === 0 ? ' Every later leader will have it.' : ''}
    It sends COMMIT to the followers, and the whole transaction (INFORM) to observers.`,
  'committed-out-of-order': ({ zxid: id, earlier }, node) => `${node} commits ${zxid(id)} before ${zxid(earlier)}
    A quorum has acknowledged ${zxid(id)}, and the rule that earlier transactions are committed first is off.`,
  'commit-learned': ({ leader, zxid: id }, node) => `${node} delivers ${zxid(id)}
    ${leader} has committed it, and it is in ${node}’s log.`,
  'commit-queued': ({ leader, zxid: id }, node) => `${node} will deliver ${zxid(id)} later
    ${leader} has committed it, but ${node} is still being synchronised.`,
  'commit-unknown': ({ leader, zxid: id, lastZxid }, node) => `${node} cannot deliver ${zxid(id)}
    ${leader} has committed it, but ${node} never received the proposal: its log ${historyEnd(lastZxid)}.
    It looks for a leader again.`,
  informed: ({ leader, zxid: id }, node) => `${node} is informed of ${zxid(id)}
    ${leader} has committed it. Observers receive transactions only after they are committed.`,
  'counter-rolled-over': ({ was, zxid: id }, node) => `${node}’s counter overflows into the epoch
    After ${zxid(was)} it proposes ${zxid(id)}. The rule that a full counter ends the epoch is off.
    No quorum has agreed to the epoch of this zxid.`,
  'snapshot-begun': ({ zxid: id, keys }, node, off) => `${node} begins a fuzzy snapshot at ${zxid(id)}
    It copies ${quantity(keys, 'key')} one by one while transactions continue, so the copy may mix old and new values.
    After a restart, the log is replayed from ${zxid(id)}${allOn(off, 'idempotent-txns') ? ', which corrects the copy, because transactions are safe to apply twice' : ''}.`,
  'snapshot-taken': ({ zxid: id, through, fuzzy, purged }, node) => `${node} has a snapshot at ${zxid(id)}
    ${fuzzy && through > id ? `It may contain changes from transactions up to ${zxid(through)}; after a restart the log is replayed from ${zxid(id)}.` : 'It is the state after exactly that transaction.'}${purged === 0 ? '' : ` ${transactions(purged)} before it ${plural(purged, 'is', 'are')} deleted from the log.`}`,
  'snapshot-uncommitted': ({ zxid: id, lastCommitted }, node) => `${node} takes a snapshot of uncommitted transactions
    The snapshot goes up to ${zxid(id)}, but ${node} knows ${lastCommitted === NO_ZXID ? 'of no committed transactions' : `only that ${zxid(lastCommitted)} is committed`}. The rule that excludes uncommitted transactions is off.
    TRUNC can truncate the log, but not the snapshot.`,
  'not-serving': ({ client, role, phase }, node) => `${node} cannot serve ${client} now
    It ${DOING[role]} and is in the ${phase} phase. Clients are served only in the BROADCAST phase.`,
  'behind-client': ({ client, seen, lastCommitted }, node) => `${node} is behind ${client}
    ${client} has already seen the state at ${zxid(seen)}, but ${node} has delivered ${lastCommitted === NO_ZXID ? 'nothing' : `only up to ${zxid(lastCommitted)}`}. ${client} has to ask another server.`,
  'client-connects': ({ to }, node) => `${node} connects to ${to}
    It cannot safely send a write twice, so it first checks that ${to} is serving.`,
  'client-disconnected': ({ peer, next, seq, outcome }, node) => `${node} has lost its connection to ${peer}
    ${seq === 0 || outcome === null ? `${node} tries ${next} next${seq === 0 ? '' : ` for operation ${seq}`}.` : `${node} cannot know whether operation ${seq} was executed, so its outcome is unknown. ${node} tries ${next} next.`}`,
  'client-left': ({ client }, node) => `${node} has lost its connection to ${client}
    Requests from ${client} may still be executed, but ${node} will not reply to them.`,
  'request-forwarded': ({ client, leader }, node) => `${node} forwards ${client}’s request to ${leader}
    Only the leader creates transactions. ${node} replies to ${client} once it has delivered the transaction.`,
  'request-refused-not-serving': ({ from, client }, node) => `${node} rejects ${client}’s request
    ${from} forwarded it, but ${node} is not a leader in the BROADCAST phase.`,
  'request-overtaken': ({ client, seq }, node) => `${node} refuses command ${seq} from ${client}
    It has already handled a later request from ${client}, and a client’s requests must stay in order.`,
  'request-throttled': ({ client, limit }, node) => `${node} drops a request from ${client}
    It already has ${limit} outstanding requests, which is the lab’s limit.`,
  'session-opened': ({ client, session }, node) => `${node} opens session ${session} for ${client}
    The session id comes from the transaction that opened it, ${zxid(session)}, so it is the same on every server.`,
  'session-expired': ({ client, session, limit }, node) => `${node} expires ${client}’s session ${session}
    It keeps only ${quantity(limit, 'session')}, and this one is the least recently used.`,
  'session-unknown': ({ client, session, seq }, node) => `${node} does not execute command ${seq} from ${client}
    It does not know session ${session}, so it cannot tell whether the command was executed before.`,
  'duplicate-answered': ({ client, session, seq }, node) => `${node} has already executed command ${seq} from ${client}
    Session ${session} records this, so the command is not executed again.`,
  'duplicate-not-proposed': ({ client, session, seq }, node) => `
    ${node} does not propose command ${seq} from ${client} again
    Session ${session} shows that it has already been proposed.`,
  'duplicate-proposed': ({ client, session, seq, zxid: id }, node) => `
    ${node} proposes command ${seq} from ${client} a second time
    Session ${session} shows that it has already been proposed, but the rule that checks this is off. It becomes ${zxid(id)}.`,
  'read-local': ({ client, key, lastCommitted, role }, node) => `${node} serves ${client}’s read locally
    It ${DOING[role]} and has delivered ${lastCommitted === NO_ZXID ? 'nothing yet' : `transactions up to ${zxid(lastCommitted)}`}. It reads ${key} without asking another server, so the value may be stale.`,
  'sync-asked': ({ client, leader }, node) => `${node} sends SYNC to ${leader}
    It needs this for ${client}’s read. The reply will arrive after everything that ${leader} has committed by then.`,
  'sync-waits': ({ client, via, after }, node) => `${node} delays the SYNC for ${client}
    ${zxid(after)} was proposed before it but is not committed yet. ${via === null ? `${node} replies to ${client}` : `The reply to ${via} is sent`} after that commit.`,
  'sync-flushed': ({ client, via, lastCommitted }, node) => `${node} completes the SYNC for ${client}
    ${lastCommitted === NO_ZXID ? 'Nothing is committed yet' : `Everything up to ${zxid(lastCommitted)} is committed`}${via === null ? '' : `. The commits reach ${via} before this reply`}.`,
  'read-after-sync': ({ client, key, lastCommitted }, node) => `${node} serves ${client}’s read after SYNC
    It has delivered ${lastCommitted === NO_ZXID ? 'nothing yet' : `transactions up to ${zxid(lastCommitted)}`}, and reads ${key}.`,
  'sync-skipped': ({ client, key, lastCommitted }, node) => `${node} serves ${client}’s read without SYNC
    It has delivered ${lastCommitted === NO_ZXID ? 'nothing yet' : `transactions up to ${zxid(lastCommitted)}`}, and reads ${key} immediately. The rule that sync() goes through the leader is off.
    The value may be stale, although ${client} asked for an up-to-date one.`,
});

/** Explains which of the three parts of a vote decided the comparison. */
function because(peerEpoch: number, last: Zxid, ownPeerEpoch: number, ownZxid: Zxid, off: Off): string {
  if (ownPeerEpoch < 0) return 'An observer cannot be elected, so any voter is better.';
  const byEpoch = allOn(off, 'vote-compares-epoch');
  if (peerEpoch !== ownPeerEpoch && byEpoch) return `The later epoch wins: ${peerEpoch} over ${ownPeerEpoch}.`;
  const equal = byEpoch ? 'The epochs are equal' : 'The rule that compares epochs first is off';
  return last === ownZxid
    ? `${equal}, and the zxids are the same, so the larger server id wins.`
    : `${equal}, so the larger zxid wins: ${zxid(last)} over ${ownZxid === NO_ZXID ? 'an empty history' : zxid(ownZxid)}.`;
}

function logAfter(last: number): string {
  return last === NO_ZXID ? 'its whole log' : `its log after ${zxid(last)}`;
}

/** Explains the choice of synchronisation method. `bound` is the end of the committed log, or the truncation point. */
function syncReason({ learner, kind, why, peerZxid, zxid: to, max }: NoteParams['sync-chosen']): string {
  const [peer, bound] = [zxid(peerZxid), kind === 'TRUNC' ? to : max];
  const otherEpoch = `${peer} is not in the log, and the next transaction there is from another epoch, so the whole state is sent.`;
  const epochStart = `${peer} is the start of an epoch rather than a transaction, so ${learner} is assumed to have everything before it.`;
  const reasons: { readonly [reason in typeof why]: string } = {
    S1: 'Nothing is missing, so DIFF is empty.',
    S2: `${learner} is ahead, so it must truncate ${logAfter(bound)}.`,
    'S3-diff': `${peer} is within the log in memory, so only the transactions after it are sent.`,
    'S3-trunc': `${peer} is not in the log in memory, so ${learner} must truncate ${logAfter(bound)}.`,
    'S3-snap': otherEpoch,
    'S3-start': epochStart,
    'S4-diff': `${peer} is older than the log in memory but within the log file, so only the transactions after it are sent.`,
    'S4-trunc': `The log file does not have ${peer}, so ${learner} must truncate ${logAfter(bound)}.`,
    'S4-snap': otherEpoch,
    'S4-start': epochStart,
    S5: 'Neither the log in memory nor the log file goes back that far, so the whole state is sent.',
  };
  return reasons[why];
}
