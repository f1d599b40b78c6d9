/** The questions of two-phase commit: `committed c1.1` and `aborted c1.1`. Both are about the coordinator's decision. */
import type { NodeId } from '#model/protocol.ts';
import { defineQuestioner, type CellStatus, type Question, type Situation } from '#model/question.ts';
import { eventsByKey } from '#protocols/shared/kit/ask/questions.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import { booleanSetting, numberSetting } from '#protocols/two-phase/node/settings.ts';
import type { Decision, Durable, Message, State } from '#protocols/two-phase/node/state.ts';
import { twoPhaseAskStrings, type TwoPhasePhrase } from '#protocols/two-phase/strings/en-ask.ts';
import type { TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import type { TwoPhaseMoment } from '#protocols/two-phase/verify/records.ts';
import { whyNotAbort, whyNotCommit } from './arguments.ts';

type TwoPhaseSituation = Situation<State, Message, Durable, TwoPhaseObserved>;
type Begun = { readonly tid: string; readonly coordinator: NodeId; readonly seq: number };

const claimed = claimsOf<{ begins: { tid: string }; decides: { tid: string; decision: Decision } }>();

const MOST_SUGGESTED = 5;

export const twoPhaseQuestioner = defineQuestioner<State, Message, Durable, TwoPhaseObserved, TwoPhasePhrase>({
  strings: twoPhaseAskStrings,
  examples: ['committed c1.1', 'aborted c1.1'],
  harmless: ['resend-decision', 'inquire'] satisfies TwoPhaseRule[],
  unsupported: (env, names) => (booleanSetting(env, 'paxosCommit') ? ['paxosCommit', names.name('paxosCommit')] : null),
  at(situation) {
    const { world, observed, past } = situation;
    const begun = (): readonly Begun[] =>
      past().flatMap((moment) =>
        claimed(moment, 'begins').map(({ tid }) => ({ tid, coordinator: moment.node!, seq: moment.world.seq })),
      );
    let beginnings: ReadonlyMap<string, readonly Begun[]> | undefined;
    let decisions: ReadonlyMap<string, readonly TwoPhaseMoment[]> | undefined;
    return {
      doubt: null,
      list: () => [...new Set(begun().flatMap(({ tid }) => [`committed ${tid}`, `aborted ${tid}`]))],
      pose(verb, subject) {
        beginnings ??= Map.groupBy(begun(), ({ tid }) => tid.toLowerCase());
        decisions ??= eventsByKey(past(), (moment) => claimed(moment, 'decides').map(({ tid }) => tid));
        const transaction = beginnings.get(subject.toLowerCase())?.[0];
        if (transaction !== undefined)
          return aboutTransaction(situation, transaction, verb === 'committed', decisions.get(transaction.tid));
        return {
          problem: [
            'noTransaction',
            subject,
            begun()
              .slice(-MOST_SUGGESTED)
              .map(({ tid }) => tid),
          ],
        };
      },
      statusOf(tid): CellStatus {
        // The observer forgets old transactions.
        const { outcome, coordinator } = observed.transactions.findLast((one) => one.tid === tid) ?? {
          outcome: past()
            .map((moment) => decisionIn(moment, tid))
            .find(Boolean),
          coordinator: null,
        };
        if (outcome != null) return outcome === 'commit' ? 'committed' : 'lost';
        if (coordinator === null || situation.env.off.length > 0 || booleanSetting(situation.env, 'paxosCommit'))
          return 'open';
        if (whyNotAbort(world, tid, coordinator) !== null) return 'committed';
        return whyNotCommit(world, tid, coordinator) === null ? 'open' : 'lost';
      },
    };
  },
});

function decisionIn(moment: TwoPhaseMoment, tid: string): Decision | undefined {
  return claimed(moment, 'decides').find((claim) => claim.tid === tid)?.decision;
}

function aboutTransaction(
  { env, world: now }: TwoPhaseSituation,
  { tid, coordinator, seq }: Begun,
  isCommit: boolean,
  deciders: readonly TwoPhaseMoment[] | undefined,
): Question<State, Message, Durable, TwoPhasePhrase> {
  const wasDecided = deciders !== undefined;
  const objector = env.servers.find((id) => memoryOf(now.nodes[id])?.willVoteNo);
  return {
    text: ['canEnd', tid, isCommit],
    outcome(moment) {
      const { node, world, choice } = moment;
      if (node !== coordinator || world.seq < seq) return null;
      const decision = decisionIn(moment, tid);
      if (decision !== undefined) return (decision === 'commit') === isCommit;
      // A coordinator that restarts without a commit record has aborted, although it does not say so.
      return !wasDecided && choice?.type === 'restart' && whyNotAbort(world, tid, coordinator) === null
        ? !isCommit
        : null;
    },
    recall: (moment, outcome) =>
      decisionIn(moment, tid) === undefined
        ? ['wasForgotten', coordinator, moment.world.now]
        : ['wasDecided', coordinator, outcome === isCommit, moment.world.now],
    deciders,
    whyNot: (world) => (isCommit ? whyNotCommit : whyNotAbort)(world, tid, coordinator),
    obstacle: isCommit && objector !== undefined ? ['toldToVoteNo', objector] : null,
    describe(moments) {
      const last = moments.at(-1)!;
      const isCertain = env.off.length === 0 && whyNotCommit(now, tid, coordinator) !== null;
      const cause =
        last.choice!.type === 'restart'
          ? 'restart'
          : last.effects.some((one) => one.type === 'note' && one.note === 'decides-abort-timeout')
            ? 'timeout'
            : 'vote';
      return {
        summary: isCommit ? ['commits', coordinator, cause === 'restart'] : ['aborts', coordinator, cause, isCertain],
        actor: cause === 'restart' ? coordinator : undefined,
        closing: ['endedNow', tid, isCommit],
      };
    },
    tactics: {
      patienceMs: 2 * numberSetting(env, 'voteTimeout'),
      teams: () => [{ actor: coordinator, group: isCommit ? env.servers : [coordinator] }],
    },
  };
}
