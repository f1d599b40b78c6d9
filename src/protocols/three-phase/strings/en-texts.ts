/** English for rules, properties, settings and scenarios: a title, and below it what each says; with terms only where a property is violated. */
import { plural } from '#base/english.ts';
import type { PropertyParams } from '#protocols/three-phase/verify/properties.ts';
import { hasOrHave, isOrAre, list } from '#protocols/kit/strings/en-phrases.ts';
import { DONE, rank, STATES } from './en-phrases.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import type { Titled } from '#protocols/kit/strings/protocol-strings.ts';
import type { ThreePhaseSetting } from '#protocols/three-phase/node/settings.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/verify/rules.ts';
import type { ScenarioId } from '#protocols/three-phase/scenarios/scenarios.ts';

const { retryAfter, giveUpAfter } = clientEnglish.settings;

/** What each says, and what goes wrong without it. */
export const englishRules = titledTexts<ThreePhaseRule>({
  'terminate-by-protocol': `Decide by the termination protocol
    If the coordinator does not answer, the other sites elect a new one, which asks for their states. Without this each site decides after its own timeout: it aborts if it is uncertain, and commits if it is committable.`,
  unanimous: `Pre-commit only if all vote yes
    The coordinator pre-commits only if every site has voted yes. Without this a majority is enough, and a site that voted no is overruled.`,
  'wait-for-acks': `Wait for the acknowledgements
    A coordinator commits only after the sites that are up have acknowledged the pre-commit. Without this some may be uncertain when another has committed.`,
  'ack-timeout': `A silent site counts as crashed
    A coordinator that gets no acknowledgement in time continues without that site. Without this one crash blocks all sites.`,
  'tr4-precommits-first': `Pre-commit first (TR4)
    A new coordinator that finds a committable site makes the uncertain ones committable before it commits. Without this all sites that are left after its crash can be uncertain, and then they abort.`,
  'obey-newest-coordinator': `Obey the newest coordinator
    A site ignores coordinators with a lower rank than one that it has answered. Without this an old coordinator can change the state of sites that a newer one has already counted.`,
  'decide-once': `Decisions are irreversible
    A site never changes its decision. Without this a vote that arrives too late turns an abort into a commit.`,
  'recovery-never-decides-alone': `A recovered site asks before it decides
    A site that restarts without a decision in its log asks the others. Without this it decides by its own state, although they may have decided differently.`,
  'recovered-stay-out': `Recovered sites take no part in termination
    A site that crashed while a transaction was undecided waits for the decision of the others. Without this its old state is counted and can contradict what was decided meanwhile.`,
  'last-to-fail-decides': `Wait for the last to fail
    After a crash of all sites, those that are back decide only when every site that one of them believed up is back, too. Without this the first to fail can contradict the last.`,
  'yes-durable': `Yes is on disk
    A site forces its yes vote, with what it will write, to disk before it sends it. Without this a crash loses the vote.`,
  'precommit-durable': `Pre-commit is on disk
    A site forces a pre-commit to disk before it acknowledges it. Without this a committable site is uncertain after a crash, although it was counted as committable.`,
  'retake-locks': `Take the locks again
    After a restart a site locks the keys of its undecided transactions again. Without this other transactions read and change them.`,
  'quorum-needed': `Decisions need a quorum
    With the variants that count votes, a commit needs Vc committable sites and an abort Va abortable ones. Without this both sides of a partition decide.`,
  'last-attempt-decides': `Only the latest attempt counts
    E3PC looks only at the sites of the latest attempt. Without this committable sites of an older attempt count, although an abort was decided later.`,
  'elected-durable': `The rank is on disk
    A site forces the rank of the coordinator that it answers to disk. Without this it can obey an older coordinator after a crash.`,
});

const RECORDS = {
  yes: 'its yes vote',
  'pre-commit': 'its new state',
  decision: 'the decision',
  rank: 'that rank',
} as const;

