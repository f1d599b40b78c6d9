/** English for rules, properties, settings and scenarios: a title, and below it what each says; with terms only where a property is violated. */
import type { PropertyParams } from '#protocols/two-phase/verify/properties.ts';
import { list } from '#protocols/kit/strings/en-phrases.ts';
import { DONE, nth } from './en-phrases.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import type { Titled } from '#protocols/kit/strings/protocol-strings.ts';
import type { TwoPhaseSetting } from '#protocols/two-phase/node/settings.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/verify/rules.ts';
import type { ScenarioId } from '#protocols/two-phase/scenarios/scenarios.ts';

const { retryAfter, giveUpAfter } = clientEnglish.settings;

/** What each says, and what goes wrong without it. */
export const englishRules = titledTexts<TwoPhaseRule>({
  unanimous: `Commit only if all vote yes
    The coordinator commits only if no participant votes no. Without this a majority is enough, and it commits what a participant has aborted.`,
  'count-each-vote-once': `Count each vote once
    The coordinator counts one vote for each participant. Without this a duplicated message counts as the vote of another participant.`,
  'decision-irreversible': `Decisions are irreversible
    A vote that arrives after the decision is ignored. Without this a late yes turns an abort into a commit, although participants have aborted.`,
  'no-unilateral-abort-after-yes': `No unilateral abort after a yes vote
    A participant that has voted yes waits for the decision. Without this it aborts after a timeout, although the others may commit.`,
  'force-prepared-record': `Force the prepared record
    A participant forces its prepared record, with all its writes, to disk before it votes yes. Without this a power failure can lose what it has promised to commit.`,
  'force-commit-record': `Force the commit record
    The coordinator forces the commit record to disk before it sends COMMIT. Without this it can restart without the record and answer abort.`,
  'force-collecting-record': `Force the list of participants
    With presumed commit the coordinator forces the list of participants to disk before it asks for votes. Without this it can restart without the list and answer commit for an undecided transaction.`,
  'ack-after-durable': `Acknowledge a decision once it is on disk
    A participant forces a decision to disk before it confirms it. Without this a power failure can lose the decision after the coordinator has forgotten it.`,
  'remember-until-all-acks': `Remember until all have confirmed
    The coordinator keeps a decision until all participants have confirmed it. Without this it forgets earlier, and answers later questions by a presumption that may be wrong.`,
  'presume-rightly': `Presume what the variant says
    A coordinator without a record of a transaction answers abort, or commit with presumed commit. Without this it answers the opposite.`,
  'recovery-retakes-locks': `Recovery takes the locks again
    A participant that restarts in doubt locks its keys before it does anything else. Without this other transactions change them before the decision.`,
  'locks-until-decision': `Hold locks until the decision
    A participant keeps its locks after a yes vote. Without this other transactions read and change keys whose values are not decided.`,
  'recovery-skips-live': `An undecided transaction is not an aborted one
    A question about a transaction that is still being decided waits. Without this the coordinator finds no commit record in its log and answers abort.`,
  'late-prepare-refused': `Refuse a late PREPARE
    A participant votes yes only if it has done its work for the transaction. Without this it promises to commit work that it does not have.`,
  'abort-answer-binds': `A peer that answers abort aborts, too
    A participant that has not voted may answer abort to others, if it aborts first. Without this it may still vote yes.`,
  'fresh-tid': `Transaction identifiers are unique
    A coordinator uses new identifiers after a restart, and begins no request twice. Without this old votes and decisions count for a new transaction.`,
  'resend-decision': `Resend the decision until it is acknowledged
    The coordinator sends its decision again until all have confirmed it. Without this one lost message keeps it from ever forgetting the transaction.`,
  inquire: `Participants in doubt ask for the decision
    A participant in doubt asks again and again. Without this one lost message leaves its keys locked for ever.`,
  'backup-checks-committed': `A backup coordinator asks the acceptors first
    A server that takes over proposes the votes that the acceptors report. Without this it aborts whatever they report, although the coordinator may have committed.`,
  'acceptor-majority': `A majority of acceptors
    A decision needs more than half of the acceptors. Without this one is enough, and other acceptors can decide differently.`,
  'acceptor-promise': `Acceptors keep their promises
    An acceptor refuses ballots below one that it has promised. Without this it accepts a late vote after another server has taken over.`,
  'ask-one-coordinator': `Ask the same coordinator again
    A client that gets no answer asks the same coordinator again. Without this it asks another one, which begins the transaction a second time.`,
  'answer-after-durable': `Reply only once the record is on disk
    A server forces to disk what its no vote, its confirmation or its answer “aborted” relies on. Without this a power failure can lose it, and a late copy of the request is committed.`,
  'guesses-stay-local': `Peers are told the outcome, not a heuristic decision
    A participant that has learned the outcome answers peers with it. Without this it answers with the heuristic decision of its operator, and they follow that.`,
});

