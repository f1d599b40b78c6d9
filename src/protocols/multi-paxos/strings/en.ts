/** English for Multi-Paxos. */
import { asTyped, scenarioTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import { ballotLabel } from '#protocols/ballots/node/ballot.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import type { MULTI_PAXOS_SETTINGS, MultiPaxosSetting } from '#protocols/multi-paxos/node/settings.ts';
import type { MultiPaxosTimer } from '#protocols/multi-paxos/node/state.ts';
import type { ScenarioId } from '#protocols/multi-paxos/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/multi-paxos/verify/properties.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/verify/rules.ts';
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

export const english: MultiPaxosStrings = {
  name: 'Multi-Paxos',
  epoch: 'ballot',
  epochText: ballotLabel,
  promise:
    'All servers execute the same sequence of commands. Paxos decides each slot of it, and a stable leader needs one round of messages for a slot.',
  survives: [
    'crashes and restarts of any server, as long as a majority returns with its disk',
    'messages that are lost, duplicated, late or out of order',
    'several leaders at a time: they can delay decisions, but not cause wrong ones',
  ],
  fails: [
    'no majority: nothing is decided until there is one again',
    'proposers that stop each other: without a leader or back-off perhaps for ever',
    'servers that lose their disk or send false messages',
  ],
  rules: titledTexts({
    'promise-covers-all-slots': `A promise covers all slots
    A promise is for every slot, also for those that the acceptor has not heard of. Without this an old leader can still get a later slot decided.`,
    'accept-not-below-promise': `Accept nothing below the promise
    An acceptor refuses proposals of ballots below its promise. Without this an old leader can decide against a new one.`,
    'accept-raises-promise': `Accepting a ballot promises it
    An acceptor that accepts a proposal also promises its ballot, even if it was not asked for a promise. Without this it can accept a lower ballot later.`,
    'persist-promise': `Promises survive a crash
    An acceptor forces a promise to disk before it answers. Without this a restart loses the promise, and an old leader is accepted again.`,
    'persist-accept': `Votes survive a crash
    An acceptor forces a vote to disk before it answers. Without this a restart loses the vote, and with it perhaps a chosen value.`,
    'report-votes': `A promise reports all votes
    With a promise an acceptor reports all its votes in the slots in question. Without this a new leader does not know which values may be chosen.`,
    'report-truncation': `A promise reports compacted slots
    An acceptor that has compacted slots sends its snapshot with the promise. Without this a new leader takes those slots for empty.`,
    'majority-quorum': `A quorum is a majority
    A quorum is more than half of the members, so any two quorums share a server. Without this half is enough, and two quorums may share none.`,
    'count-own-promises': `Count promises of this ballot
    A proposer counts only promises for its current ballot. Without this it counts late ones for an earlier ballot.`,
    'adopt-reported': `Adopt the reported value
    A new leader proposes the reported value in each slot for which there is one. Without this it can replace a chosen value with its own.`,
    'adopt-highest': `Adopt the vote of the highest ballot
    If several votes are reported for a slot, the one of the highest ballot counts. Without this the leader can adopt a value that was not chosen.`,
    'prepare-all-slots': `Prepare from the first unknown slot
    A new leader asks for votes in every slot that it does not know as decided. Without this it asks only about slots after its last vote, and misses chosen values.`,
    'fill-holes': `Fill gaps with no-ops
    If no vote is reported for a slot, but one is for a later slot, the leader proposes a no-op. Without this the slot stays empty, and later slots are never executed.`,
    'count-own-ballot': `Count votes of one ballot
    A value is chosen when a quorum has accepted it in one ballot. Without this votes of several ballots are added up.`,
    'fresh-ballot-after-restart': `A fresh ballot after a restart
    A server that restarts takes a ballot above all that it has used. Without this it can propose a second value in the same ballot.`,
    'window-enforced': `Propose only within the window
    At most WINDOW slots beyond the decided ones are open at a time. Without this a slot can be proposed before its members are known.`,
    'resend-proposals': `Resend undecided proposals
    A proposal that is still open at the next heartbeat is sent again. Without this one lost message can block its slot and all later ones.`,
    'back-off': `Back off when refused
    After a refusal a proposer waits for a random time, longer after each failure. Without this two proposers can stop each other for ever.`,
    'commit-own-ballot-only': `Use only votes of the leader’s ballot
    When a leader reports a slot as decided, a server takes its own vote for the decided value only if it is of that leader’s ballot. Without this it can take an old vote.`,
    'apply-in-order': `Execute in order
    Slots may be decided in any order, but are executed one after the other. Without this servers end up with different states.`,
    deduplicate: `Execute once
    A command that is decided in two slots is executed only in the first. Without this a command that was proposed again takes effect twice.`,
    'snapshot-sessions': `Sessions are part of snapshots
    A snapshot contains which commands the sessions have executed. Without this a server that starts from it can execute a command again.`,
    'reconfigure-at-window': `New members from slot + WINDOW on
    New members that are decided in slot s decide from slot s + WINDOW on. Without this they decide at once, also slots that are already open.`,
    'read-own-ballot': `Decide reported values before reading
    A new leader answers reads only after all reported slots are decided. Without this it can miss a chosen value.`,
    'read-round': `A heartbeat round for every read
    Before a leader answers a read, a quorum answers a heartbeat. Without this a leader that was replaced returns old values.`,
    'lease-holds-promises': `No promise to others during a lease
    A server that has heard from its leader within T promises no other ballot. Without this another server can lead while the lease lasts.`,
  }),
  properties: englishProperties,
  notes: englishNotes,
  scenarios: scenarioTexts({
    'one-write': `One leader, one write
    Watch for n1 asking for promises once. After that c1’s write needs one round: n1 proposes it in slot 1, and a majority accepts it.`,
    'steady-leader': `A stable leader
    Watch for phase 1 happening once, at the start. After it a write takes one round of Accept messages, and a read one round of heartbeats.`,
    'rung-basic': `Step 1: one instance of Paxos for each slot
    Watch for three servers proposing in the same slot and stopping each other, and for what a command costs.`,
    'rung-leader': `Step 2: one leader
    Watch for n1 being the only proposer. There are no duels any more, and a command costs 20 messages and two round trips.`,
    'rung-multi': `Step 3: phase 1 once for all slots
    Watch for the missing Prepare messages: a command costs 12 messages, one round trip and one forced write on each server.`,
    'rung-pipelined': `Step 4: several slots at once (pipelining)
    Watch for three slots being open at a time, one for each client. The messages are the same, but clients wait much less.`,
    'rung-full': `Step 5: decisions piggybacked on other messages
    Watch for the missing Commit messages: the next proposal or heartbeat reports what is decided, and a command costs 8 messages.`,
    'rung-thrifty': `Step 6: proposals to a quorum only (thrifty)
    Watch for proposals going to two servers only: a command costs 4 messages, and the other two servers fetch it later.`,
    'leader-crash': `The leader crashes
    Watch for another server preparing a higher ballot after the crash. It leads and takes c1’s next command, and n1 returns as a follower.`,
    preemption: `Pre-empted, and proposed again
    Watch for n1: another command is decided in slot 1, so it forwards its own command to n3, which proposes it in another slot.`,
    pipelining: `Decided out of order, executed in order
    Watch for slots 2 and 3: they are decided before slot 1, but executed after it.`,
    'pipelining-broken': `Executed out of order
    Watch for slot 2 being executed while slot 1 is still open.`,
    hole: `A gap is filled with a no-op
    Watch for slot 1, for which no vote is reported: the new leader gets a no-op decided there, so that slot 2 can be executed.`,
    'hole-broken': `A gap that is not filled
    Watch for slots 2 and 3 being decided but not executed, because slot 1 stays empty.`,
    'stale-commit-broken': `An old vote is taken for the decision
    Watch for n3: the leader of ballot 1:n2 reports slot 3 as decided, and n3 takes its own vote of ballot 1:n1 for the decided value.`,
    'truncated-promise-broken': `A promise that omits compacted slots
    Watch for n3 taking compacted slots for empty and proposing no-ops where commands are chosen.`,
    'known-slots-broken': `Prepared only after the last known slot
    Watch for n3 asking only about slots from 3 on. It does not learn of the value chosen in slot 1 and proposes a no-op there.`,
    'promise-for-all-broken': `A promise for known slots only
    Watch for n1 and n3 both getting slot 2 decided, because n2’s promise did not cover it.`,
    'duplicate-command-broken': `One command, executed twice
    Watch for the same append being executed in two slots: x becomes aa, although the client asked once.`,
    'ballot-reuse-broken': `A ballot that is used twice
    Watch for two values in slot 1, both of ballot 1:n1. n2 learns the first one, and n1 the second.`,
    duel: `Dueling proposers
    Watch for n1 and n2 refusing each other in slot 1, until random waiting times let one succeed.`,
    'duel-broken': `Dueling proposers without back-off
    Watch for ever higher ballots: each attempt is stopped by the other proposer, and nothing is decided.`,
    reconfiguration: `New members, a window later
    Watch for the old members deciding the change in slot 5. The new members decide from slot 9 on.`,
    'reconfiguration-broken': `New members at once
    Watch for slots that are open when the members change: they are decided by the wrong members.`,
    'window-broken': `Proposals beyond the window
    Watch for slots 3 and 4: the old members decide them before the change that assigns them to others.`,
    snapshot: `A snapshot for a server far behind
    Watch for n5 returning after the slots that it needs were compacted. It receives a snapshot of the state instead.`,
    'stale-read': `A stale read
    Watch for c1 reading x from a leader that was replaced: it gets 1, although c2 has written 2.`,
    'read-round': `The same read, with a round
    Watch for the cut-off leader, which does not answer because no quorum answers its heartbeat. c1 gets 2 from the new leader.`,
    lease: `Reads by lease
    Watch for the others refusing n2 while n1’s lease lasts, and for n1, once it is cut off, not answering reads after its lease has ended.`,
    'lease-broken': `A lease that acceptors ignore
    Watch for the others promising n2’s ballot at once. n1 still relies on its lease and answers 1, although 2 is decided.`,
    'lease-pause': `A lease and a long pause
    Watch for n1, which is paused while another server takes over. When it resumes, its clock shows that its lease has ended.`,
    'lease-clock-skew': `A lease with a slow clock
    Watch for the cut-off leader, whose clock runs at a quarter of its speed: it still relies on its lease when another server leads.`,
  }),
  settings: {
    ...clientEnglish.settings,
    ...titledTexts({
      variant: `Variant
      basic: one instance of Paxos for each slot, and every server proposes. leader: one server proposes, still with both phases for each slot. multi: phase 1 once for all slots. pipelined: several slots at a time. full: decisions are reported with the next proposal.`,
      window: `WINDOW
      How many slots beyond the decided ones may be open, and after how many slots new members decide. The variants before pipelined open one slot at a time.`,
      thrifty: `Thrifty
      Proposals go only to as many servers as a quorum needs. If one of them does not answer, the others receive the proposal after one or two heartbeats.`,
      electionTimeout: `Election timeout T
      A server that hears from no leader for a random time from T to 2T prepares a higher ballot. Leases last T.`,
      heartbeat: `Heartbeat interval
      How often a leader sends heartbeats and resends open proposals. Should be much less than the election timeout.`,
      backOff: `Back-off
      In the variant basic: the longest time that a proposer waits after its first failure. It doubles with every further failure.`,
      reads: `Reads
      How a get is answered: through a slot (log), after a round of heartbeats (read-index), by the leader’s lease (lease), or from the server’s own state, which may be stale (local). In the variants basic and leader, read-index and lease also take a slot.`,
      lease: `Master lease
      A server that has heard from its leader within T promises no other ballot. Needed for reads by lease. It also keeps a working leader from being replaced.`,
      leaseDrift: `Clock drift bound
      By what factor the speeds of clocks may differ. A leader relies on its lease for T divided by this factor.`,
      snapshotEvery: `Snapshot interval
      After how many executed slots a server takes a snapshot and removes old votes. 0: never.`,
      sessionLimit: `Sessions
      How many sessions are kept. The least recently used one is removed first.`,
      members: `Members at the start
      The servers that decide at first, for example n1,n2,n3. Empty: all servers. The others only learn.`,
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
