/** When each property of two-phase commit has had a real case, unless its own definition says so. */
import { faultFreePremise } from '#protocols/shared/kit/verify/fault-free.ts';
import { claims, hasSent, type Cases } from '#protocols/shared/kit/verify/properties.ts';
import type { Durable, Message, State } from '#protocols/two-phase/node/state.ts';
import { answerIn, TOLERANCE, type TwoPhaseObserved } from './observer.ts';
import { memoryOf, type TwoPhaseMoment, type TwoPhaseWorld } from './records.ts';

const commits = (moment: TwoPhaseMoment): boolean =>
  claims(moment, 'decides').some(({ decision }) => decision === 'commit');
const unmetPremise = (world: TwoPhaseWorld) => faultFreePremise(world, TOLERANCE);

export const CASES: Cases<State, Message, Durable, TwoPhaseObserved> = {
  AC2: commits,
  AC3: commits,
  AC5: {
    meetsDeadline: (moment) => claims(moment, 'settles').some(({ prepared }) => prepared === true),
    unmetPremise,
  },
  WAL: (moment) => hasSent(moment, 'VOTE') || commits(moment),
  InDoubtLocks: ({ node, world }) =>
    Object.values(memoryOf(world.nodes[node ?? ''])?.participating ?? {}).some(({ phase }) => phase === 'prepared'),
  Serializable: commits,
  ForgetSafe({ node, world, effects }, was) {
    const [before, after] = [memoryOf(was.nodes[node ?? '']), memoryOf(world.nodes[node ?? ''])];
    const forgets =
      after !== null && Object.keys(before?.coordinating ?? {}).some((tid) => !(tid in after.coordinating));
    return forgets || claims({ effects }, 'presumes').length > 0;
  },
  EndSafe: (moment) => claims(moment, 'logs').some(({ record }) => record === 'end'),
  AnsweredOnce: ({ effects }) => effects.some((effect) => answerIn(effect) !== null),
  EndInTime: {
    meetsDeadline: (_moment, _was, { unended }, before) => unended.length < before.unended.length,
    unmetPremise,
  },
  HeuristicDamage: (_moment, _was, { transactions }) =>
    transactions.some(({ outcome, heuristics }) => outcome !== null && Object.keys(heuristics).length > 0),
};