const value = (text: string | null) => (text === null ? 'no value' : text);
const LACKS: { readonly [what in PropertyParams['WAL']['lacks']]: string } = {
  prepared: 'a prepared record',
  decision: 'the decision',
  commit: 'a commit record',
  acceptors: 'the votes of all participants on a majority of acceptors',
  vote: 'its vote',
  promise: 'its promise',
  acceptance: 'the votes that it has accepted',
};

/** What each promises, and how its violation reads. */
export const englishProperties = propertyTexts<PropertyParams>(
  {
    AC1: `Agreement
      No two servers decide differently about a transaction. Heuristic decisions of operators are not counted here.`,
    AC2: `Commit only if all vote yes
      A transaction is committed only if every participant has voted, and none has voted no.`,
    AC3: `No abort if all vote yes
      A coordinator that has received a yes or read-only vote from every participant does not abort.`,
    AC4: `Decisions are irreversible
      A participant that has committed or aborted a transaction never does the opposite, even after a crash.`,
    AC5: `Every participant decides after repair
      After all failures are repaired, no participant stays in doubt for long. A coordinator that is down counts as a failure that is not repaired.`,
    AnsweredOnce: `One outcome per request
      All answers to the same request of a client report the same outcome.`,
    EndInTime: `The coordinator writes its end record
      In the absence of failures the coordinator receives all confirmations and writes the end record in limited time.`,
    WAL: `Write-ahead logging
      The record behind a yes vote, a commit or a confirmation is on disk before the message is sent. With Paxos Commit this also holds for every vote and every answer of an acceptor.`,
    InDoubtLocks: `Participants in doubt hold their locks
      A participant that has voted yes holds all its locks until it knows the decision, even after a restart.`,
    Serializable: `Serializability
      A transaction reads and overwrites only values of committed transactions. This is not checked any more after a heuristic decision.`,
    NoUnilateral: `No unilateral decision after a yes vote
      A participant that has voted yes commits or aborts only if that is decided, or if another participant has voted no.`,
    ForgetSafe: `The presumption is right after forgetting
      If a coordinator has forgotten a transaction while a participant is in doubt about it, the presumption is the decision.`,
    EndSafe: `All yes voters have the decision before the end record
      When the coordinator writes the end record, every participant that voted yes has the decision on disk.`,
    DecidedOnce: `One decision per transaction
      All servers that decide a transaction decide the same.`,
    BegunOnce: `Transaction identifiers are unique
      No two transactions have the same identifier.`,
    HeuristicDamage: `Heuristic decisions match the outcome
      What an operator decides for a participant in doubt is also the outcome. Two-phase commit cannot ensure this.`,
    Committed: `A transaction was committed
      A transaction is decided: commit.`,
    Aborted: `A transaction was aborted
      A transaction is decided: abort.`,
    Blocked: `A participant was blocked
      A participant is in doubt, and no server that it can reach knows the decision. Two-phase commit allows this.`,
  },
  {
    AC1: ({ tid, node, decision, other, otherDecision }) =>
      `${node} has ${DONE[decision]} ${tid}, but ${other} has ${DONE[otherDecision]} it.`,
    AC2: ({ tid, node, missing, against }) =>
      `${node} commits ${tid}, but ${[...(against.length === 0 ? [] : [`${list(against)} voted no`]), ...(missing.length === 0 ? [] : [`${list(missing)} did not vote`])].join(' and ')}.`,
    AC3: ({ tid, node, yes }) => `${node} aborts ${tid}, but all participants (${list(yes)}) have voted for it.`,
    AC4: ({ tid, node, first, second }) => `${node} had ${DONE[first]} ${tid}, and has now ${DONE[second]} it.`,
    AC5: ({ tid, node, since }) =>
      `${node} is still in doubt about ${tid}, although there has been no failure for ${since} ms.`,
    AnsweredOnce: ({ node, request, first, second }) =>
      `${node} answers that ${request} is ${DONE[second]}, but an earlier answer was that it is ${DONE[first]}.`,
    EndInTime: ({ tid, since }) =>
      `${tid} is decided but not confirmed by all, although there has been no failure for ${since} ms.`,
    WAL: ({ tid, node, said, lacks }) => `${node} sends ${said} for ${tid} without ${LACKS[lacks]} on disk.`,
    InDoubtLocks: ({ tid, node, key }) => `${node} is in doubt about ${tid}, but has not locked the key ${key} for it.`,
    Serializable: ({ tid, node, key, found, right }) =>
      `${tid} uses ${value(found)} for ${key} at ${node}, but after all committed transactions it is ${value(right)}.`,
    NoUnilateral: ({ tid, node, decision }) =>
      `${node} has ${DONE[decision]} ${tid} after a yes vote, but that was not the decision.`,
    ForgetSafe: ({ tid, node, outcome, presumption }) =>
      `${node} is in doubt about ${tid}, and the presumption is ${presumption}, but ${outcome === null ? 'that is not decided' : `the decision is ${outcome}`}.`,
    EndSafe: ({ tid, coordinator, node, outcome }) =>
      `${coordinator} writes the end record of ${tid}, but the disk of ${node} does not have the decision: ${outcome}.`,
    DecidedOnce: ({ tid, node, first, second }) => `${tid} was decided: ${first}. Now ${node} decides: ${second}.`,
    BegunOnce: ({ tid, node, times }) => `${node} begins ${tid} for the ${nth(times)} time.`,
    HeuristicDamage: ({ tid, node, decided, outcome }) =>
      `An operator has ${DONE[decided]} ${tid} at ${node}, but the outcome is ${outcome}.`,
    Committed: ({ tid, participants }) => `${tid} is committed. The participants are ${list(participants)}.`,
    Aborted: ({ tid, node }) => `${node} decides to abort ${tid}.`,
    Blocked: ({ tid, node }) => `${node} is blocked on ${tid}.`,
  },
);

