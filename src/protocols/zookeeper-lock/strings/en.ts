/** English strings for a ZooKeeper lock. */
import { defineStrings } from '#model/language.ts';
import { scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import type { NoteParams, ZookeeperRule } from '#protocols/zookeeper-lock/node/notes.ts';
import type { ZOOKEEPER_SETTINGS } from '#protocols/zookeeper-lock/node/settings.ts';
import type { CLIENT_TIMERS, SERVER_TIMERS } from '#protocols/zookeeper-lock/node/state.ts';
import type { ScenarioId } from '#protocols/zookeeper-lock/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/zookeeper-lock/verify/properties.ts';
import { englishProperties, englishRules } from './en-properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishView } from './en-view.ts';

export type ZookeeperStrings = ServiceStrings<{
  rules: ZookeeperRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof ZOOKEEPER_SETTINGS)[number]['key'];
  values: never;
  timers: (typeof SERVER_TIMERS | typeof CLIENT_TIMERS)[number];
  view: typeof englishView;
}>;

const english: ZookeeperStrings = {
  name: 'ZooKeeper lock',
  system: 'ZooKeeper',
  promise:
    'Clients queue for a lock by creating ephemeral, sequential nodes. The lowest number holds the lock, and a release wakes only the clients that are next in line.',
  survives: [
    'a holder that crashes: its session expires, and the next in line gets the lock',
    'a holder that is partitioned from all servers: it stops before its session expires',
    'a crash of the leader: sessions and locks are in the log, and survive if clients reconnect in time',
    'wall clock jumps: session timeouts use monotonic timers',
  ],
  fails: [
    'a holder that is paused beyond its session timeout: only the resource can refuse its write',
    'a server that is partitioned from the leader, paused or slow: its client may rely on a session that has expired',
    'a leader whose clock runs fast: sessions expire early',
    'the loss of a majority of the servers: no client can acquire or release a lock',
    'links so slow that opening a session outlasts both two ticks and the session timeout divided by the number of servers: the client never connects',
  ],
  differences: [
    'With ZooKeeper 3.9.3, a waiter that uses Curator 5.7.1 runs out of its three retries during an outage of 20 s, and fails. Here it waits until `giveUpAfter`.',
    'After such an outage, kazoo 2.8.0 may reconnect too late to keep its session. Here a client keeps trying every `reconnectAfter`.',
    'A sync() always waits for all outstanding proposals. In ZooKeeper, a client of the leader waits only for its own.',
    'The tree holds only what the recipes need, and nodes have no ACLs.',
    'A watch is left only where a recipe waits for it: on a lock node that exists, and on a leader node that does not. ZooKeeper’s `exists` leaves one in either case.',
    'Sequence numbers do not overflow. ZooKeeper’s counter is a signed 32-bit number, which becomes negative after 2,147,483,647.',
  ],
  rules: englishRules,
  properties: englishProperties,
  notes: englishNotes,
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'waiting-in-line': `Five clients in line
        Each waiting client watches the node before its own. A release wakes one of them, and the lock is granted in order.`,
      herd: `The herd effect
        All four waiting clients watch the directory. One release wakes them all, but only one of them gets the lock.`,
      'readers-together': `Readers share, writers queue
        c1 and c2 share the lock, and the writer c3 waits for both. The readers behind c3 wait for it, and then get the lock together.`,
      'holder-cut-off': `The holder is partitioned
        c1 hears nothing from its server, so it stops using the lock before c2 gets it. It never writes.`,
      'holder-cut-off-works-on': `The holder is partitioned but keeps working
        c1 ignores that it is disconnected. It still thinks it holds the lock when its session expires.`,
      'lock-outlives-leader': `The lock outlives its leader
        The leader crashes while c1 holds the lock. The new leader finds the session and the node in its log, and c2 keeps waiting.`,
      'sessions-end-with-leader': `A new leader ends all sessions
        The new leader has never heard from c1, so it treats its session as expired. c1 loses a lock that it had kept alive.`,
      'lost-create-reply': `The response to a create is lost
        c1 never learns about its node, so it creates a second one. It waits behind its own first node, and so does c2.`,
      'dying-node': `A node from an old session
        After an outage c1 opens a new session, and finds its old node first in line. That node expires, and c1 is never notified.`,
      'watch-lost-with-server': `A watch is lost with its server
        c2’s server crashes just as c1 unlocks. c2 moves to another server, which knows nothing about its watch.`,
      'predecessor-gone': `The predecessor leaves too early
        c1 unlocks after c2 has listed the nodes but before c2 has set its watch. c2 waits for an event that will never arrive.`,
      'late-unlock': `A former holder unlocks
        c1 resumes after its session has expired and deletes the lock’s first node, which now belongs to c2.`,
      'number-given-twice': `Two nodes with one number
        Nodes are numbered by counting them. After a release c3 gets the same number as c2, and neither sees a lower one.`,
      'leader-hears-nothing': `The leader hears nothing from the holder
        c1 pings a follower, which replies but does not tell the leader. The session of a running, connected client expires.`,
      'expired-on-one-server': `A session that ends on one server only
        The leader deletes c1’s node without a transaction. Its own client gets the lock, but according to the followers c1 still holds it.`,
      'replaced-leader-answers': `A deposed leader serves a client
        n3 does not know that the others have a new leader. c1 moves to n3, and its own node is missing from the list.`,
      'fast-leader-clock': `The leader’s clock runs twice as fast
        c1 is partitioned, and its session expires after about half its timeout. c2 gets the lock while c1 still thinks it holds it, although no node was paused.`,
      election: `Clients elect a leader
        Candidates queue as they would for a lock. c2 becomes first while it is paused, so there is no leader until it resumes and acknowledges its election.`,
      'leader-unaware': `A leader unaware of its election
        c3 treats the first candidate as the leader. That is c2, which is paused and has not learned of its election.`,
      'leader-awaited': `A watch on a node that does not exist
        c3 checks whether there is a leader node and sets a watch. It is notified when c1 creates the node.`,
      'leader-missed': `A leader comes and goes unnoticed
        c1 is elected and resigns while c3 has no connection. c3 sets its watch again, but no event arrives, and ZooKeeper does not guarantee one.`,
      'lock-revoked': `A lock is revoked
        c3 writes “unlock” to c1’s node. c1 watches that node, finishes its update and unlocks, and c2 gets the lock.`,
      'revocation-needs-consent': `A revocation needs consent
        The holder is paused when it is asked to unlock. It keeps the lock until it resumes and deletes its node.`,
      'conditional-delete': `A conditional delete
        c1 ignores a revocation, so c3 deletes its node, which is now at version 1. The same command then fails on c2’s node, which is at version 0.`,
      'own-timeouts': `Clients request their own timeouts
        c1 requests 100 ms and gets 2 ticks; c2 requests 9000 ms and gets 20. Both crash, and c1’s lock is handed over long before c2’s expires.`,
      'session-needs-password': `A session needs its password
        c1 crashes, and c2 tries to resume c1’s session by its ID. The server refuses, the session expires, and c3 gets the lock.`,
      'session-taken-over': `A session is taken over
        Without passwords, c2 takes over c1’s session after c1 crashes and keeps it alive. c1’s node stays, and c3 keeps waiting.`,
      'answer-overtakes-event': `A response overtakes an event
        c1 watches its own node and then deletes it. The event is delayed, so c1 sees the deletion before its watch has fired.`,
      'event-overtakes-answer': `An event overtakes a response
        c2 gets the event before the response that registers its watch, so it ignores the event. It then waits for a watch that has already fired.`,
    }),
  },
  settings: titledTexts({
    sessionTimeout: `Session timeout
      How long the leader keeps a session without hearing from it, unless the client requests another timeout with “new-session”. Servers allow 2 to 20 ticks, which is 4 s to 40 s with ZooKeeper’s sample configuration. A client pings after a third of the timeout, and leaves an unresponsive server after two thirds.`,
    reconnectAfter: `Client reconnects after
      How long a client waits before it tries the next server. ZooKeeper’s client waits a random time of up to 1 s.`,
    clientExpires: `Client expires its own session
      On: after four thirds of the timeout without contact, as recent ZooKeeper clients do. Off: only when a server reports that the session has ended.`,
    longestPingInterval: `Longest time between pings
      A client pings after this long without a request, or after a third of its session timeout if that is shorter. ZooKeeper’s client uses 10 s.`,
    revocable: `Locks are revocable
      On: a client watches its own node, and unlocks when “revoke” has written “unlock” there. That takes one extra read per lock. Off: the holder never reads its node.`,
  }),
  values: {},
  timers: {
    expiry: 'session check',
    ping: 'ping timer',
    silence: 'connection timeout',
    session: 'session timeout',
    reconnect: 'reconnection timer',
  },
  view: englishView,
};

export const zookeeperStrings = defineStrings('zookeeper', english);
