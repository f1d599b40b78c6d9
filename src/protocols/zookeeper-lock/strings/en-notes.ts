/** English for what ZooKeeper's servers and clients did, and why. */
import { list } from '#protocols/kit/strings/en-phrases.ts';
import { allOn, noteTexts } from '#protocols/kit/strings/texts.ts';
import type { NoteParams, ZookeeperRule } from '#protocols/zookeeper-lock/node/notes.ts';
import { nodeText } from './en-view.ts';

const FOR_THE_LEADER = {
  Connect: 'Only the leader opens a session, or knows whether one still lives.',
  Create: 'A new node is a transaction, and only the leader gives it its number.',
  Delete: 'A deletion is a transaction, which only the leader proposes.',
  SetData: 'A write is a transaction, which only the leader proposes.',
  Acknowledge: 'A new node is a transaction, which only the leader proposes.',
  Sync: 'The leader answers when all that it has proposed so far is committed.',
};

const CHECKED = {
  valid: 'It lives, and has a whole timeout again. Requests from the client’s earlier server are refused from now on.',
  expired: 'It knows no such session, or is closing it. The client will have to open a new one.',
  moved: 'The session has connected to another server since, so this request is refused.',
};

const LOST = {
  silence: 'It has heard nothing for two thirds of its session timeout.',
  closed: 'The connection has been closed.',
  moves: 'A command has told it to connect anew.',
};

