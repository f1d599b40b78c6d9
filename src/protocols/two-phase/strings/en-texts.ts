/** English strings for rules, properties, settings and scenarios. Each has a title line followed by a description. */
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import type { PropertyParams } from '#protocols/two-phase/verify/properties.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { DONE, nth } from './en-phrases.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { Titled } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { TwoPhaseSetting } from '#protocols/two-phase/node/settings.ts';
import type { ScenarioId } from '#protocols/two-phase/scenarios/scenarios.ts';

const { retryAfter, giveUpAfter } = clientEnglish.settings;

/** What each rule requires, and what goes wrong without it. */
export const englishRules = titledTexts<TwoPhaseRule>({
  unanimous: `Commit only if all vote yes
    The coordinator commits only if no participant votes no. Without this rule, a majority is enough, and it can commit a transaction that a participant has aborted.`,
  'count-each-vote-once': `Count each vote once
    The coordinator counts one vote per participant. Without this rule, a duplicated message counts as another participant’s vote.`,
  'decision-irreversible': `Decisions are irreversible
    A vote that arrives after the decision is ignored. Without this rule, a late yes turns an abort into a commit, although participants have aborted.`,
  'no-unilateral-abort-after-yes': `No unilateral abort after a yes vote
    A participant that has voted yes waits for the decision. Without this rule, it aborts after a timeout, although the others may commit.`,
  'force-prepared-record': `Force the prepared record
    A participant forces its prepared record, with all its writes, to disk before it votes yes. Without this rule, a power failure can erase writes that it has promised to commit.`,
  'force-commit-record': `Force the commit record
    The coordinator forces the commit record to disk before it sends COMMIT. Without this rule, it can restart without the record and report an abort.`,
  'force-collecting-record': `Force the list of participants
    With presumed commit, the coordinator forces the list of participants to disk before it asks for votes. Without this rule, it can restart without the list and report a commit for an undecided transaction.`,
  'ack-after-durable': `Acknowledge a decision once it is on disk
    A participant forces a decision to disk before it acknowledges it. Without this rule, a power failure can erase the decision after the coordinator has forgotten it.`,
  'remember-until-all-acks': `Remember until all have acknowledged
    The coordinator keeps a decision until all participants have acknowledged it. Without this rule, it forgets too early and replies to later inquiries with a presumed outcome that may be wrong.`,
  'presume-rightly': `Presume the correct outcome
    A coordinator with no record of a transaction replies abort, or commit under presumed commit. Without this rule, it gives the opposite reply.`,
  'recovery-retakes-locks': `Reacquire locks after a restart
    A participant that restarts in doubt locks its keys before it does anything else. Without this rule, other transactions can change them before the decision.`,
  'locks-until-decision': `Hold locks until the decision
    A participant keeps its locks after a yes vote. Without this rule, other transactions can read and change keys before the outcome is known.`,
  'recovery-skips-live': `Do not treat undecided as aborted
    An inquiry about a transaction that is still being decided has to wait. Without this rule, the coordinator finds no commit record in its log and reports an abort.`,
  'late-prepare-refused': `Refuse a late PREPARE
    A participant votes yes only if it has done its work for the transaction. Without this rule, it promises to commit work that it has not done.`,
  'abort-answer-binds': `A peer that replies abort must abort
    A participant that has not voted may tell its peers to abort, but only if it aborts first. Without this rule, it may still vote yes.`,
  'fresh-tid': `Transaction identifiers are unique
    A coordinator uses new identifiers after a restart and never begins a request twice. Without this rule, old votes and decisions are applied to a new transaction.`,
  'resend-decision': `Resend the decision until it is acknowledged
    The coordinator resends its decision until all participants have acknowledged it. Without this rule, one lost message keeps it from ever forgetting the transaction.`,
  inquire: `Participants in doubt ask for the decision
    A participant in doubt keeps asking for the decision. Without this rule, one lost message leaves its keys locked forever.`,
  'backup-checks-committed': `A backup coordinator asks the acceptors first
    A server that takes over proposes the votes that the acceptors report. Without this rule, it aborts regardless of what they report, although the coordinator may have committed.`,
  'acceptor-majority': `Require a majority of acceptors
    A decision needs more than half of the acceptors. Without this rule, one is enough, and other acceptors can decide differently.`,
  'acceptor-promise': `Acceptors keep their promises
    An acceptor refuses ballots below one that it has promised. Without this rule, it accepts a late vote after another server has taken over.`,
  'ask-one-coordinator': `Retry with the same coordinator
    A client that gets no reply retries with the same coordinator. Without this rule, it tries another one, which begins the transaction a second time.`,
  'answer-after-durable': `Reply only once the record is on disk
    A server forces its state to disk before it votes no, acknowledges a decision or reports an abort. Without this rule, a power failure can erase that state, and a late duplicate of the request can commit.`,
  'guesses-stay-local': `Give peers the outcome, not a heuristic decision
    A participant that has learned the outcome passes it on to peers that ask. Without this rule, it passes on its operator’s heuristic decision, and they follow it.`,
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

/** What each property guarantees, and the message shown when it is violated. */
export const englishProperties = propertyTexts<PropertyParams>(
  {
    AC1: `Agreement
      No two servers reach different decisions on a transaction. Heuristic decisions by operators are checked separately.`,
    AC2: `Commit only if all vote yes
      A transaction is committed only if every participant has voted, and none has voted no.`,
    AC3: `No abort if all vote yes
      A coordinator that has received a yes or read-only vote from every participant does not abort.`,
    AC4: `Decisions are irreversible
      A participant that has committed or aborted a transaction never does the opposite, even after a crash.`,
    AC5: `Every participant decides after repair
      After all failures are repaired, no participant stays in doubt for long. A coordinator that is down counts as an unrepaired failure.`,
    AnsweredOnce: `One outcome per request
      All replies to the same client request report the same outcome, which is that of its transaction, with the values that it read. A heuristic decision is applied once, as requested, or else refused.`,
    EndInTime: `The coordinator writes its end record
      If nothing fails, the coordinator receives all acknowledgements and writes the end record within a bounded time.`,
    WAL: `Write-ahead logging
      The log record for a yes vote, a commit or an acknowledgement is on disk before the message is sent. With Paxos Commit, this also applies to every vote and every reply from an acceptor.`,
    InDoubtLocks: `Participants in doubt hold their locks
      A participant that has voted yes holds all its locks until it knows the decision, even after a restart.`,
    Serializable: `Serializability
      A transaction reads and overwrites only values written by committed transactions. After a heuristic decision, this is no longer checked for that decision’s keys.`,
    NoUnilateral: `No unilateral decision after a yes vote
      A participant that has voted yes follows the decision. It aborts without one only if another participant has voted no.`,
    ForgetSafe: `The presumed outcome is correct
      If a coordinator forgets a transaction while a participant is in doubt about it, the presumed outcome matches the decision. With Paxos Commit, the acceptors keep their votes until no participant is in doubt.`,
    EndSafe: `All yes voters have the decision before the end record
      When the coordinator writes the end record, every participant that voted yes has the decision on disk.`,
    DecidedOnce: `One decision per transaction
      All servers that decide a transaction reach the same decision. With Paxos Commit, a server that takes over proposes the latest votes that the acceptors report.`,
    BegunOnce: `Transaction identifiers are unique
      No two transactions have the same identifier.`,
    HeuristicDamage: `Heuristic decisions match the outcome
      An operator’s decision for a participant in doubt matches the real outcome. Two-phase commit cannot guarantee this.`,
    Committed: `A transaction was committed
      A server decides to commit a transaction.`,
    Aborted: `A transaction was aborted
      A server decides to abort a transaction.`,
    Blocked: `A participant was blocked
      A participant is in doubt, and cannot learn the decision until a fault is repaired. Two-phase commit allows this.`,
  },
  {
    AC1: ({ tid, node, decision, other, otherDecision }) =>
      `${node} has ${DONE[decision]} ${tid}, but ${other} has ${DONE[otherDecision]} it.`,
    AC2: ({ tid, node, missing, against }) =>
      `${node} commits ${tid}, but ${[...(against.length === 0 ? [] : [`${list(against)} voted no`]), ...(missing.length === 0 ? [] : [`${list(missing)} did not vote`])].join(' and ')}.`,
    AC3: ({ tid, node, yes }) => `${node} aborts ${tid}, but all participants (${list(yes)}) voted to commit.`,
    AC4: ({ tid, node, first, second }) => `${node} had ${DONE[first]} ${tid}, and has now ${DONE[second]} it.`,
    AC5: ({ tid, node, since }) =>
      `${node} is still in doubt about ${tid}, although there has been no failure for ${since} ms.`,
    AnsweredOnce(params) {
      if ('heuristic' in params)
        return `What ${params.node} does with the heuristic decision ${params.heuristic} does not match the request or its response.`;
      const report = `${params.node} reports that ${params.request} is ${DONE[params.second]}`;
      if ('first' in params) return `${report}, but an earlier reply said that it was ${DONE[params.first]}.`;
      return params.untrue === 'reads'
        ? `${report}, but with other values than its participants read.`
        : `${report}, but that was not decided.`;
    },
    EndInTime: ({ tid, since }) =>
      `${tid} is decided but not acknowledged by all participants, although there has been no failure for ${since} ms.`,
    WAL: ({ tid, node, said, lacks }) => `${node} sends ${said} for ${tid} without ${LACKS[lacks]} on disk.`,
    InDoubtLocks: ({ tid, node, key }) => `${node} is in doubt about ${tid}, but has not locked the key ${key} for it.`,
    Serializable: ({ tid, node, key, found, right }) =>
      `${tid} uses ${value(found)} for ${key} at ${node}, but the committed transactions left ${value(right)}.`,
    NoUnilateral: ({ tid, node, decision }) =>
      `${node} has ${DONE[decision]} ${tid} after a yes vote, but that was not the decision.`,
    ForgetSafe(params) {
      if ('acceptor' in params)
        return `${params.node} is in doubt about ${params.tid}, but the acceptor ${params.acceptor} drops a promise or a vote for it.`;
      const { tid, node, outcome, presumption } = params;
      return `${node} is in doubt about ${tid}, and the presumed outcome is ${presumption}, but ${outcome === null ? 'no decision has been made' : `the decision is ${outcome}`}.`;
    },
    EndSafe: ({ tid, coordinator, node, outcome }) =>
      `${coordinator} writes the end record for ${tid}, but ${node} does not have the decision (${outcome}) on disk.`,
    DecidedOnce(params) {
      if ('voter' in params)
        return `${params.node} takes over ${params.tid}, and proposes a vote for ${params.voter} that does not follow from the acceptors’ reports.`;
      const { tid, node, first, second } = params;
      return `The decision on ${tid} was ${first}, but ${node} now decides to ${second}.`;
    },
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
      What a coordinator replies about a transaction that it has no record of. Presumed abort saves log records and acknowledgements on aborts, presumed commit saves them on commits, and presumed nothing saves none.`,
    cooperative: `Cooperative termination
      Participants in doubt also ask each other. If off, they ask only the coordinator.`,
    readOnlyVotes: `Read-only votes
      A participant that only reads is finished once it has voted, and needs neither a log record nor the decision. If off, it votes yes like the others.`,
    paxosCommit: `Paxos Commit
      Participants send their votes to acceptors, and a majority of them stores the decision. If the coordinator fails, another server can take over. Presumed outcomes and acknowledgements are not used.`,
    coordinator: `Coordinator
      The server that coordinates transactions, for example n2. If empty, the first server is used.`,
    otherCoordinators: `Other coordinators
      Additional coordinators, for example n2,n3. Each transaction is coordinated by the server that its client contacts. If empty, there are none.`,
    participants: `Participants
      The servers that own keys, for example n2,n3. x belongs to the first, y to the second and z to the third. If empty, all servers except the coordinators are used.`,
    acceptors: `Acceptors
      The servers that accept votes in Paxos Commit, for example n5,n6,n7. If empty, the first three participants are used.`,
    voteTimeout: `Vote timeout
      How long the coordinator waits for the work, and then for the votes, before it aborts. With Paxos Commit, it asks the acceptors instead.`,
    prepareTimeout: `PREPARE timeout
      How long a participant that has done its work waits for PREPARE before it aborts.`,
    lockTimeout: `Lock timeout
      How long a participant waits for locks before it aborts. This resolves deadlocks.`,
    decisionTimeout: `Decision timeout
      How long a participant in doubt waits before it asks for the decision. The wait doubles with each inquiry, up to eight times this value.`,
    resendAfter: `Resend interval
      How long the coordinator waits for acknowledgements before it resends its decision.`,
  }),
};

export const englishScenarios = scenarioTexts<ScenarioId>({
  'all-or-nothing': `A transaction commits on three servers
    The coordinator asks every participant for its vote. All vote yes, so it decides to commit and tells them.`,
  'participant-crashes': `A participant crashes after its vote
    The transaction commits without n3, which finds its yes vote on disk after the restart and commits too.`,
  'blocked-participants': `The participants are blocked
    The coordinator crashes after all have voted yes. They can neither commit nor abort, and keep their locks until it returns.`,
  'one-transaction': `One transaction, all vote yes
    In phase 1, n1 asks n2 and n3 for their votes. In phase 2, it commits because both voted yes.`,
  transactions: `Transactions across three servers
    Each transaction commits on all of its participants or on none. Occasionally a participant votes no.`,
  'presumed-nothing': `Presumed nothing
    An abort is forced, sent and acknowledged just like a commit. That takes four messages per participant, except for n4, which voted no and needs two.`,
  'presumed-abort': `Presumed abort
    The coordinator does not log the abort, and no participant acknowledges it. A missing record means abort.`,
  'presumed-commit': `Presumed commit
    The coordinator forces the list of participants first, and no participant acknowledges the commit. A missing record means commit.`,
  'read-only-vote': `Read-only participants
    n2 and n3 vote read-only, release their locks immediately and do not receive the decision.`,
  'no-vote': `One participant votes no
    x is too small for the transfer, so n2 votes no. That is enough to abort, and n3 and n4 discard their prepared writes.`,
  'lock-wait': `Waiting for locks
    Three transactions need x. Each waits until the one before it is decided.`,
  deadlock: `A deadlock
    Two transactions wait for each other, one at n2 and one at n3. One of them aborts after the lock timeout.`,
  'coordinator-crash': `The coordinator crashes: blocked
    Three participants are in doubt, with their keys locked. They ask each other, but only n1 knows the decision.`,
  'cooperative-succeeds': `Cooperative termination: a peer knows the decision
    Only n2 received COMMIT. n3 and n4 learn the decision from n2, without the coordinator.`,
  'cooperative-fails': `Cooperative termination: no reachable peer knows the decision
    n3 and n4 ask each other, but stay blocked until they can reach n2 again.`,
  'not-voted-peer': `A peer that has not voted
    A peer asks n4 for the decision before PREPARE has arrived. n4 aborts, replies abort, and later refuses the late PREPARE.`,
  'not-voted-peer-broken': `A peer replies abort, then votes yes
    n4 tells its peers to abort but still votes yes afterwards, so n1 commits.`,
  'crash-before-vote': `A participant crashes before voting
    n3 and n4 vote yes, but n2’s vote never comes. The coordinator needs every vote to commit, so it times out and aborts.`,
  'participant-recovery': `A participant restarts in doubt
    n3’s log has a prepared record but no decision, so n3 reacquires its locks and asks for the outcome.`,
  'paxos-commit': `Paxos Commit: no participant blocks
    The coordinator crashes, but the votes went to three acceptors. n2 takes over, and all participants commit without n1.`,
  'slow-coordinator-broken': `Takeover without asking the acceptors
    n2 ignores what the acceptors report and aborts, although n1 has committed.`,
  'late-vote-broken': `An acceptor that breaks its promise
    The acceptors accept n4’s vote after n2 has decided to abort. n1 counts the vote and commits.`,
  'early-forget': `Forgotten too early
    n1 writes the end record after the first acknowledgement. n3 is still in doubt, and when it asks, it gets the presumed outcome: abort.`,
  'commit-not-forced': `A lost commit record
    n1 loses its unforced commit record in a power failure and then reports an abort, but n2 and n4 have committed.`,
  'collecting-not-forced': `Presumed commit without the list of participants
    n4 votes no, but n1 loses its list of participants in a power failure. With no record, it reports a commit.`,
  'locks-lost': `In doubt without locks
    n2 restarts in doubt but does not lock x, so c2’s addition is overwritten when COMMIT arrives.`,
  'prepared-in-memory': `A lost prepared record
    n2 loses its unforced prepared record in a power failure, so it has nothing to commit when COMMIT arrives.`,
  'mind-changed': `A reversed decision
    n1 decides to abort, and n2 and n3 abort. Then n4’s late yes vote arrives, and n1 commits.`,
  'votes-doubled': `Votes that count twice
    The network duplicates the yes votes from n2 and n3. n1 counts n2’s vote twice and commits before n4’s no arrives.`,
  'majority-commits': `Commit by majority
    Two participants vote yes and one votes no. n1 commits, but n4 has aborted.`,
  impatient: `A unilateral abort after a yes vote
    COMMIT does not reach n3, which aborts on its own although it voted yes.`,
  'late-prepare': `A PREPARE that arrives too late
    n4 has already aborted when PREPARE arrives, but still votes yes.`,
  'recovery-aborts-live': `Replying from the log alone
    n1 tells n2 to abort because there is no commit record yet. Then n4’s vote arrives, and n1 commits.`,
  'tid-reuse': `A transaction identifier used twice
    c1 retries after n1 has restarted. n1 begins the transaction again, although the participants have already aborted it.`,
  'two-coordinators': `One coordinator is down, the other is not
    n2 commits c2’s transactions while n1 is down. Only the one that needs x waits, because x is locked for c1’s transaction.`,
  'two-coordinators-deadlock': `Two coordinators and a deadlock
    n3 and n4 have each locked a key that the other transaction needs. Neither coordinator can see the deadlock, and a timeout resolves it.`,
  'asked-elsewhere': `The retry goes to another coordinator
    c1 retries with n2, which begins a transaction that n1 has already committed and then reports it as aborted.`,
  'heuristic-right': `A correct heuristic decision
    While all participants are blocked, an operator makes n3 commit. n3 releases its locks immediately, and the outcome turns out to be commit.`,
  'heuristic-wrong': `A wrong heuristic decision
    An operator makes n3 abort a transaction that n1 has committed. The data on n3 is now wrong and has to be repaired manually.`,
  'request-forgotten': `An abort lost in a power failure
    n1 tells c1 that its transaction is aborted, loses its record of the request in a power failure, and then commits a late duplicate.`,
  'guess-told': `A wrong heuristic decision is passed on
    n3 has learned that the transaction committed, but still gives n2 and n4 its operator’s decision, so they abort.`,
});
