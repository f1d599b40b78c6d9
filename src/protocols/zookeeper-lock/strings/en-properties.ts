/** English for the properties of ZooKeeper, and for the rules of its servers and of the recipe. */
import { propertyTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import type { PropertyParams } from '#protocols/zookeeper-lock/verify/properties.ts';
import type { ZookeeperRule } from '#protocols/zookeeper-lock/node/notes.ts';
import { nodeText } from './en-view.ts';

const WATCH_FAULTS = {
  lost: 'has neither kept nor fired a watch',
  unasked: 'has kept or fired, without a request, a watch',
  overdue: 'has kept, beyond a change, a watch',
};

export const englishProperties = propertyTexts<PropertyParams>(
  {
    SameTree: `Same zxid, same tree
      Two servers that have applied the same transactions show the same sessions and nodes.`,
    EphemeralOwned: `No node without its session
      On every server, each lock node belongs to a session that has not been closed there.`,
    SequenceOnce: `No number twice
      Each node of a lock has a higher number than all that were created there before it.`,
    WatchTruth: `Watches are kept, and fire once
      A server has exactly the watches that its clients have set on their present connections and that have not fired. A watch fires in the step that changes what it watches.`,
    NoOlderView: `A client never sees an older state
      A client is served only by a server that has applied every transaction that the client has seen.`,
    EventBeforeData: `The event comes before the data
      A client that watches a node gets the event before any answer that shows a change of that node.`,
    OwnSession: `A session has one client
      A server serves a session only to the client that opened it.`,
    RevocationArrives: `A revocation reaches its holder
      If a connected client watches its node, and its server has “unlock” there, the client has read that or an event is on its way.`,
    LeaderIsFirst: `The leader node names the first candidate
      On every server, the leader node of an election names the lock node with the lowest number.`,
    LeaderKnows: `A leader knows that it leads
      A client that asks who leads is never told of a candidate that has not learned of its election: one that still waits, or crashed or gave up while it waited.`,
  },
  {
    SameTree: ({ server, other }) =>
      `${server} and ${other} have applied the same transactions, and show different sessions or nodes.`,
    EphemeralOwned: ({ server, lock, sequence, session }) =>
      `${server} has the node ${nodeText(lock, sequence)}, although its session ${session} is closed.`,
    SequenceOnce: ({ client, lock, sequence }) =>
      `${client} gets the node ${nodeText(lock, sequence)}, and that number has been given out before.`,
    WatchTruth: ({ server, client, lock, fault }) => `${server} ${WATCH_FAULTS[fault]} of ${client} in ${lock}.`,
    NoOlderView: ({ client, server }) => `${server} serves ${client}, and has an older state than ${client} has seen.`,
    EventBeforeData: ({ client, lock, sequence }) =>
      `An answer shows ${client} a change of ${nodeText(lock, sequence)}, and its watch on that node has not fired yet.`,
    OwnSession: ({ server, client, session, owner }) => `${server} serves session ${session} of ${owner} to ${client}.`,
    RevocationArrives: ({ client, lock }) =>
      `“unlock” is written in the node of ${client} in ${lock}, and nothing will tell ${client}.`,
    LeaderIsFirst: ({ server, lock, leader }) =>
      `On ${server} the leader node of ${lock} names ${leader}, and that candidacy is not the first.`,
    LeaderKnows: ({ client, lock, leader }) =>
      `${client} takes ${leader} for the leader of ${lock}, and ${leader} does not know that it is elected.`,
  },
);

export const englishRules = titledTexts<ZookeeperRule>({
  'watch-predecessor': `Watch only the predecessor
    A waiting client watches the node just before its own, so a release wakes one writer. Without the rule all watch the directory.`,
  'null-means-again': `Look again if the predecessor is gone
    The predecessor may be deleted before the watch is set. Then no event will come, and the client lists the nodes again.`,
  guid: `Look for the own node before creating another
    A node carries the name of its request. A client whose create was not answered looks for that name first.`,
  'own-session-only': `Count only nodes of the present session
    A node that is found by its name counts only if it belongs to the session that the client keeps alive now.`,
  'delete-own-node': `Delete only the own node
    A client unlocks by deleting the node that it created. Without the rule it deletes the first node of the lock, whoever has created it.`,
  'stop-when-disconnected': `Do not rely on the lock while disconnected
    A client that has lost its connection begins no write until it knows that its session lives. Without the rule it works until it gives up the session.`,
  'watches-again': `Set watches again after reconnecting
    A watch ends with its connection. The client sets it at its next server, which fires it at once if the node has changed. A node that was created and deleted meanwhile is missed.`,
  'sequence-from-parent': `Number the nodes by a counter
    A node’s number comes from a counter of its directory, which only rises. Without the rule it is the count of the nodes that are there.`,
  'expire-by-log': `End a session by a transaction
    The leader proposes the end of a session, so all servers delete its nodes at the same zxid. Without the rule it deletes them in its own memory.`,
  'full-term-for-new-leader': `A new leader gives every session a whole timeout
    Deadlines are not in the log, so a new leader starts them anew. Without the rule it ends all sessions that it finds.`,
  'touches-travel': `Followers report signs of life
    A follower tells the leader which sessions it has heard of, whenever it answers the leader’s ping.`,
  'newer-server-only': `Refuse a client that has seen more
    A client names the latest zxid that it has seen, and a server that has not applied it refuses the connection.`,
  'event-before-news': `Keep events and answers in order
    A server sends watch events on the connection that carries its answers. Without the rule an event travels alone: it can be early, late or lost.`,
  'session-password': `A session has a password
    A client gets a password with its session, and needs it to connect to that session again. Without the rule the session’s number is enough.`,
  'acknowledge-election': `A leader acknowledges its election
    An elected client creates a second node, and others read that one. Without the rule they take the first candidate for the leader.`,
});
