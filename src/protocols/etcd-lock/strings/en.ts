/** English strings for etcd's lock. */
import { defineStrings } from '#model/language.ts';
import type { PropertyParams } from '#protocols/etcd-lock/verify/properties.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { callNotesEnglish, callTimersEnglish } from '#protocols/shared/locks/strings/en-calls.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import type { EtcdRule, NoteParams } from '#protocols/etcd-lock/node/notes.ts';
import type { ETCD_SETTINGS } from '#protocols/etcd-lock/node/settings.ts';
import type { ETCD_TIMERS } from '#protocols/etcd-lock/node/state.ts';
import type { ScenarioId } from '#protocols/etcd-lock/scenarios/scenarios.ts';
import type { ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import { englishNotes } from './en-notes.ts';
import { englishView } from './en-view.ts';

export type EtcdStrings = ServiceStrings<{
  rules: EtcdRule;
  properties: PropertyParams;
  notes: NoteParams & CallNotes;
  scenarios: ScenarioId;
  settings: (typeof ETCD_SETTINGS)[number]['key'];
  values: ValueOf<typeof ETCD_SETTINGS>;
  timers: (typeof ETCD_TIMERS)[number];
  view: typeof englishView;
}>;

const english: EtcdStrings = {
  name: 'etcd lock',
  system: 'etcd',
  promise:
    'Each client puts a key with a lease into a store replicated with Raft. The oldest key owns the lock, and its revision is the fencing token.',
  survives: [
    'a holder that crashes: its lease expires, and the next client in the queue gets the lock',
    'the crash of any minority of the servers: a new leader extends every lease',
    'clock jumps: lease deadlines use monotonic timers',
  ],
  fails: [
    'a holder that is paused beyond its lease: only the resource can refuse its write',
    'a server that hangs, even a follower: its clients stay with it and lose their leases, unless transport keep-alives notice in time',
    'a waiter whose server has no leader: it may own the lock without being told, unless its watch requires a leader',
    'lost or late keep-alives: a client checks its lease only periodically, so it may notice the loss after the next client has the lock',
    'an application that does not watch its session: the mutex does not interrupt it',
    'a deposed leader that does not know it yet: it still answers keep-alives',
    'a leader whose clock runs fast: leases expire early',
    'leaders that change more often than the TTL: without checkpoints, a dead holder’s lease never expires',
    'clients that use different kinds of tokens: the resource may refuse the holder',
  ],
  differences: [
    'The Go client 3.5.16 sends ordinary calls to all endpoints in turn, so one hanging follower stalls every client. Here a client sends them to one server.',
    'In etcd 3.5.16, a follower waits 7 s for a hanging leader to answer a keep-alive, which can end a lease of 10 s. Here the client retries after `retryAfter`, and keeps the lease.',
    'gRPC sends transport keep-alives at most every 10 s, so they do not save a lease of 10 s in etcd 3.5.16. Here `dialKeepAlive` reacts after `retryAfter`.',
    'In etcd 3.5.16, a lock request just after the leader has crashed fails with a timeout. Here the client retries it, even with `requireLeader`, which affects only watches.',
    'An etcd follower acknowledges a write when it has applied the entry. Here it relays the leader’s response.',
    'etcd confirms the leader by heartbeats for a read. Here a read is a log entry.',
    'etcd’s checkpoints follow a schedule that keep-alives do not move. Here the interval restarts at each renewal, and a keep-alive waits for an entry that clears the checkpoint.',
    'etcd skips the round of heartbeats before a revocation while its Raft has ticked within three heartbeats. Here every revocation of an expired lease waits for a round.',
    'etcd’s client checks its leases once a second. Here it checks every 500 ms (`expiryCheckEvery`), because the TTL is shorter too.',
    'In etcd, any client can write any key, and the mutex leaves its key empty. Here only `lock` writes a value.',
  ],
  rules: titledTexts({
    'revoke-by-log': `Revoke through the log
      An expired lease is revoked by a log entry, which deletes all its keys in one revision. Without this rule, the leader deletes them only from its own store.`,
    'revoke-only-as-leader': `Revoke only as the leader
      Before it revokes a lease, a server verifies that it is still the leader. It checks its Raft role and, with “Confirm before revoking”, sends a round of heartbeats. Without this rule, a deposed leader’s proposal is forwarded to its successor.`,
    'extend-on-promotion': `A new leader extends every lease
      Keep-alives are not in the log, so a new leader gives each lease a full TTL plus an election timeout. Without this rule, it counts from when the lease was granted.`,
    'expired-is-expired': `Do not renew an expired lease
      A keep-alive for a lease that is being revoked waits for the revocation, and then reports that the lease has ended.`,
    'create-once': `Put the key only if it does not exist
      The transaction compares first, so a repeated request reads the key’s create revision. Without this rule, the client mistakes the revision of its latest put for the create revision.`,
    'oldest-owns': `The oldest key owns the lock
      The owner is the key with the lowest create revision under the prefix. Without this rule, it is the first key by name.`,
    'wait-for-next-older': `Watch the next older key
      A waiting client watches the key just before its own, and then checks the queue again. Without this rule, all clients watch the oldest key.`,
    'watch-from-revision': `Watch from the revision of the read
      A watch also reports a deletion that happens between the client’s read and the arrival of the watch.`,
    'check-key-after-wait': `Check your own key after waiting
      When no older key is left, a client makes sure that its own key and its session still exist.`,
    'guard-writes': `Compare the key in each transaction
      A transaction on data in etcd succeeds only if the client’s key still has the create revision with which it got the lock. Applies when the protection is “transaction”.`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      LeaseKeys: `No key outlives its lease
        On every server, each key’s lease exists.`,
      RevisionRises: `One revision per change
        The revision increases when keys change, by at most one per log entry. Servers that have applied the same entries have the same revision.`,
      KeptAliveLives: `A renewed lease does not expire early
        A lease does not expire within its TTL after the current leader has renewed it. This is not guaranteed with clock drift.`,
      TakenWithKey: `No lock without a key
        A client does not take a lock if its key was deleted before its turn came.`,
    },
    {
      LeaseKeys: ({ node, key, lease }) => `${node} has the key ${key}, but not its lease ${lease}.`,
      RevisionRises: ({ node, index, revision, other, otherIndex, otherRevision }) =>
        `${node} is at revision ${revision} after entry ${index}, and ${other === node ? 'before this step it was' : `${other} is`} at revision ${otherRevision} after entry ${otherIndex}.`,
      KeptAliveLives: ({ lease, client, after, ttl }) =>
        `${client}’s lease ${lease} is revoked ${after} ms after it was renewed for ${ttl} ms.`,
      TakenWithKey: ({ client, lock, lease }) =>
        `${client} thinks it holds ${lock}, but its key ${lock}/${lease} was deleted while it waited.`,
    },
  ),
  notes: { ...callNotesEnglish, ...englishNotes },
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      queue: `A queue of keys
        Four clients request one lock. Each waiting client watches the key before its own, so a release wakes one of them.`,
      'all-watch-the-holder': `Every client watches the holder
        One release wakes three clients, and two of them go back to waiting.`,
      'first-by-name': `The first key by name
        c2 holds the lock. c1’s key is newer, but its name sorts first.`,
      'missed-deletion': `A watch that comes too late
        c1 unlocks between c2’s read and its watch, so c2 waits for a deletion that has already happened.`,
      'waits-for-itself': `A client waits for its own key
        A response is lost, and c1 puts its key again. It then mistakes that key for an older one and waits for it, while keeping its lease alive.`,
      'expired-while-waiting': `The lease expires while its client waits
        c2 is partitioned, and its key is deleted. When c1 unlocks, c2 finds no older key, and neither does c3.`,
      'unguarded-write': `Data in etcd, but no comparison
        The writing transaction could compare the lock’s key and would then need no token. Here it does not compare.`,
      'leader-crashes': `The lock outlives its leader
        The keys are in the log, and the new leader extends every lease. c1 keeps the lock, and c2 keeps its place in the queue.`,
      'no-extension': `A new leader that does not extend leases
        It has seen none of the keep-alives, so every lease looks expired.`,
      'renewed-for-ever': `Elections keep a dead holder’s lease alive
        c1 has crashed. A leader crashes every 800 ms, and each new one extends the lease. c2 waits until that stops.`,
      'lease-checkpoints': `Checkpoints end a dead holder’s lease
        c1 crashes, and so do two leaders. Each leader writes to the log how long c1’s lease has left, and the next leader continues from there.`,
      'through-a-follower': `Through a follower
        c1 is connected to a follower and cannot reach the leader. The follower forwards its keep-alives, so c1 keeps the lock.`,
      'follower-hangs': `A follower hangs, and its client loses the lock
        The cluster still has a leader and a majority. c1 keeps sending its keep-alives to the silent follower until its lease expires.`,
      'stuck-watch': `A waiter is not told that it owns the lock
        c2’s watch is at n3, which is cut off from the other servers. c2 renews its lease elsewhere, but never hears that c1 has unlocked, and so blocks c3 too.`,
      'mixed-tokens': `Two kinds of tokens
        c2’s token is the revision at which it got the lock. c3’s is the lower revision at which it joined the queue, so the resource refuses c3 although it holds the lock.`,
      'revoked-on-one-server': `A lease is revoked only on the leader
        The leader deletes c1’s key without a log entry. From then on the servers diverge.`,
      'late-keep-alive': `A keep-alive for an expired lease
        The keep-alive arrives while the revocation is being replicated. The leader grants a full TTL anyway.`,
      'old-leader-revokes': `An old leader revokes live leases
        The leader hangs. The clients use transport keep-alives, so they notice and renew their leases with its successor. When the old leader resumes, all its deadlines have passed.`,
    }),
  },
  settings: titledTexts({
    ttl: `Lease TTL
      How long a lease lasts without a keep-alive. A client sends one every third of the TTL. Sessions in etcd’s client default to 60 s. A lease is never shorter than one and a half election timeouts.`,
    checkpointEvery: `Lease checkpoint every
      At this interval after the latest renewal, the leader logs how long a lease has left, and a new leader continues from there. 0 means never, as in etcd by default. With checkpoints enabled, etcd writes one every 5 minutes.`,
    headerTokens: `Clients with header tokens
      The listed clients, for example “c1 c2”, use the store’s revision at the time they got the lock as their token. The others use their key’s create revision. Either kind increases from holder to holder, but a mix does not.`,
    confirmRevocations: `Confirm before revoking
      On: the leader proposes to revoke an expired lease only after a majority has acknowledged a new round of heartbeats. Off: it relies on its own Raft role.`,
    dialKeepAlive: `Transport keep-alives
      Off, the default of etcd’s Go client: keep-alives and watches stay at a silent server while the connection is open. On, as with DialKeepAliveTime: they leave a server that has not responded within the client’s retry time. The real client needs at least 10 s for that.`,
    expiryCheckEvery: `Client checks its lease every
      A client notices that its lease has expired only at the next of these checks. etcd’s client checks once per second. With 0 it notices immediately, which etcd’s client does not offer.`,
    requireLeader: `Watches require a leader
      Off, the default of etcd’s Go client: a watch waits at a server that has no leader. On, as with WithRequireLeader: that server cancels the watch after three election timeouts, so the lock request fails and leaves the queue.`,
    forwarding: `Followers forward requests
      On, as in etcd: a follower serves watches itself, forwards all other requests to the leader and relays the responses. Off: it redirects the client to the leader.`,
  }),
  values: {},
  timers: {
    ...callTimersEnglish,
    ttl: 'deadline of lease',
    revoke: 'next revocation of lease',
    checkpoint: 'next checkpoint of lease',
    demote: 'lessor demotion',
    leaderless: 'cancellation of watches',
    ping: 'next transport keep-alive',
    pong: 'transport keep-alive timeout',
  },
  view: englishView,
};

export const etcdStrings = defineStrings('etcd', english);