/** What each promises, and how its violation reads. */
export const englishProperties = propertyTexts<PropertyParams>(
  {
    AC1: `Agreement
      All sites that decide a transaction decide the same. The variants that do not count votes promise this only as long as every silent site has really crashed. A partition breaks it.`,
    AC2: `Commit only if all vote yes
      A transaction is committed only if every site has voted yes.`,
    AC3: `No abort if all vote yes and nothing fails
      If every site votes yes and there is no failure, the transaction is committed.`,
    AC4: `Decisions are irreversible
      A site never changes its decision.`,
    AC5: `Every site decides after repair
      After all failures are repaired, every site decides in limited time.`,
    NB: `Non-blocking: operational sites decide
      If crashes are the only failures, the sites that are up decide without those that have crashed. Quorum commit does not promise this, and E3PC only if a quorum is up.`,
    NB1: `No site is uncertain while another is committed
      When a site commits, no other operational site is uncertain. This is not promised after a site was wrongly assumed to have crashed, or where votes are counted.`,
    NB2: `All sites are committable before one commits
      When a site commits, every other operational site is committable or committed. This is not promised after a site was wrongly assumed to have crashed, or where votes are counted.`,
    Rank: `Sites obey only the newest coordinator
      A site that has answered a coordinator never obeys one with a lower rank afterwards.`,
    Quorum: `Decisions have a quorum
      Where votes are counted, Vc sites are committable before a commit, and Va sites are abortable before a coordinator aborts. With E3PC they are so in the same attempt.`,
    WAL: `Write-ahead logging
      A yes vote, a new state, a rank or a decision is on disk before a message reports it.`,
    InDoubtLocks: `Sites in doubt hold their locks
      A site that has voted yes holds its locks until it knows the decision, even after a restart.`,
    Committed: `A transaction was committed
      A site commits a transaction.`,
    Aborted: `A transaction was aborted
      A site aborts a transaction.`,
    Terminated: `A new coordinator took over
      A new coordinator decides a transaction.`,
    Blocked: `A participant was blocked
      A site cannot decide: too few votes are within its reach, or it has restarted, has asked in vain, and no site is operational.`,
    Answered: `A client was answered
      A client learns that its transaction is committed.`,
  },
  {
    AC1: ({ tid, site, outcome, first, firstOutcome, assumed, misjudged }) =>
      `${first} has ${DONE[firstOutcome]} ${tid}, but ${site} has ${DONE[outcome]} it.${misjudged.length > 0 ? ` ${list(misjudged)} ${plural(misjudged.length, 'was', 'were')} wrongly assumed to have crashed.` : ''}${assumed && misjudged.length > 0 ? ' Three-phase commit does not promise agreement then.' : ''}`,
    AC2: ({ tid, site, missing, said }) =>
      `${site} has committed ${tid}, but ${list(missing)} ${said === 'no' ? 'voted no' : `${hasOrHave(missing)} not voted`}.`,
    AC3: ({ tid, site, sites }) =>
      `${site} has aborted ${tid}, but ${list(sites)} have all voted yes and there was no failure.`,
    AC4: ({ tid, site, was, is: now }) => `${site} had ${DONE[was]} ${tid}, and has now ${DONE[now]} it.`,
    AC5: ({ tid, site, state, since }) =>
      `${site} is still ${STATES[state]} in ${tid}, although there has been no failure for ${since} ms.`,
    NB: ({ tid, site, state, since, up }) =>
      `${site} is still ${STATES[state]} in ${tid}, although ${list(up)} ${isOrAre(up)} up and nothing has failed for ${since} ms.`,
    NB1: ({ tid, site, uncertain }) => `${site} has committed ${tid} while ${uncertain} is uncertain.`,
    NB2: ({ tid, site, other, state }) => `${site} has committed ${tid} while ${other} is ${STATES[state]}.`,
    Rank: ({ tid, site, message, from, rank: asked, obeyed }) =>
      `${site} obeyed ${message} of ${from} with rank ${rank(asked)} in ${tid}, but had already answered rank ${rank(obeyed)}.`,
    Quorum: ({ tid, site, outcome, need, have: there }) =>
      `${site} has ${DONE[outcome]} ${tid} with ${there.length} of the ${need} votes that this needs (${list(there, 'none')}).`,
    WAL: ({ tid, site, to, message, missing }) =>
      `${site} sent ${message} for ${tid} to ${to}, but ${RECORDS[missing]} is not on its disk.`,
    InDoubtLocks: ({ tid, site, state, key }) =>
      `${site} is ${STATES[state]} in ${tid}, but has not locked the key ${key}.`,
    Committed: ({ tid, site }) => `${site} has committed ${tid}.`,
    Aborted: ({ tid, site }) => `${site} has aborted ${tid}.`,
    Terminated: ({ tid, site, rank: of }) => `${site}, the coordinator with rank ${rank(of)}, has decided ${tid}.`,
    Blocked: ({ tid, site }) => `${site} is blocked on ${tid}.`,
    Answered: ({ op }) => `${op} was answered.`,
  },
);

export const englishSettings: Record<ThreePhaseSetting, Titled> = {
  retryAfter,
  giveUpAfter,
  ...titledTexts({
    variant: `Variant
      How the sites decide if the coordinator does not answer. termination: a new coordinator decides by the states of the sites that are up. naive: each site decides after its own timeout. quorum: a decision needs votes (Skeen). e3pc: it needs votes, and the latest attempt counts (Keidar, Dolev).`,
    timeout: `Timeout T
      How long a site waits for an answer before it assumes a crash. T must be longer than a message and its answer take.`,
    lockWait: `Lock timeout
      How long a participant waits for locks before it votes no. The coordinator waits for votes that much longer than T.`,
    Vc: `Vc: votes to commit
      How many committable sites a commit needs, where votes are counted. Vc and Va together must be more than the number of sites. 0: a majority, or more if Va requires it.`,
    Va: `Va: votes to abort
      How many abortable sites an abort needs, where votes are counted. 0: as many as Vc requires.`,
  }),
};

