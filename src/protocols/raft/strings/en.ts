/** English strings for Raft. */
import { defineStrings } from '#model/language.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { asTyped, scenarioTexts } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { RAFT_SETTINGS, RaftSetting } from '#protocols/raft/node/settings.ts';
import type { RaftTimer } from '#protocols/raft/node/state.ts';
import type { ScenarioId } from '#protocols/raft/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/raft/verify/properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishOptions } from './en-options.ts';
import { englishProperties } from './en-properties.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type RaftStrings = StringsOf<{
  rules: RaftRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: RaftSetting;
  values: ValueOf<typeof RAFT_SETTINGS>;
  timers: RaftTimer;
  view: ViewStrings;
}>;

const english: RaftStrings = {
  name: 'Raft',
  epoch: 'term',
  epochText: String,
  promise:
    'All servers execute the same log. Committed entries are never lost as long as every server that restarts still has its disk.',
  survives: [
    'crashes, restarts and power failures, as long as a majority of servers comes back with its disks',
    'lost, duplicated, delayed or reordered messages',
    'partitions: the side with a majority continues, the other side waits',
  ],
  fails: [
    'no majority: nothing is committed until one is available again',
    'a server that restarts with an empty or older disk: committed entries can be lost, and the current leader does not resend entries that the server once acknowledged',
    'servers that start with different memberships, or send false messages',
    'a forced new cluster (request n3 force-new-cluster): writes that the survivor missed are lost, and if the old majority returns, there are two clusters. etcd differs: it also drops the entries that the survivor had not seen committed, and its old members exit as removed',
    'adding an unreachable voter: a one-member etcd cluster accepts it and then stops taking writes; the lab cannot show this outage, because its leader refuses a server that does not catch up',
    'a leadership transfer that times out or loses its leader: it fails and is not repeated, although a target that was already told to start its election may still win. The target must first acknowledge a new entry, so with the default timeout, a link of 80 ms is already too slow',
    'a round trip that outlasts the election timeout, even on one server’s fast clock: candidates start again before their votes arrive',
    'a client that cannot reach the leader, if the followers only redirect it',
    'without PreVote and CheckQuorum, a server that was removed or gets no responses from a majority: it keeps starting elections, or stays the leader',
    'without sessions, a client sends each write only once, so it times out if its response is lost or late',
  ],
  ...englishOptions,
  notes: englishNotes,
  properties: englishProperties,
  conditions: {
    'forced-cluster': (node) => `after ${node ?? 'a server'} is forced to start a new cluster`,
    'no-check-quorum': () => 'without CheckQuorum',
    'no-pre-vote': () => 'without PreVote',
  },
  scenarios: scenarioTexts({
    'election-and-write': `An election and a write
    Three servers elect a leader, which copies x = 1 to a majority and then commits it.`,
    'new-leader': `The leader crashes, and another takes over
    The other two servers elect a new leader and keep taking writes. The old leader returns and catches up.`,
    'figure-8-panels': `Figure 8, from (a) to (e)
    An entry is on a majority of the servers and is still overwritten. It is safe only once an entry of the leader’s own term follows it.`,
    'first-election': `First election
    The first server to time out asks for votes, becomes the leader and commits a client’s command.`,
    replication: `Replication
    Three commands are copied to all logs. Each is committed once three of the five servers have it on disk.`,
    'leader-crash': `The leader crashes
    A follower times out after the crash and wins the next term. The old leader returns as a follower.`,
    'split-vote': `Split vote
    Two candidates get two votes each in the same term. Random timeouts break the tie in the next term.`,
    'minority-leader': `A leader cut off from its majority
    The old leader’s entry is never committed, and is overwritten after the partition heals.`,
    'cut-off-leader': `Check-quorum: a leader steps down
    A leader that no longer hears from a majority steps down by itself. This run also uses pre-votes and client sessions.`,
    'disruptive-server': `A disruptive server
    While n5 is isolated, it keeps raising its term. When it returns, it deposes a healthy leader.`,
    'figure-7': `Figure 7: seven different logs
    The leader of term 8 finds where each follower’s log diverges from its own, and makes all seven logs identical.`,
    'figure-8': `Figure 8: on a majority, but not committed
    Entry 2 of term 2 reaches three servers in term 4, but is not committed. It is overwritten in term 5.`,
    'figure-8-broken': `Figure 8, with the rule off
    The leader of term 4 commits entry 2 of term 2 by counting replicas. n5 overwrites it in term 5.`,
    'stale-read': `A stale read
    Client c1 reads x from a deposed leader and gets 1, although c2 has already written 2.`,
    'read-index': `The same read, with ReadIndex
    The isolated leader’s heartbeats do not reach a majority, so it does not reply. c1 gets 2 from the new leader.`,
    lease: `Lease reads
    The leader serves reads without a heartbeat round. When it is isolated, its lease expires before a new leader is elected.`,
    'lease-clock-skew': `A lease with a slow clock
    The isolated leader’s clock runs at quarter speed, so it still trusts its lease after a new leader is elected.`,
    'lease-across-terms': `A lease and an old message
    A delayed rejection raises n2’s term, and n2 forgets that it heard from n1. It votes for n3 while n1 still serves lease reads.`,
    'lease-pause': `A pause after the lease check
    Leader n1 checks its lease, then pauses as if for garbage collection. It returns a stale value after a new leader is elected.`,
    snapshot: `A snapshot for a lagging follower
    When n5 restarts, the entries that it needs have been compacted, so it receives a snapshot.`,
    'duplicate-request-broken': `Sent twice, without sessions
    The network duplicates an append, which is executed at two indices, so x becomes aa instead of a.`,
    'single-server-change': `Adding and removing a server
    Server n4 catches up before it becomes a voter. Then the leader, n1, removes itself.`,
    'new-voter-waits': `A new voter without an election timer
    Only n3, a new voter, has the newest log. It never starts an election, so there is no leader.`,
    'joint-consensus': `Joint consensus
    In the joint configuration, decisions need a majority of the three old voters and of the three new ones.`,
    'bug-of-2015': `The membership bug of 2015
    Two leaders change the membership before committing anything, and a committed entry is lost.`,
    'replace-member': `A dead member is replaced
    Server n3 is removed, and an empty n4 catches up and takes its place. No write fails, and the cluster survives another crash.`,
    'forced-recovery': `A forced recovery loses a write
    Server n3 forces a new cluster after n1 and n2 crash. It serves clients again, but without x = 2, which was acknowledged.`,
    'leadership-transfer': `Leadership transfer
    The leader tells n3 to start an election immediately, so there is no wait for an election timeout.`,
    'leader-leaves': `A leader hands over before it stops
    By the time n1 stops, n3 is the leader, so c1 does not have to wait for an election timeout.`,
    'lost-writes': `Acknowledged but not on disk
    Follower n2 acknowledges a write before syncing it. A power failure then erases the committed write.`,
    'empty-disk': `A server returns with an empty disk
      Server n2 forgets a committed write and then votes for n3, which never had it.`,
    'stuck-disk': `A leader’s disk gets stuck
      Server n3 sends nothing while it waits for its disk, so it is replaced. ZAB’s leader would stay, and commit through its followers.`,
    'different-members': `Servers disagree on the membership
      Server n3 thinks it is the whole cluster, so there are two leaders in the same term.`,
    'three-regions': `Three regions lose the leader’s site
      Dublin goes down with the leader. Frankfurt and Virginia still have three of five servers, so they elect another leader and keep taking writes.`,
    'two-data-centres': `Two data centres are not enough
      With three servers in Main and two in Standby, the cluster survives the loss of Standby, but not of Main. With two in each, it survives neither.`,
    'far-leader': `A near leader and a far one
      For a client in Frankfurt, a write takes about 25 ms with the leader in Frankfurt, and about 160 ms with the leader in Virginia.`,
    'double-vote': `A forgotten vote
      Server n3 forgets its vote when it steps down, votes again in the same term, and so elects a second leader.`,
    'reordered-append': `A delayed, short message
    A delayed AppendEntries arrives last and deletes an entry that was already acknowledged.`,
    'pre-vote-standoff': `Two candidates that block each other
      Candidate n2 cannot win, but it refuses pre-votes to n3, which could. No leader is ever elected.`,
    'pre-vote-migration': `Pre-vote and a higher term
      Server n3 has a short log but is in term 9. n2 learns that term from its refusal, and then wins.`,
    'pre-vote-log-behind': `Pre-votes for a server whose log is behind
      Server n2 cannot win, but n3 grants it pre-votes. n2 keeps raising the term and interrupting n3, which could win.`,
    'pre-vote-last-leader': `The last leader is refused pre-votes
      Server n3 still thinks n1 is the leader, so it refuses n1’s pre-vote request. No other server can win.`,
    'refused-append': `Rejected entries that do not reset the timer
    Follower n3 is behind and rejects new entries. They do not reset its timer, so it keeps starting elections although it hears from n1.`,
    'leader-leaves-in-vain': `A leadership transfer that needs pre-votes
      Server n3 is told to take over, but the others refuse its pre-votes because they have just heard from n1.`,
  }),
  values: asTyped('log', 'read-index', 'lease', 'local', 'redirect', 'forward', 'entries', 'sessions'),
  timers: {
    election: 'election timeout',
    heartbeat: 'heartbeat',
    quorum: 'quorum check',
    sync: 'disk write',
    commit: 'more entries to commit',
    transfer: 'transfer timeout',
    answer: 'lease read reply',
    stop: 'wait for successor',
  },
  client: clientEnglish,
  view: englishView,
};

export const raftStrings = defineStrings('raft', english);
