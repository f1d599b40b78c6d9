/** English for single-decree Paxos. */
import { asTyped, scenarioTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import { ballotLabel } from '#protocols/ballots/node/ballot.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import type { PAXOS_SETTINGS, PaxosSetting } from '#protocols/paxos/node/settings.ts';
import type { PaxosTimer } from '#protocols/paxos/node/state.ts';
import type { ScenarioId } from '#protocols/paxos/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/paxos/verify/properties.ts';
import type { PaxosRule } from '#protocols/paxos/verify/rules.ts';
import { englishProperties, englishNotes } from './en-sentences.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type PaxosStrings = StringsOf<{
  rules: PaxosRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: PaxosSetting;
  values: ValueOf<typeof PAXOS_SETTINGS>;
  timers: PaxosTimer;
  view: ViewStrings;
}>;

export const english: PaxosStrings = {
  name: 'Paxos',
  epoch: 'ballot',
  epochText: ballotLabel,
  promise:
    'One decision: at most one value is ever chosen, however many proposers there are and whatever messages and servers fail.',
  survives: [
    'crashes, restarts and power failures of any server, as long as a quorum of acceptors returns with its disk',
    'messages that are lost, duplicated, late or out of order',
    'several proposers at a time: they can delay the decision, but not cause a wrong one',
  ],
  fails: [
    'no quorum: nothing is chosen until there is one again',
    'proposers that stop each other: no wrong value is chosen, but without back-off perhaps none at all',
    'acceptors that lose their disk or send false messages',
  ],
  rules: titledTexts({
    'quorums-intersect': `Quorums intersect
    Every quorum of phase 1 shares an acceptor with every quorum of phase 2. Without this, half of the acceptors are a quorum, in a grid any row, and two values can be chosen.`,
    'record-promise': `Remember promises
    An acceptor remembers the highest ballot that it has promised. Without this it still votes in lower ballots.`,
    'accept-not-below-promise': `No vote below a promise
    An acceptor does not vote in a ballot below its promise. Without this it casts votes that the proposer with the promise does not know of.`,
    'accept-raises-promise': `A vote raises the promise
    A vote in a ballot is also a promise of that ballot. Without this a vote in an older ballot can replace a newer one.`,
    'acceptor-durable': `Promise and vote are on disk before the answer
    An acceptor forces its promise and its vote to disk before it answers. Without this a restart loses them, and it can vote differently.`,
    'separate-ballot-variables': `Separate ballots for promise and vote
    An acceptor keeps the ballot of its promise and the ballot of its vote in two variables. Without this a promise makes an old vote look new.`,
    'fresh-ballot-after-restart': `A fresh ballot after a restart
    A proposer keeps its last round on disk and never uses a ballot twice. Without this it can propose two values in one ballot.`,
    'count-own-ballot': `Count promises for this ballot
    A proposer counts only promises for its current ballot. Without this it counts late ones, whose senders may have voted since.`,
    'adopt-reported-value': `Adopt the reported value
    If promises report a vote, the proposer proposes the value of that vote, not its own. Without this a chosen value can be replaced.`,
    'highest-reported-value': `Adopt the vote of the highest ballot
    If several votes are reported, the proposer adopts the one of the highest ballot. Without this it adopts the first that it receives, which may not be the chosen value.`,
    'one-value-per-ballot': `One value per ballot
    A proposer proposes one value in a ballot. Without this it also proposes the value of a second client in it.`,
    'count-one-ballot': `Count votes of one ballot
    Only votes of the same ballot make a quorum. Without this votes of several ballots are added up, and a server learns a value that is not chosen.`,
    'read-finishes-round': `A read completes the ballot that it finds
    If a read finds a vote, the proposer completes phase 2 for that value before it answers. Without this a read can return a value that is not chosen.`,
    'back-off': `Back off when refused
    After a refusal a proposer waits for a random time, longer after each failure. Without this two proposers can stop each other for ever.`,
  }),
  properties: englishProperties,
  notes: englishNotes,
  scenarios: scenarioTexts({
    'one-proposer': `One proposer, one value
    Watch for the two phases: n1 asks all servers for a promise, then for a vote for tea. Two votes of three are enough.`,
    'three-wishes': `Three proposals, one decision
    Watch for n1’s tea getting one vote before n5 and n3 begin higher ballots. That vote is reported to both, so both must propose tea.`,
    roles: `Separate proposers, acceptors and learners
    Watch for two proposers, three acceptors and two learners. The learners learn the value from the proposer, and n2’s cake comes too late.`,
    duel: `Dueling proposers
    Watch for n1 and n2 beginning ever higher ballots. Each stops the other just before its votes arrive, and nothing is chosen.`,
    'duel-cured': `Dueling proposers, with back-off
    Watch for n1 and n2 stopping each other three times. After each refusal both wait for a random time, longer each time, until one succeeds.`,
    'below-promise': `A vote below a promise
    Watch for n4: it has promised 1:n2 to n2 but still votes for tea in 1:n1, so both tea and cake are chosen.`,
    amnesia: `An acceptor forgets its promise
    Watch for n4: it promises 1:n2, crashes, restarts without that promise and votes in 1:n1. Both tea and cake are chosen.`,
    'own-value': `A proposer that ignores a vote
    Watch for n2: n4 reports a vote for tea, but n2 proposes cake, although tea is chosen.`,
    'any-value': `The older of two votes is adopted
    Watch for n3: votes for tea in 1:n1 and for cake in 1:n2 are reported to it. It adopts tea, the older one, while cake is being chosen.`,
    'one-variable': `One ballot variable for promise and vote
    Watch for n4’s promise of 1:n3: it makes its old vote for tea look newer than the chosen cake, so n3 proposes tea.`,
    'unraised-promise': `A vote that does not raise the promise
    Watch for n6: it votes for cake in 1:n2 and then for tea in 1:n1, so the chosen cake is not reported to n3.`,
    'ballot-reuse': `A ballot used twice
    Watch for n1: after a crash it does not know that it has used ballot 1:n1 and proposes cake in it. Then its earlier requests for tea in 1:n1 arrive.`,
    'stale-promise': `A stale promise
    Watch for n4’s promise of 1:n1 arriving when n1 is at 2:n1. n1 counts it, although n4 has voted for cake since.`,
    'mixed-ballots': `Votes of two ballots added up
    Watch for n7: it adds a vote for tea in 1:n1 to one in 1:n3 and concludes that tea is chosen, although no ballot has two votes for it.`,
    'two-values': `Two values in one ballot
    Watch for n1 proposing tea and then cake in ballot 1:n1. n2 and n3 vote for different values, and each vote makes a majority with one of n1.`,
    'unfinished-read': `A read that does not complete the ballot
    Watch for c2 reading tea, which has only one vote. Its next read returns that nothing is chosen.`,
    'chosen-unknown': `Chosen, but not yet learned
    Watch for tea being chosen while all messages about it are lost and its proposer crashes. The learner finds out by asking.`,
    failover: `The distinguished proposer crashes
    Watch for n1 crashing when one other acceptor has voted for tea. n2 takes over, receives a report of that vote and completes the decision.`,
    sizes: `Flexible quorums: four promises, two votes
    Watch for tea being chosen by n1 and n2 alone. n2 needs four promises for a ballot of its own and has to wait until n4 is back.`,
    grid: `Quorums in a grid
    Watch for tea being chosen by the column of n1 and n4, two acceptors of six. n2 then gets the promises of its row, which shares n1 with that column.`,
    'split-grid-broken': `Quorums that do not intersect
    Watch for a row being a quorum in both phases: one row chooses tea, the other cake.`,
  }),
  settings: {
    retryAfter: clientEnglish.settings.retryAfter,
    giveUpAfter: clientEnglish.settings.giveUpAfter,
    ...titledTexts({
      proposers: `Proposers
      For example n1,n2. Empty: all servers.`,
      acceptors: `Acceptors
      The servers that promise and vote. Empty: all servers.`,
      learners: `Learners
      The servers that learn the chosen value. Empty: all servers.`,
      quorums: `Quorums
      majority: more than half in both phases. grid: a row in phase 1, a column in phase 2. custom: the two numbers below.`,
      gridColumns: `Columns of the grid
      Acceptors fill the grid row by row, so their number must be a multiple of this one.`,
      phase1: `Quorum of phase 1
      How many acceptors must promise if quorums are custom. It is raised if it is too small to intersect every quorum of phase 2.`,
      phase2: `Quorum of phase 2
      How many acceptors must vote if quorums are custom.`,
      learning: `Learning
      broadcast: acceptors send their votes to every learner. via-proposer: the proposer sends the result to the learners. query: learners ask the acceptors.`,
      queryEvery: `Query interval
      How often a learner that does not know the value asks the acceptors. 0: never.`,
      distinguished: `Distinguished proposer
      Only one proposer at a time proposes. The others watch its heartbeats and send clients to it.`,
      electionTimeout: `Election timeout T
      A proposer that receives no heartbeat for a random time from T to 2T becomes the distinguished one.`,
      heartbeat: `Heartbeat interval
      How often the distinguished proposer sends a heartbeat.`,
      followers: `Requests to other servers
      What a server that may not propose does with a request: redirect the client, or forward the request.`,
      nack: `Acceptors report refusals
      A refusal is sent back with the promised ballot. Off: acceptors do not answer, and proposers wait for a timeout.`,
      phaseTimeout: `Phase timeout
      How long a proposer waits for a quorum before it sends its request again or, if refusals are not reported, begins a higher ballot.`,
      backoff: `Back-off
      The shortest time that a proposer waits after a failure. The longest is twice that after the first failure, four times after the second, and so on.`,
    }),
  },
  values: {
    ...asTyped('majority', 'grid', 'custom', 'columns', 'acceptors'),
    ...asTyped('broadcast', 'via-proposer', 'query', 'redirect', 'forward'),
  },
  timers: {
    retry: 'retry',
    prepare: 'phase 1 timeout',
    accept: 'phase 2 timeout',
    heartbeat: 'heartbeat',
    election: 'election timeout',
    query: 'next query',
  },
  client: clientEnglish,
  view: englishView,
};