export const englishScenarios = scenarioTexts<ScenarioId>({
  steady: `Transactions, one after another
    Watch for the three phases of each: votes, pre-commits, commits. Some transactions wait for locks, and one in six is aborted because a site votes no.`,
  'three-phases': `The three phases
    Watch for the phase between vote and commit: n1 tells n2 and n3 that all have voted yes, and commits when both have acknowledged this.`,
  'one-no': `One no is enough
    Watch for n2, where x is 5 and the transfer needs 9: it votes no, and the transaction is aborted at every site.`,
  deadlock: `A deadlock
    Watch for two transactions waiting for each other: one has locked x, the other y. After the lock timeout a site votes no.`,
  'coordinator-crash': `The coordinator crashes, all committable
    Watch for n2: it takes over, finds all sites committable and commits. n1 asks for the decision after its restart.`,
  'crash-uncertain': `The coordinator crashes, all uncertain
    Watch for n2, n3 and n4: all are uncertain, and they abort without n1. Two-phase commit would block here.`,
  'participant-crash': `A participant crashes
    Watch for n1 committing without n4 after a timeout. n4 finds its yes vote in its log, asks for the decision, and commits, too.`,
  'participant-crash-waits': `Waiting for a crashed participant
    Watch for n1 asking n4 again and again: one crash blocks the others, with their keys locked.`,
  'split-brain': `Split brain: a partition, two decisions
    Watch for n1 and n2, committable, and n3, n4 and n5, uncertain: each side assumes that the other has crashed. One commits, the other aborts, although all follow the protocol.`,
  'split-quorum': `The same partition, with quorums
    Watch for n1, which has two votes of five and is blocked. The other side has three and aborts. n1 and n2 learn the decision when the partition heals.`,
  'split-quorum-uncounted': `The same partition, quorums not checked
    Watch for both sides deciding with too few votes, and differently.`,
  'split-e3pc': `The same partition, with E3PC
    Watch for the ranks: n3 starts a new attempt with three votes of five and aborts, while n1 and n2 wait.`,
  'false-suspicion': `Slow is not crashed
    Watch for n1: no site crashes and no message is lost, but its messages are late. It commits, while the others assume that it has crashed, and abort.`,
  'tr4-shortcut': `A new coordinator commits without pre-committing first
    Watch for n2 committing at once because it is committable. It crashes, and n3 and n4, still uncertain, abort.`,
  'skipped-acks': `Committing without acknowledgements
    Watch for n1 committing while n3 and n4 are still uncertain. The second phase exists to prevent this.`,
  'recovered-decides': `A recovered site decides by itself
    Watch for n2: its log says committable, so it commits, although the others have aborted.`,
  'recovered-joins': `A recovered site is counted
    Watch for n3 counting n4, which had crashed: it commits what n2 has aborted.`,
  'old-coordinator-obeyed': `An old coordinator is obeyed
    Watch for n3 and n4: they have reported to n2 that they are uncertain, and then become committable for n1. n2 aborts, n1 commits.`,
  'naive-crash': `Timeouts instead of a termination protocol
    Watch for each site deciding after its own timeout. All are committable, so all commit, and this crash does no harm.`,
  'naive-torn': `Timeouts, and a crash between two messages
    Watch for n2, which received the pre-commit, and n3 and n4, which did not: they decide differently.`,
  'naive-torn-cured': `The same crash, with the termination protocol
    Watch for n2 asking the others before it decides: they become committable, and all commit.`,
  'naive-partition': `Timeouts, and a partition
    Watch for one side committing and the other aborting, each after its own timeout.`,
  'total-failure': `Total failure
    Watch for n2 and n4: they are back but cannot decide, because each believed n3 up. They decide when n3 is back.`,
  'total-failure-impatient': `Total failure, not waiting for the last to fail
    Watch for n2, the first to crash and the first to return: it decides by its own state, but n3, the last to crash, had aborted.`,
  'pre-commit-lost': `A lost pre-commit
    Watch for n3 and n4: n1 committed because they had acknowledged, but after a crash they are uncertain again, and abort.`,
  'late-yes-counted': `A late vote is counted
    Watch for n1: it has aborted and told the others, and then a late vote arrives and it commits.`,
  'merge-quorum': `A partition heals, with quorums
    Watch for two committable and two abortable sites: neither decision has three votes, so four of five sites are blocked until n3 is back.`,
  'merge-e3pc': `A partition heals, with E3PC
    Watch for the ranks: the attempt to abort is later than the one to commit, so four of five sites decide at once, without n3.`,
  'merge-e3pc-broken': `A partition heals, old attempts counted
    Watch for two committable sites of an old attempt: they are counted, although n3 has aborted since.`,
});
