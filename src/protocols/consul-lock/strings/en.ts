/** English strings for Consul's lock. */
import { defineStrings } from '#model/language.ts';
import type { PropertyParams } from '#protocols/consul-lock/verify/properties.ts';
import { asTyped, propertyTexts, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { callNotesEnglish, callTimersEnglish } from '#protocols/shared/locks/strings/en-calls.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import type { ConsulRule, NoteParams } from '#protocols/consul-lock/node/notes.ts';
import type { CONSUL_SETTINGS } from '#protocols/consul-lock/node/settings.ts';
import type { CONSUL_TIMERS } from '#protocols/consul-lock/node/state.ts';
import type { ScenarioId } from '#protocols/consul-lock/scenarios/scenarios.ts';
import type { ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import { englishNotes } from './en-notes.ts';
import { englishView } from './en-view.ts';

export type ConsulStrings = ServiceStrings<{
  rules: ConsulRule;
  properties: PropertyParams;
  notes: NoteParams & CallNotes;
  scenarios: ScenarioId;
  settings: (typeof CONSUL_SETTINGS)[number]['key'];
  values: ValueOf<typeof CONSUL_SETTINGS>;
  timers: (typeof CONSUL_TIMERS)[number] | 'backlog';
  view: typeof englishView;
}>;

const english: ConsulStrings = {
  name: 'Consul lock',
  system: 'Consul',
  promise:
    'A session acquires a key in a store replicated with Raft. If the session is invalidated, the key stays unavailable for a lock-delay, which gives its holder time to stop.',
  survives: [
    'a holder that crashes: the next client gets the lock after twice the TTL and the lock-delay',
    'the crash of any minority of the servers: sessions and keys are kept, and a new leader restarts every TTL',
    'clock jumps: sessions and lock-delays use a monotonic clock',
  ],
  fails: [
    'a holder that is paused beyond its session and the lock-delay: only the resource can refuse its write',
    'a partitioned holder: Consul’s client ignores failed renewals, so the holder keeps working after the next client has the lock',
    'a crash of the leader or of the client’s server: the blocking reads fail, so waiting clients get an error and a holder without monitor retries gives up its lock',
    'a false health check failure or an operator’s intervention: the session ends while its holder is still working',
    'renewal responses that are very late or come from a deposed leader, and clock drift',
    'a restart from a snapshot, which loses the lock-delay',
    'using the lock index as a fencing token, if the key is deleted between holders, as the command “consul lock” does',
    'fairness: all waiting clients wake, and any of them may win',
  ],
  differences: [
    'After a leader crash, a holder in Consul 1.7.3 sends only one release, which fails. The key then stays held for twice the TTL plus the lock-delay. Here the holder repeats its release, so the lock is free after the election.',
    'After one TTL of failed renewals, the client of Consul 1.7.3 never renews again, and loses its lock even if the servers come back. Here it keeps trying.',
    'A leader crash makes blocking reads fail, as in Consul 1.7.3. Its later source retries such reads (pull request 10299), which was not measured.',
    'Consul confirms the leader when a consistent read arrives and when it wakes. Here the leader is confirmed before each response.',
    'In Consul 1.7.3, a holder waits before it retries a failed read, and a request fails if no leader is elected in time. Here it retries at once, and a request waits for a leader indefinitely.',
    'A Consul client talks to its local agent, which chooses a server. Here the client and its agent are one node, which moves to the next server after `retryAfter` without a response.',
    'The command `consul lock` deletes the key when it exits, so the lock index starts again at 1 and is useless as a fencing token. Here a release keeps the key, as the Go library’s `Unlock` does. With `behavior=delete`, the token is the modify index.',
    'Consul’s agents probe each other. Here the leader probes them (`nodeCheck`).',
    'In Consul, a removed node or check must be registered again before a session can name it. Here there is no catalog, so the client can create its next session at once.',
    'In Consul, any client can write any key. Here only `lock` writes a value.',
  ],
  rules: titledTexts({
    'acquire-if-free': `Acquire only a free key
      An acquire sets the key’s session and increments the lock index only if no session holds the key.`,
    'lock-delay': `Block the key after an invalidation
      When a session is invalidated, no client may acquire its keys until the lock-delay has passed. There is no delay after a normal release.`,
    'delay-at-the-leader': `Check the lock-delay before logging
      The leader refuses an acquire before proposing it. Without this rule, each server checks its own timer when it applies the entry.`,
    'invalidate-releases': `An invalidation frees the session’s keys
      The log entry that ends a session releases or deletes the keys that it holds.`,
    'watch-own-lock': `The holder monitors its own key
      A blocking read notifies the holder when it loses the key. Without this rule, it only finds out at its next renewal.`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      HolderExists: `A key’s session exists
        On every server, the session that holds a key exists.`,
      SameKeys: `The same keys on all servers
        Servers that have applied the same entries have the same keys.`,
      DelayHeld: `The lock-delay is respected
        After applying an invalidation, a leader accepts no acquire of that key until the lock-delay has passed. This is not guaranteed across a change of leader or with clock drift.`,
      HolderTold: `The holder is notified
        In a run without faults, if an operator ends a holder’s session, the holder finds out within two round trips to the leader, plus a round of heartbeats if its read is consistent.`,
    },
    {
      HolderExists: ({ node, lock, session }) =>
        `On ${node} the key ${lock} is held by session ${session}, which has ended.`,
      SameKeys: ({ node, other, lock, index }) =>
        `${node} and ${other} have both applied the log up to entry ${index}, but disagree about the key ${lock}.`,
      DelayHeld: ({ client, lock, after, delay }) =>
        `${client} gets ${lock} ${after} ms after its holder’s session was invalidated. The lock-delay is ${delay} ms.`,
      HolderTold: ({ client, lock, after }) =>
        `${client} still thinks it holds ${lock}, ${after} ms after its grant ended.`,
    },
  ),
  notes: { ...callNotesEnglish, ...englishNotes },
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'all-wake': `All waiters wake, one wins
        There is no queue. c2 has waited longest, but its messages take a little longer.`,
      'through-a-follower': `Through a follower
        c1 cannot reach the leader. A follower forwards its renewals, so it keeps the lock.`,
      'cut-off-holder-goes-on': `A partitioned holder keeps working
        Consul’s client ignores failed renewals. c2 gets the lock, and c1 thinks it holds the lock until the network comes back.`,
      'holder-times-renewals': `A holder that times its own renewals
        Unlike Consul’s client, c1 stops when no renewal has succeeded for one TTL. That is long before c2 gets the lock.`,
      'leader-crash-ends-lock': `The leader crashes, and the holder gives up
        The session survives, but the blocking reads fail. Without monitor retries c1 gives up its lock, and c2 stops waiting.`,
      'acquire-overwrites': `An unconditional acquire
        Both clients see that the key is free, and both acquire it.`,
      'short-pause': `A pause of two seconds does no harm
        Twice the TTL and the lock-delay must pass before another client gets the lock. c1 resumes long before that.`,
      'operator-ends-session': `An operator ends a session
        The holder’s blocking read notifies it. c2 is refused until the lock-delay is over.`,
      'check-removed': `An operator removes a health check
        c1’s session depends on that check, so it is invalidated. The key keeps c1’s value until c2 acquires it.`,
      'holder-not-told': `A holder that does not monitor its key
        An operator ends c1’s session, but c1 keeps using the lock until its next renewal.`,
      'dead-session-holds': `A key held by an invalidated session
        c1’s session is invalidated, but it still holds the key, which will never be released.`,
      'false-alarm': `A false alarm
        c1 is partitioned from the servers, so its node is considered failed. It keeps working and finishes within the lock-delay.`,
      'no-lock-delay': `A false alarm without a lock-delay
        c2 gets the lock while c1 is still working. Only the resource’s own check prevents a lost update.`,
      'delay-forgotten': `The lock-delay is forgotten
        Snapshots do not include the lock-delay. Both followers restart from a snapshot, the leader crashes, and its successor grants the lock early.`,
      'delay-in-the-log': `Each server checks the lock-delay
        n3 learns of the invalidation late, so its delay is still running when c2’s acquire arrives. It is the only server to refuse it.`,
    }),
  },
  settings: titledTexts({
    ttl: `Session TTL
      A client renews its session after half the TTL, and the leader invalidates the session after twice the TTL. Consul allows 10 s to 24 h; its lock client requests 15 s.`,
    lockDelay: `Lock-delay
      How long a key stays unavailable after its holder’s session was invalidated. Consul defaults to 15 s and allows up to 60 s.`,
    behavior: `Keys of an invalidated session
      release, Consul’s default: the keys stay, without a holder. delete: the keys are deleted along with their lock index, so the modify index is the fencing token.`,
    nodeCheck: `Node check
      On: a session also ends when its client’s node has not responded to the leader’s probes for 500 ms. Off: it ends only by its TTL, as if the process had failed while the node’s agent kept running. Consul’s sessions have this check by default.`,
    blockFor: `Blocking read
      How long the leader holds a read that is waiting for a change. Consul’s lock client requests 15 s.`,
    acquireAgain: `Acquire again after
      How long a client waits after being refused because of a lock-delay. Consul’s lock client waits 5 s.`,
    consistentReads: `The holder reads consistently
      On, as in Consul’s lock client: the leader responds to the holder’s read of its key only after a majority has acknowledged a new round of heartbeats. Off: it responds immediately, and the holder ignores a state that is older than its own.`,
    readsFail: `Blocking reads can fail
      On, as in Consul: a blocking read fails when its server or the leader crashes, and a consistent read also when the leader steps down. Off: the client repeats the read for as long as it takes, which Consul’s client does not offer.`,
    monitorRetries: `Monitor retries
      How many failed reads in a row a holder retries before it gives up its lock. Consul’s Go client defaults to 0; the command “consul lock” uses 3. Waiting clients never retry.`,
    renewalDeadline: `Stop without renewals
      Off, as in Consul’s client: a holder ignores failed renewals. On: it gives up its locks when no renewal has succeeded for one TTL. Consul’s client does not offer this, so an application has to build it.`,
    wallClockDelay: `Lock-delay by the wall clock
      Off, as in Consul: the lock-delay uses a monotonic clock. On: a forward jump of the leader’s wall clock ends it early, as it could with Go versions before 1.9.`,
    forwarding: `Followers forward requests
      On, as in Consul: a follower forwards each request to the leader and relays the response. Off: it redirects the client to the leader.`,
  }),
  values: asTyped('release', 'delete'),
  timers: {
    ...callTimersEnglish,
    backlog: 'next batch',
    ttl: 'deadline of session',
    health: 'node check of session',
    probe: 'next probe',
    delay: 'lock-delay of',
    block: 'blocking read timeout',
    acquire: 'next acquire attempt',
  },
  view: englishView,
};

export const consulStrings = defineStrings('consul', english);
