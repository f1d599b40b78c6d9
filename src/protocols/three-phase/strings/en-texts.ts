/** English strings for rules, properties, settings and scenarios. Each has a title line followed by a description. */
import { plural } from '#base/english.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/node/rules.ts';
import type { PropertyParams } from '#protocols/three-phase/verify/properties.ts';
import { hasOrHave, isOrAre, list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { DONE, rank, STATES } from './en-phrases.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { Titled } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { ThreePhaseSetting } from '#protocols/three-phase/node/settings.ts';
import type { ScenarioId } from '#protocols/three-phase/scenarios/scenarios.ts';

const { retryAfter, giveUpAfter } = clientEnglish.settings;

/** What each rule requires, and what goes wrong without it. */
export const englishRules = titledTexts<ThreePhaseRule>({
  'terminate-by-protocol': `Use the termination protocol
    If the coordinator does not respond, the other sites elect a new one, which asks for their states. Without this rule, each site decides after its own timeout: it aborts if it is uncertain, and commits if it is committable.`,
  unanimous: `Pre-commit only if all vote yes
    The coordinator pre-commits only if every site has voted yes. Without this rule, a majority is enough, and a site that voted no is overruled.`,
  'wait-for-acks': `Wait for the acknowledgements
    A coordinator commits only after the sites that are up have acknowledged the pre-commit. Without this rule, some sites may still be uncertain after another has committed.`,
  'ack-timeout': `A silent site counts as crashed
    A coordinator that gets no acknowledgement in time continues without that site. Without this rule, one crash blocks all sites.`,
  'tr4-precommits-first': `Pre-commit first (TR4)
    A new coordinator that finds a committable site makes the uncertain ones committable before it commits. Without this rule, it can commit and crash while all remaining sites are uncertain, and they then abort.`,
  'obey-newest-coordinator': `Obey the newest coordinator
    A site ignores coordinators that rank lower than one it has already replied to. Without this rule, an old coordinator can change the state of sites that a newer one has already counted.`,
  'decide-once': `Decisions are irreversible
    A site never changes its decision. Without this rule, a vote that arrives too late turns an abort into a commit.`,
  'recovery-never-decides-alone': `A recovered site asks before it decides
    A site that restarts without a decision in its log asks the others. Without this rule, it decides based on its own state, although the others may have decided differently.`,
  'recovered-stay-out': `Recovered sites take no part in termination
    A site that crashed while a transaction was undecided waits for the others to decide. Without this rule, its old state is counted and can contradict a decision made while it was down.`,
  'last-to-fail-decides': `Wait for the last site to fail
    After all sites crash, the recovered sites decide only once every site that they considered up has also recovered. Without this rule, the first site to fail can contradict the last.`,
  'yes-durable': `Force yes votes to disk
    A site forces its yes vote and its pending writes to disk before it sends the vote. Without this rule, a crash loses the vote.`,
  'precommit-durable': `Force pre-commits to disk
    A site forces a pre-commit to disk before it acknowledges it. Without this rule, a committable site is uncertain after a crash, although it was counted as committable.`,
  'retake-locks': `Reacquire locks after a restart
    After a restart, a site locks the keys of its undecided transactions again. Without this rule, other transactions can read and change those keys.`,
  'quorum-needed': `Decisions need a quorum
    In the quorum-based variants, committing needs Vc committable sites and aborting needs Va abortable sites. Without this rule, both sides of a partition can decide.`,
  'last-attempt-decides': `Only the latest attempt counts
    E3PC considers only the sites that took part in the latest attempt. Without this rule, committable sites from an older attempt are counted, even if an abort was decided later.`,
  'elected-durable': `Force the rank to disk
    A site forces a coordinator’s rank to disk before it replies to that coordinator. Without this rule, it can obey an older coordinator after a crash.`,
});

const RECORDS = {
  yes: 'its yes vote',
  'pre-commit': 'its new state',
  decision: 'the decision',
  rank: 'that rank',
} as const;

/** What each property guarantees, and the message shown when it is violated. */
export const englishProperties = propertyTexts<PropertyParams>(
  {
    AC1: `Agreement
      All sites that decide a transaction reach the same decision. The variants without quorums guarantee this only if every silent site has really crashed, so a partition can violate it.`,
    AC2: `Commit only if all vote yes
      A transaction is committed only if every site has voted yes.`,
    AC3: `No abort if all vote yes and nothing fails
      If every site votes yes and there is no failure, the transaction is committed.`,
    AC4: `Decisions are irreversible
      A site never changes its decision.`,
    AC5: `Every site decides after repair
      After all failures are repaired, every site decides within a bounded time.`,
    NB: `Non-blocking: operational sites decide
      If crashes are the only failures, the sites that are up decide without waiting for crashed sites. Quorum commit does not guarantee this, and E3PC guarantees it only if a quorum is up.`,
    NB1: `No site is uncertain while another is committed
      When a site commits, no other operational site is uncertain. This is not guaranteed in the quorum-based variants, or after a site was wrongly assumed to have crashed.`,
    NB2: `All sites are committable before one commits
      When a site commits, every other operational site is committable or committed. This is not guaranteed in the quorum-based variants, or after a site was wrongly assumed to have crashed.`,
    Rank: `Sites obey only the newest coordinator
      Once a site has replied to a coordinator, it never obeys one with a lower rank.`,
    Quorum: `Decisions have a quorum
      In the quorum-based variants, Vc sites are committable before a commit, and Va sites are abortable before a coordinator aborts. In E3PC, they must all belong to the same attempt.`,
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
      A site cannot decide until a fault is repaired: either it cannot reach a quorum, or it is recovering and no site that it can reach can tell it the decision.`,
    Answered: `A client received a reply
      A client learns that its transaction is committed.`,
  },
  {
    AC1: ({ tid, site, outcome, first, firstOutcome, assumed, misjudged }) =>
      `${first} has ${DONE[firstOutcome]} ${tid}, but ${site} has ${DONE[outcome]} it.${misjudged.length > 0 ? ` ${list(misjudged)} ${plural(misjudged.length, 'was', 'were')} wrongly assumed to have crashed.` : ''}${assumed && misjudged.length > 0 ? ' Three-phase commit relies on that never happening.' : ''}`,
    AC2: ({ tid, site, missing, said }) =>
      `${site} has committed ${tid}, but ${list(missing)} ${said === 'no' ? 'voted no' : `${hasOrHave(missing)} not voted`}.`,
    AC3: ({ tid, site, sites }) =>
      `${site} has aborted ${tid}, but ${list(sites)} have all voted yes and there was no failure.`,
    AC4: ({ tid, site, was, is: now }) => `${site} had ${DONE[was]} ${tid}, and has now ${DONE[now]} it.`,
    AC5: ({ tid, site, state, since }) =>
      `${site} is still ${STATES[state]} in ${tid}, although there has been no failure for ${since} ms.`,
    NB: ({ tid, site, state, since, up }) =>
      `${site} is still ${STATES[state]} in ${tid}, although ${list(up)} ${isOrAre(up)} up and nothing has failed for ${since} ms.`,
    NB1: ({ tid, site, uncertain }) => `${site} has committed ${tid} while ${uncertain} is still uncertain.`,
    NB2: ({ tid, site, other, state }) => `${site} has committed ${tid} while ${other} is ${STATES[state]}.`,
    Rank: ({ tid, site, message, from, rank: asked, obeyed }) =>
      `${site} obeyed ${message} from ${from} with rank ${rank(asked)} in ${tid}, but had already replied to rank ${rank(obeyed)}.`,
    Quorum: ({ tid, site, outcome, need, have: there }) =>
      `${site} has ${DONE[outcome]} ${tid} with ${there.length} of the ${need} required votes (${list(there, 'none')}).`,
    WAL: ({ tid, site, to, message, missing }) =>
      `${site} sent ${message} for ${tid} to ${to}, but ${RECORDS[missing]} is not on its disk.`,
    InDoubtLocks: ({ tid, site, state, key }) =>
      `${site} is ${STATES[state]} in ${tid}, but has not locked the key ${key}.`,
    Committed: ({ tid, site }) => `${site} has committed ${tid}.`,
    Aborted: ({ tid, site }) => `${site} has aborted ${tid}.`,
    Terminated: ({ tid, site, rank: of }) => `${site}, the coordinator with rank ${rank(of)}, has decided ${tid}.`,
    Blocked: ({ tid, site }) => `${site} is blocked on ${tid}.`,
    Answered: ({ op }) => `${op} received a reply.`,
  },
);

export const englishSettings: Record<ThreePhaseSetting, Titled> = {
  retryAfter,
  giveUpAfter,
  ...titledTexts({
    variant: `Variant
      How the sites decide if the coordinator does not respond. termination: a new coordinator decides based on the states of the sites that are up. naive: each site decides after its own timeout. quorum: a decision needs a quorum (Skeen). e3pc: a decision needs a quorum, and only the latest attempt counts (Keidar, Dolev).`,
    timeout: `Timeout T
      How long a site waits for a reply before it assumes a crash. T must be longer than a round trip.`,
    lockWait: `Lock timeout
      How long a participant waits for locks before it votes no. The coordinator waits this long plus T for the votes.`,
    Vc: `Vc: votes to commit
      How many committable sites are needed to commit in the quorum-based variants. Vc + Va must exceed the number of sites. 0 means a majority, or more if Va requires it.`,
    Va: `Va: votes to abort
      How many abortable sites are needed to abort in the quorum-based variants. 0 means the smallest number that Vc allows.`,
    strictRecovery: `Strict recovery
      On: after a total failure, only the sites that failed last decide. Off: a site that failed earlier can take over at the same time, and the two decisions can differ.`,
  }),
};

export const englishScenarios = scenarioTexts<ScenarioId>({
  steady: `A steady stream of transactions
    Each transaction goes through three phases: vote, pre-commit and commit. Some wait for locks, and one in six aborts because a site votes no.`,
  'three-phases': `The three phases
    Between the vote and the commit, n1 tells n2 and n3 that all votes were yes. It commits once both have acknowledged that.`,
  'one-no': `One site votes no
    The transfer needs 9 from x, but x is only 5. n2 votes no, and the transaction aborts at every site.`,
  deadlock: `A deadlock
    One transaction locks x, the other locks y, and each waits for the other. After the lock timeout, a site votes no.`,
  'coordinator-crash': `The coordinator crashes, all committable
    n2 takes over, finds that all sites are committable, and commits. n1 asks for the decision when it restarts.`,
  'crash-uncertain': `The coordinator crashes, all uncertain
    n2, n3 and n4 are all uncertain, so they abort without n1. Two-phase commit would block here.`,
  'participant-crash': `A participant crashes
    n1 times out and commits without n4. When n4 restarts, it finds its yes vote in its log, asks for the decision, and commits too.`,
  'participant-crash-waits': `Waiting for a crashed participant
    n1 keeps retrying n4, so a single crash blocks the other sites with their keys locked.`,
  'split-brain': `Split brain: a partition, two decisions
    n1 and n2 are committable, while n3, n4 and n5 are uncertain. Each side assumes that the other has crashed, so one commits and the other aborts, although every site follows the protocol.`,
  'split-quorum': `The same partition, with quorums
    n1 has only two of five votes and is blocked. The other side has three and aborts. n1 and n2 learn the decision when the partition heals.`,
  'split-quorum-uncounted': `The same partition, quorums not checked
    Both sides decide without checking for a quorum, and they reach different decisions.`,
  'split-e3pc': `The same partition, with E3PC
    n3 starts a new attempt with a higher rank and aborts with three of five votes, while n1 and n2 wait.`,
  'false-suspicion': `A slow site looks crashed
    No site crashes and no message is lost, but n1’s messages are slow. n1 commits, while the others assume that it has crashed and abort.`,
  'tr4-shortcut': `A new coordinator commits without pre-committing first
    n2 is committable and commits immediately. Then it crashes, and n3 and n4, which are still uncertain, abort.`,
  'skipped-acks': `Committing without acknowledgements
    n1 commits while n3 and n4 are still uncertain. The second phase exists to prevent this.`,
  'recovered-decides': `A recovered site decides unilaterally
    n2’s log says that it is committable, so it commits, although the others have aborted.`,
  'recovered-joins': `A recovered site is counted
    n3 counts the old state of n4, which had crashed, and commits a transaction that n2 has aborted.`,
  'old-coordinator-obeyed': `An old coordinator is obeyed
    n3 and n4 tell n2 that they are uncertain, and then accept a pre-commit from n1. n2 aborts, but n1 commits.`,
  'naive-crash': `Timeouts instead of a termination protocol
    Each site decides after its own timeout. All are committable, so all commit, and this crash does no harm.`,
  'naive-torn': `Timeouts, and a crash between two messages
    n2 received the pre-commit, but n3 and n4 did not, so they reach different decisions.`,
  'naive-torn-cured': `The same crash, with the termination protocol
    n2 asks the others before it decides. They become committable, and all three commit.`,
  'naive-partition': `Timeouts, and a partition
    Each site decides after its own timeout. One side commits and the other aborts.`,
  'total-failure': `Total failure
    n2 and n4 recover but cannot decide, because both considered n3 to be up when they crashed. They decide once n3 has recovered.`,
  'total-failure-impatient': `Total failure, without waiting for the last site
    n2 crashes first, recovers first, and decides based on its own state. But n3, which crashed last, had already aborted.`,
  'pre-commit-lost': `A lost pre-commit
    n1 commits because n3 and n4 have acknowledged the pre-commit. After a crash they are uncertain again, and they abort.`,
  'late-yes-counted': `A late vote is counted
    n1 aborts and tells the others. Then a late vote arrives, and n1 commits.`,
  'merge-quorum': `A partition heals, with quorums
    Two sites are committable and two are abortable. Neither decision has three votes, so four of five sites are blocked until n3 recovers.`,
  'merge-e3pc': `A partition heals, with E3PC
    The attempt to abort has a higher rank than the attempt to commit, so four of five sites decide immediately, without n3.`,
  'merge-e3pc-broken': `A partition heals, old attempts counted
    Two committable sites from an old attempt are counted, although n3 has since aborted.`,
});