export const englishSettings: Record<TwoPhaseSetting, Titled> = {
  retryAfter,
  giveUpAfter,
  ...titledTexts({
    presumption: `Variant
      What a coordinator answers about a transaction of which it has no record. Presumed abort saves records and confirmations for aborts, presumed commit for commits, presumed nothing for neither.`,
    cooperative: `Cooperative termination
      Participants in doubt also ask each other. Off: they ask only the coordinator.`,
    readOnlyVotes: `Read-only votes
      A participant that has only read is finished after its vote: it needs no record and no decision. Off: it votes yes like the others.`,
    paxosCommit: `Paxos Commit
      Participants send their votes to acceptors, and a majority of these keeps the decision. If the coordinator fails, another server can take over. Presumptions and confirmations are not used.`,
    coordinator: `Coordinator
      The server that coordinates, such as n2. Empty: the first one.`,
    otherCoordinators: `Other coordinators
      Further servers that coordinate, such as n2,n3. A transaction is coordinated by the one that its client asks. Empty: none.`,
    participants: `Participants
      The servers that own keys, such as n2,n3: x belongs to the first, y to the second, z to the third. Empty: all that do not coordinate.`,
    acceptors: `Acceptors
      The servers that accept votes with Paxos Commit, such as n5,n6,n7. Empty: the first three that own keys.`,
    voteTimeout: `Vote timeout
      How long the coordinator waits for the work, and then for the votes, before it aborts. With Paxos Commit it asks the acceptors instead.`,
    prepareTimeout: `PREPARE timeout
      How long a participant that has done its work waits for PREPARE before it aborts.`,
    lockTimeout: `Lock timeout
      How long a participant waits for locks before it aborts. This resolves deadlocks.`,
    decisionTimeout: `Decision timeout
      How long a participant in doubt waits before it asks for the decision. The wait doubles with each question, up to eight times this one.`,
    resendAfter: `Resend interval
      How long the coordinator waits for confirmations before it sends its decision again.`,
  }),
};

