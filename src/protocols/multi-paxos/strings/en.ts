/** English strings for Multi-Paxos. */
import { defineStrings } from '#model/language.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/node/rules.ts';
import { asTyped, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import type { MULTI_PAXOS_SETTINGS, MultiPaxosSetting } from '#protocols/multi-paxos/node/settings.ts';
import type { MultiPaxosTimer } from '#protocols/multi-paxos/node/state.ts';
import type { ScenarioId } from '#protocols/multi-paxos/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/multi-paxos/verify/properties.ts';
import { englishProperties, englishNotes } from './en-sentences.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type MultiPaxosStrings = StringsOf<{
  rules: MultiPaxosRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: MultiPaxosSetting;
  values: ValueOf<typeof MULTI_PAXOS_SETTINGS>;
  timers: MultiPaxosTimer;
  view: ViewStrings;
}>;

const english: MultiPaxosStrings = {
  name: 'Multi-Paxos',
  epoch: 'ballot',
  epochText: ballotLabel,
  promise:
    'All servers execute the same sequence of commands. Paxos decides each slot, and a stable leader needs one round trip per slot.',
  survives: [
    'crashes and restarts of any server, as long as a majority comes back with its disks',
    'lost, duplicated, delayed or reordered messages',
    'several leaders at a time: they can delay decisions, but not cause wrong ones',
  ],
  fails: [
    'no majority: nothing is decided until one is available again',
    'proposers that preempt each other: without a leader or back-off, this can go on forever',
    'a server that can send to the others but gets no responses from a majority: it stays the leader or keeps starting elections, which blocks all clients',
    'a client that cannot reach the leader: the other servers only redirect it',
    'a round trip that outlasts the election timeout: candidates start again before their promises arrive',
    'switching off the old members before a majority of the new ones has caught up with the change',
    'servers that lose their disk or send false messages',
    'without sessions, a client sends each write only once, so it times out if its response is lost or late',
  ],
  rules: titledTexts({
    'promise-covers-all-slots': `A promise covers all slots
    A promise applies to every slot, including those that the acceptor has not seen yet. Without this rule, an old leader can still get a later slot decided.`,
    'accept-not-below-promise': `Accept nothing below the promise
    An acceptor rejects proposals with ballots below its promise. Without this rule, an old leader can overrule a new one.`,
    'accept-raises-promise': `Accepting a ballot promises it
    An acceptor that accepts a proposal also promises its ballot, even if it was not asked for a promise. Without this rule, it can accept a lower ballot later.`,
    'persist-promise': `Promises survive a crash
    An acceptor syncs a promise to disk before it replies. Without this rule, a restart loses the promise, and an old leader is accepted again.`,
    'persist-accept': `Votes survive a crash
    An acceptor syncs a vote to disk before it replies. Without this rule, a restart loses the vote, and possibly a chosen value.`,
    'report-votes': `A promise reports all votes
    An acceptor’s promise includes all its votes in the requested slots. Without this rule, a new leader does not know which values may be chosen.`,
    'report-truncation': `A promise reports compacted slots
    An acceptor that has compacted slots sends its snapshot with the promise. Without this rule, a new leader assumes those slots are empty.`,
    'majority-quorum': `A quorum is a majority
    A quorum is more than half of the members, so any two quorums overlap. Without this rule, half is enough, and two quorums can be disjoint.`,
    'count-own-promises': `Count only this ballot’s promises
    A proposer counts only promises for its current ballot. Without this rule, it counts late ones for an earlier ballot.`,
    'adopt-reported': `Adopt the reported value
    A new leader proposes the reported value in every slot that has one. Without this rule, it can replace a chosen value with its own.`,
    'adopt-highest': `Adopt the highest-ballot vote
    If several votes are reported for a slot, the one with the highest ballot wins. Without this rule, the leader can adopt a value that was not chosen.`,
    'prepare-all-slots': `Prepare from the first unknown slot
    A new leader asks for votes in every slot whose decision it does not know. Without this rule, it asks only about slots after its last vote, and misses chosen values.`,
    'fill-holes': `Fill gaps with no-ops
    If no vote is reported for a slot, but one is for a later slot, the leader proposes a no-op. Without this rule, the slot stays empty, and later slots are never executed.`,
    'count-own-ballot': `Count votes from one ballot
    A value is chosen when a quorum has accepted it in one ballot. Without this rule, votes from different ballots are added up.`,
    'fresh-ballot-after-restart': `A fresh ballot after a restart
    A server that restarts picks a ballot higher than any it has used. Without this rule, it can propose a second value in the same ballot.`,
    'window-enforced': `Propose only within the window
    At most WINDOW slots beyond the decided ones are open at a time. Without this rule, a slot can be proposed before its members are known.`,
    'resend-proposals': `Resend undecided proposals
    A proposal that is still open at the next heartbeat is sent again. Without this rule, one lost message can block its slot and all later ones.`,
    'back-off': `Back off when rejected
    After a rejection, a proposer waits for a random time that grows with each failure. Without this rule, two proposers can preempt each other forever.`,
    'commit-own-ballot-only': `Use only votes from the leader’s ballot
    When a leader reports a slot as decided, a server treats its own vote as the decided value only if the vote is from that leader’s ballot. Without this rule, it can use a stale vote.`,
    'apply-in-order': `Execute in order
    Slots may be decided in any order, but are executed in slot order. Without this rule, servers end up with different states.`,
    deduplicate: `Execute once
    A command that is decided in two slots is executed only in the first. Without this rule, a command that was proposed again takes effect twice.`,
    'snapshot-sessions': `Sessions are part of snapshots
    A snapshot records which commands each session has executed. Without this rule, a server that starts from it can execute a command again.`,
    'reconfigure-at-window': `New members start at slot + WINDOW
    A membership change decided in slot s takes effect at slot s + WINDOW. Without this rule, it takes effect immediately, even for slots that are already open.`,
    'read-own-ballot': `Decide reported values before reading
    A new leader serves reads only after all reported slots are decided. Without this rule, it can miss a chosen value.`,
    'read-round': `A heartbeat round for every read
    Before a leader serves a read, a quorum must acknowledge a heartbeat. Without this rule, a deposed leader returns stale values.`,
    'lease-holds-promises': `No promise to others during a lease
    A server that has heard from its leader within T promises no other ballot. Without this rule, another server can become the leader while the lease lasts.`,
  }),
  properties: englishProperties,
  notes: englishNotes,
  scenarios: scenarioTexts({
    'one-write': `One leader, one write
    Server n1 asks for promises once. After that, c1’s write needs one round trip: n1 proposes it in slot 1, and a majority accepts it.`,
    'steady-leader': `A stable leader
    Phase 1 runs once, at the start. After that, a write takes one round of Accept messages, and a read one round of heartbeats.`,
    'rung-basic': `Step 1: one Paxos instance per slot
    Three servers propose in the same slot and preempt each other. Note how much each command costs.`,
    'rung-leader': `Step 2: one leader
    Only n1 proposes, so there are no more duels. A command costs 20 messages and two round trips.`,
    'rung-multi': `Step 3: phase 1 once for all slots
    The Prepare messages are gone. A command costs 12 messages, one round trip and one fsync per server.`,
    'rung-pipelined': `Step 4: several slots at once (pipelining)
    Three slots are open at a time, one per client. The messages are the same, but latency is much lower.`,
    'rung-full': `Step 5: decisions piggybacked on other messages
    The Commit messages are gone. The next proposal or heartbeat carries the decisions, so a command costs 8 messages.`,
    'rung-thrifty': `Step 6: proposals to a quorum only (thrifty)
    Proposals go to only two servers. A command costs 4 messages, and the other two servers fetch it later.`,
    'leader-crash': `The leader crashes
    After the crash, another server takes over with a higher ballot and handles c1’s next command. n1 returns as a follower.`,
    preemption: `Preempted, and proposed again
    Another command wins slot 1, so n1 forwards its own command to n3, which proposes it in another slot.`,
    pipelining: `Decided out of order, executed in order
    Slots 2 and 3 are decided before slot 1, but executed after it.`,
    'pipelining-broken': `Executed out of order
    Slot 2 is executed while slot 1 is still open.`,
    hole: `A gap is filled with a no-op
    No vote is reported for slot 1. The new leader fills it with a no-op so that slot 2 can be executed.`,
    'hole-broken': `A gap that is not filled
    Slots 2 and 3 are decided but not executed, because slot 1 stays empty.`,
    'stale-commit-broken': `An old vote is mistaken for the decision
    The leader of ballot 1:n2 reports slot 3 as decided, and n3 treats its own vote from ballot 1:n1 as the decided value.`,
    'truncated-promise-broken': `A promise that omits compacted slots
    Server n3 assumes that compacted slots are empty, and proposes no-ops where commands were already chosen.`,
    'known-slots-broken': `Prepared only after the last known slot
    Server n3 asks only about slots from 3 onwards. It misses the value chosen in slot 1 and proposes a no-op there.`,
    'promise-for-all-broken': `A promise for known slots only
    Both n1 and n3 get slot 2 decided, because n2’s promise did not cover it.`,
    'duplicate-command-broken': `One command, executed twice
    The same append is executed in two slots, so x becomes aa instead of a.`,
    'ballot-reuse-broken': `A ballot that is used twice
    Two values are proposed in slot 1, both in ballot 1:n1. n2 learns the first one, and n1 the second.`,
    duel: `Dueling proposers
    Proposers n1 and n2 preempt each other in slot 1 until random back-off lets one succeed.`,
    'duel-broken': `Dueling proposers without back-off
    The two proposers keep preempting each other with higher ballots, and nothing is decided.`,
    reconfiguration: `New members, a window later
    The old members decide the change in slot 5. The new members decide from slot 9 on.`,
    'reconfiguration-broken': `New members at once
    Slots that are open when the membership changes are decided by the wrong members.`,
    'window-broken': `Proposals beyond the window
    The old members decide slots 3 and 4 before the change that assigns those slots to the new members.`,
    snapshot: `A snapshot for a lagging server
    When n5 returns, the slots that it needs have been compacted, so it receives a snapshot.`,
    'stale-read': `A stale read
    Client c1 reads x from a deposed leader and gets 1, although c2 has written 2.`,
    'read-round': `The same read, with a heartbeat round
    The isolated leader’s heartbeat does not reach a quorum, so it does not reply. c1 gets 2 from the new leader.`,
    lease: `Lease reads
    The other servers reject n2 while n1’s lease lasts. Once n1 is isolated and its lease expires, it stops serving reads.`,
    'lease-broken': `A lease that acceptors ignore
    The other servers promise n2’s ballot immediately. n1 still trusts its lease and returns 1, although 2 is decided.`,
    'lease-pause': `A lease and a long pause
    Leader n1 is paused while another server takes over. When it resumes, its clock shows that its lease has expired.`,
    'lease-clock-skew': `A lease with a slow clock
    The isolated leader’s clock runs at quarter speed, so it still trusts its lease after a new leader is elected.`,
  }),
  settings: {
    ...clientEnglish.settings,
    ...titledTexts({
      variant: `Variant
      basic: one Paxos instance per slot, and every server proposes. leader: one server proposes, still with both phases for each slot. multi: phase 1 once for all slots. pipelined: several slots at a time. full: decisions are reported with the next proposal.`,
      window: `WINDOW
      How many slots beyond the decided ones may be open, and how many slots later a membership change takes effect. The variants before pipelined open one slot at a time.`,
      thrifty: `Thrifty
      Proposals go only to as many servers as a quorum needs. If one of them does not reply, the others receive the proposal after one or two heartbeats.`,
      electionTimeout: `Election timeout T
      A server that does not hear from a leader for a random time between T and 2T prepares a higher ballot. Leases last T.`,
      heartbeat: `Heartbeat interval
      How often a leader sends heartbeats and resends open proposals. It should be much shorter than the election timeout.`,
      backOff: `Back-off
      The longest a proposer waits after its first failure in the basic variant. It doubles with every further failure.`,
      reads: `Reads
      How a get is served: through a slot (log), after a round of heartbeats (read-index), under the leader’s lease (lease), or from the server’s own state, which may be stale (local). In the basic and leader variants, read-index and lease also take a slot.`,
      lease: `Master lease
      A server that has heard from its leader within T promises no other ballot. Lease reads need this. It also keeps a healthy leader from being replaced.`,
      leaseDrift: `Clock drift bound
      The largest allowed ratio between clock speeds. A leader trusts its lease for T divided by this factor.`,
      snapshotEvery: `Snapshot interval
      A server takes a snapshot and discards old votes after this many executed slots. 0: never. A membership change always causes a snapshot.`,
      sessionLimit: `Sessions
      How many sessions are kept. The least recently used one is evicted first.`,
      members: `Initial members
      The initial voting servers, for example n1,n2,n3. The others are learners. Empty: all servers.`,
    }),
  },
  values: {
    ...asTyped('basic', 'leader', 'multi', 'pipelined', 'full'),
    ...asTyped('log', 'read-index', 'lease', 'local', 'slots', 'sessions'),
  },
  timers: { election: 'election timeout', heartbeat: 'heartbeat', retry: 'back-off' },
  client: clientEnglish,
  view: englishView,
};

export const multiPaxosStrings = defineStrings('multiPaxos', english);