export const englishNotes = noteTexts<NoteParams, ZookeeperRule>({
  'refuses-client': ({ client }, node) => `${node} refuses the connection of ${client}
    A server serves clients only while it leads or follows an established leader.`,
  'client-knows-more': ({ client, refused }, node) => `${node} knows less than ${client}
    ${client} has seen a transaction that ${node} has not applied.
    ${refused ? 'It refuses the connection, and the client tries another server.' : 'It goes on all the same, and may show the client an older state.'}`,
  'wrong-password': ({ client, session }, node) => `${node} refuses session ${session} to ${client}
    The request does not carry the password of that session. The answer is the same as for a session that has expired.`,
  'asks-leader': ({ client, leader, request }, node) => `${node} hands the request of ${client} to ${leader}
    ${FOR_THE_LEADER[request]}`,
  'allows-timeout': ({ client, asked, timeout }, node) => `${node} allows ${client} a session timeout of ${timeout} ms
    ${client} has asked for ${asked} ms. ${asked === timeout ? 'That lies between 2 and 20 ticks.' : asked < timeout ? 'The least that servers allow is 2 ticks.' : 'The most that servers allow is 20 ticks.'}`,
  'accepts-client': ({ client, session, timeout }, node) => `${node} serves session ${session} of ${client}
    The session ends if the leader hears nothing of it for ${timeout} ms, and its nodes end with it.`,
  'closes-connections': ({ clients }, node) => `${node} disconnects ${list(clients)}
    It has lost its place under a leader or as leader. Connections and watches end with that; sessions do not.`,
  'reports-touches': ({ clients, leader }, node) => `${node} tells ${leader} that it has heard from ${list(clients)}
    Clients ping their own server, but the leader times their sessions. So a follower reports them when it answers the leader’s ping.`,
  'keeps-touches': ({ clients }, node) => `${node} does not report that it has heard from ${list(clients)}
    The leader times the sessions, and learns nothing of this sign of life.`,
  'session-checked': ({ client, session, outcome }, node) => `${node} checks session ${session} of ${client}
    ${CHECKED[outcome]}`,
  'takes-over-sessions': ({ clients, full }, node) => `${node} finds the sessions of ${list(clients)} in its log
    The log does not say when a client was last heard of.
    ${full ? 'It gives each its whole timeout from now.' : 'It takes them all for expired.'}`,
  'ends-session': ({ client, session, why, timeout, logged }, node) => `${node} ends session ${session} of ${client}
    ${why === 'silence' ? `By its clock it has heard nothing of it for more than ${timeout} ms.` : why === 'operator' ? 'An operator has asked for that.' : 'As a new leader it has never heard of it.'}
    ${logged ? 'It proposes a transaction that closes the session on all servers.' : 'It removes the session and its nodes from its own memory. The other servers keep them.'}`,
  'session-closed': ({ client, session, locks }) => `Session ${session} of ${client} is closed
    ${locks.length === 0 ? 'It had no lock nodes.' : `The same transaction deletes what it had created in ${list(locks)}.`} ${client} is told only when it connects again.`,
  'node-created': ({ client, lock, sequence, token }, _node, off) => `${client} has the node ${nodeText(lock, sequence)}
    ${allOn(off, 'sequence-from-parent') ? 'Its number comes from a counter of the directory, which only rises.' : 'Its number is the count of the nodes that were there.'} The zxid of its creation is its fencing token: ${token}.`,
  'node-deleted': ({ client, lock, sequence, owner, own }) => `The node ${nodeText(lock, sequence)} is deleted
    ${own ? `${client} has given up its place.` : `${client} has asked for that, although the node belonged to ${owner === client ? 'another of its requests' : owner}.`}`,
  'node-changed': ({ client, lock, sequence, owner, version }) => `“unlock” is written into ${nodeText(lock, sequence)}
    ${client} asks ${owner === client ? 'itself' : owner} to give up the lock. The node stays, now with version ${version}, and so does the lock.`,
  'bad-version': ({ client, lock, sequence, expected, version }) => `The node ${nodeText(lock, sequence)} is not deleted
    ${client} has named version ${expected}, and the node has version ${version}. A version counts the writes to a node.`,
  'leader-node-created': ({ client, lock, sequence }) => `${client} has acknowledged its election in ${lock}
    The leader node names its lock node #${sequence}. Both are deleted together, when it resigns or its session ends.`,
  'keeps-watch': ({ client, lock, sequence }, node) => `${node} watches ${nodeText(lock, sequence)} for ${client}
    The watch fires once. It is in the memory of ${node} alone, and ends with the connection.`,
  'fires-watch': ({ client, lock, sequence, deleted, missed }, node) => `${node} notifies ${client}
    ${sequence === null ? `The nodes of ${lock} have changed` : `${nodeText(lock, sequence)} has been ${deleted ? 'deleted' : 'written to'}`}${missed ? ' since the client last heard of it' : ''}. The watch is used up.`,
  'watches-for-leader': ({ client, lock }, node) => `${node} watches for a leader node of ${lock}, for ${client}
    It has no such node now. The watch fires when one is created, and ends with the connection.`,
  'announces-leader': ({ client, lock }, node) => `${node} notifies ${client}
    The leader node of ${lock} has been created. The watch is used up.`,

  'loses-server': ({ server, why, holds }, node, off) => `${node} is disconnected from ${server}
    ${LOST[why]} Its session may still live, and it connects again.
    ${holds && !allOn(off, 'stop-when-disconnected') ? 'It goes on relying on its lock, although it cannot learn of a loss.' : ''}`,
  'gives-up-session': ({ session, told }, node) => `${node} gives up session ${session}
    ${told ? 'Its server has answered that the session has expired.' : 'It has heard nothing for four thirds of the timeout. The servers may keep the session longer, if they had no leader.'}
    It will open a new one.`,
  'sets-watch-again': ({ lock, server, absent }, node) => `${node} sets its watch in ${lock} again
    The old one ended with the connection. ${server} fires it at once if ${absent ? 'the node exists now, but not if it was created and deleted meanwhile' : 'the change has happened meanwhile'}.`,
  'forgets-watch': ({ lock, server }, node) => `${node} does not set its watch in ${lock} again
    The old one ended with the connection, so ${server} will not notify it.`,
  'creates-node': (
    { lock, mode, blind },
    node,
  ) => `${node} asks for a ${mode === 'shared' ? 'read' : 'write'} node in ${lock}
    The node is its place in the queue: it gets a number, and ends with the session at the latest.
    ${blind ? 'It does not check whether its earlier attempt has created one.' : ''}`,
  'searches-node': ({ lock, guid }, node) => `${node} looks for its node in ${lock}
    It does not know whether it has one. It lets its server catch up with the leader, and then looks for the name ${guid}.`,
  'finds-node': ({ lock, sequence, old }, node) => `${node} takes ${nodeText(lock, sequence)} for its own
    The node has the name of its request, so it creates no second one.
    ${old ? 'But the node belongs to an earlier session, and will be deleted when that expires.' : ''}`,
  'finds-no-node': ({ lock }, node) => `${node} has no node in ${lock}
    None has the name of its request.`,
  'ignores-old-node': (
    { lock, sequence, session },
    node,
  ) => `${node} does not count ${nodeText(lock, sequence)} as its own
    The node has the name of its request, but belongs to its earlier session ${session}, which nobody keeps alive.`,
  'node-missing': ({ lock, sequence }, node) => `${node} does not find ${nodeText(lock, sequence)} in the list
    Without a node it has no place in the queue, so it begins again.`,
  'first-in-line': ({ lock, sequence, mode }, node) => `${node} has nobody to wait for
    Its node is ${nodeText(lock, sequence)}, and the list shows no ${mode === 'shared' ? 'write ' : ''}node with a lower number.`,
  'waits-in-line': (
    { lock, sequence, before, owner, mode, all },
    node,
  ) => `${node} waits behind ${owner === node ? 'a node of its own' : owner}
    Its node is ${nodeText(lock, sequence)}, and the next lower ${mode === 'shared' ? 'write node' : 'one'} is #${before}.
    ${all ? 'It watches the whole directory, so every change there wakes it.' : 'It watches that node alone.'}`,
  'predecessor-gone': ({ lock, again }, node) => `${node} finds that its predecessor in ${lock} is gone
    The node was deleted between the list and the watch.
    ${again ? 'It lists the nodes again.' : 'It waits for the deletion all the same.'}`,
  woken: ({ lock }, node) => `${node} is woken by its watch
    An event does not say who has the lock, so it lists the nodes of ${lock} again.`,
  'early-event': ({ lock, sequence }, node) => `${node} ignores an event about ${nodeText(lock, sequence)}
    It knows of no watch on that node: a watch counts from the answer that confirms it.`,
  'names-session': ({ session, own }, node, off) => `${node} asks for session ${session}
    ${own ? 'That is its own session.' : 'It leaves the session that it had, if any, to expire.'}
    ${!allOn(off, 'session-password') ? 'No password is needed.' : own ? 'It has the password.' : 'It does not have the password.'}`,
  'asks-for-session': ({ asks }, node) => `${node} wants a new session, with a timeout of ${asks} ms
    It leaves the session that it had, if any, to expire.`,

  'reads-own-node': ({ lock, sequence }, node) => `${node} reads its node ${nodeText(lock, sequence)}
    It looks for the word “unlock”, and leaves a watch so that it hears of the next write.`,
  'asks-to-unlock': ({ lock, holders }, node) =>
    holders.length === 0
      ? `${node} finds no holder of ${lock}
    The list is empty, so there is nobody to ask.`
      : `${node} asks ${list(holders)} to unlock ${lock}
    It writes “unlock” into each node that holds the lock. Only a client that watches its own node will notice.`,
  consents: ({ lock, busy }, node) => `${node} agrees to give up ${lock}
    It has read “unlock” in its node. ${busy ? 'It first finishes the operation that it has begun.' : 'It unlocks now.'}`,
  'wins-election': ({ lock, acknowledges }, node) => `${node} learns that it is the leader of ${lock}
    ${acknowledges ? 'Others cannot tell from the queue that it knows, so it creates the leader node.' : 'It tells nobody.'}`,
  'learns-leader': ({ lock, leader }, node, off) =>
    `${node} ${leader === null ? `finds no leader of ${lock}` : `takes ${leader} for the leader of ${lock}`}
    ${allOn(off, 'acknowledge-election') ? `Its server has ${leader === null ? 'no leader node' : `a leader node of ${leader}`}.` : `Its server lists ${leader === null ? 'no candidate' : `${leader} as the first candidate`}.`} That server may be behind the others.`,
});