export const englishScenarios = scenarioTexts<ScenarioId>({
  'one-transaction': `One transaction, all vote yes
    Watch for the two phases: n1 asks n2 and n3 for their votes, and commits when both have voted yes.`,
  transactions: `Transactions over three servers
    Watch for each transaction being committed by all its participants or by none. Now and then one of them votes no.`,
  'presumed-nothing': `Presumed nothing
    Watch for the abort being forced, sent and confirmed just as the commit is: four messages for each participant, but two for n4, which voted no.`,
  'presumed-abort': `Presumed abort
    Watch for the abort: the coordinator writes no record of it, and no participant confirms it. No record means abort.`,
  'presumed-commit': `Presumed commit
    Watch for the list of participants being forced first, and for the commit, which no participant confirms. No record means commit.`,
  'read-only-vote': `Read-only participants
    Watch for n2 and n3: they vote read-only, release their locks at once and do not receive the decision.`,
  'no-vote': `One participant votes no
    Watch for n2, where x is too small for the transfer: its no is enough, and n3 and n4 drop what they have prepared.`,
  'lock-wait': `Waiting for locks
    Watch for three transactions that need x: each waits until the one before it is decided.`,
  deadlock: `A deadlock
    Watch for two transactions waiting for each other, one at n2 and one at n3. One of them aborts after the lock timeout.`,
  'coordinator-crash': `The coordinator crashes: blocked
    Watch for three participants in doubt, with their keys locked. They ask each other, but only n1 knows the decision.`,
  'cooperative-succeeds': `Cooperative termination: a peer knows the decision
    Watch for n3 and n4 asking n2, the only one that received COMMIT. They do not need the coordinator.`,
  'cooperative-fails': `Cooperative termination: no reachable peer knows the decision
    Watch for n3 and n4 asking each other without success until they can reach n2 again.`,
  'not-voted-peer': `A peer that has not voted
    Watch for n4: it is asked before it has received PREPARE. So it aborts, answers abort, and refuses the late PREPARE.`,
  'not-voted-peer-broken': `A peer answers abort, then votes yes
    Watch for n4: it answers abort to the others but still votes yes afterwards, and n1 commits.`,
  'participant-recovery': `A participant restarts in doubt
    Watch for n3: its log has a prepared record and no decision, so it takes its locks again and asks.`,
  'paxos-commit': `Paxos Commit: no participant blocks
    Watch for the same crash with votes that go to three acceptors: n2 takes over, and all commit without n1.`,
  'slow-coordinator-broken': `Takeover without asking the acceptors
    Watch for n2 aborting whatever the acceptors report, although n1 has committed.`,
  'late-vote-broken': `An acceptor that breaks its promise
    Watch for n4’s vote being accepted after n2 has decided to abort. n1 counts it and commits.`,
  'early-forget': `Forgotten too early
    Watch for n1 writing the end record after the first confirmation. n3 is still in doubt, asks, and is told abort by presumption.`,
  'commit-not-forced': `A commit record that is lost
    Watch for the power failure at n1: its commit record was not forced, so it answers abort, but n2 and n4 have committed.`,
  'collecting-not-forced': `Presumed commit without the list of participants
    Watch for n4’s no: n1 loses its list of participants in a power failure, has no record, and answers commit.`,
  'locks-lost': `In doubt without locks
    Watch for n2: it restarts in doubt but does not lock x, so c2’s addition is overwritten when COMMIT arrives.`,
  'prepared-in-memory': `A prepared record that is lost
    Watch for n2: its prepared record was not forced, so after a power failure it has nothing to commit when COMMIT arrives.`,
  'mind-changed': `A decision that is reversed
    Watch for n4’s late yes: n1 had decided to abort, and n2 and n3 have aborted, but now n1 commits.`,
  'votes-doubled': `Votes that count twice
    Watch for the yes votes of n2 and n3, which the network duplicates: n1 counts four votes from three participants and commits before n4’s no arrives.`,
  'majority-commits': `Commit by majority
    Watch for two yes votes and one no: n1 commits, but n4 has aborted.`,
  impatient: `A unilateral abort after a yes vote
    Watch for n3: COMMIT does not reach it, and it aborts by itself although it has voted yes.`,
  'late-prepare': `A PREPARE that arrives too late
    Watch for n4: it has already aborted when PREPARE arrives, but still votes yes.`,
  'recovery-aborts-live': `An answer from the log alone
    Watch for n2 being told abort because there is no commit record yet. Then n4’s vote arrives, and n1 commits.`,
  'tid-reuse': `A transaction identifier used twice
    Watch for c1’s retry: n1 has lost its memory and begins c1.1 again, which its participants have already aborted.`,
  'two-coordinators': `One coordinator is down, the other is not
    Watch for c2: n2 commits its transactions while n1 is down. Only the one that needs x waits, because x is locked for c1.1.`,
  'two-coordinators-deadlock': `Two coordinators and a deadlock
    Watch for n3 and n4: each has locked a key that the other transaction needs. No coordinator can see this, and a timeout resolves it.`,
  'asked-elsewhere': `The retry goes to another coordinator
    Watch for c1’s retry: n2 begins the transaction that n1 has committed, and answers that it was aborted.`,
  'heuristic-right': `A heuristic decision that is right
    Watch for n3: an operator commits there while all participants are blocked. Its locks are released at once, and the outcome turns out to be commit.`,
  'heuristic-wrong': `A heuristic decision that is wrong
    Watch for n3: an operator aborts there what n1 has committed. The data at n3 is now wrong and has to be repaired by hand.`,
  'request-forgotten': `An abort that a power failure loses
    Watch for n1: it answers c1 that c1.1 is aborted, loses its record of the request in a power failure, and commits a late copy.`,
  'guess-told': `A wrong heuristic decision is passed on
    Watch for n3: it has learned that c1.1 is committed, but still answers n2 and n4 with the decision of its operator. They abort.`,
});
