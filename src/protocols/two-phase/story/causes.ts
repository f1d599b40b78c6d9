/** Why a transaction aborted, blocked or split. Each function returns a clause, or null if the run does not show the cause. */
import type { EndOfRun } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, isLinkOpen } from '#model/reach.ts';
import type { World } from '#model/world.ts';
import { operationOf } from '#protocols/shared/transactions/node/placement.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { acceptorQuorum, acceptorsIn, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import type { Durable, Message, Nodes, State } from '#protocols/two-phase/node/state.ts';
import { commitConclusionStrings } from '#protocols/shared/transactions/strings/en-conclusion.ts';
import { canTalk, stateOf } from '#protocols/two-phase/verify/doubt.ts';
import type { ClaimedFacts, KnownTransaction } from '#protocols/two-phase/verify/observer.ts';
import type { TwoPhaseMoment } from '#protocols/two-phase/verify/records.ts';

type End = EndOfRun<State, Message, Durable>;
type Begun = Pick<KnownTransaction, 'tid' | 'coordinator'> & { readonly began: number };
type Claim = 'votes' | 'decides' | 'heuristic' | 'presumes';

const claimed = claimsOf<Record<Claim, ClaimedFacts>>();

function claimsAbout(
  { moments }: End,
  { tid, began }: Begun,
  claim: Claim,
): readonly (ClaimedFacts & { readonly moment: TwoPhaseMoment; readonly by: NodeId })[] {
  return moments
    .slice(began)
    .flatMap((moment) =>
      claimed(moment, claim).flatMap((one) => (one.tid === tid ? [{ ...one, moment, by: moment.node! }] : [])),
    );
}

export function causeOfAbort(end: End, transaction: Begun, language: Language): string | null {
  const { causes } = commitConclusionStrings[language];
  const { tid, coordinator, began } = transaction;
  const decision = claimsAbout(end, transaction, 'decides')[0]?.moment;
  const decided = decision?.world.seq ?? Infinity;
  const votes = claimsAbout(end, transaction, 'votes');
  const refusals = votes.filter(({ vote, moment }) => vote === 'no' && moment.world.seq <= decided);
  // A participant that aborts alone also claims a No, without having been asked.
  const refusers = refusals.filter(({ moment }) => moment.packet?.message.type === 'PREPARE').map(({ by }) => by);
  const obstacle = refusals
    .flatMap(({ moment }) => moment.effects.filter((effect) => effect.type === 'note'))
    .find(({ note }) => note === 'votes-no')?.with as { operation: string; found: string | null } | undefined;
  if (refusers.length === 1 && obstacle) return causes.refused(refusers[0]!, obstacle.operation, obstacle.found);
  if (refusers.length > 0) return causes.votedNo(refusers);
  const impatient = refusals.find(({ moment }) =>
    moment.effects.some((one) => one.type === 'note' && one.note === 'gives-up-locks'),
  );
  if (impatient !== undefined) return causes.lockTimeout(impatient.by);
  if (end.moments.slice(began, decided).some(({ world }) => world.nodes[coordinator]!.status === 'down')) {
    // The crash would have blocked the participants if they had all voted.
    const unasked = refusals.filter((one) => one.by !== coordinator && one === votes.find(({ by }) => by === one.by));
    const nodes = end.scenario.servers.filter((node) => unasked.some(({ by }) => by === node));
    return nodes.length > 0 ? causes.crashedEarly(coordinator, nodes) : causes.crashed(coordinator, false);
  }
  const waiting =
    decision?.node === coordinator && decision.choice!.type === 'fire'
      ? stateOf(end.moments[decided - 1]!.world, coordinator).coordinating[tid]
      : undefined;
  if (waiting === undefined) {
    const isDeserted =
      refusals[0]?.moment.choice!.type === 'fire' && !canTalk(refusals[0].moment.world, refusals[0].by, coordinator);
    return isDeserted ? causes.timedOut(refusals[0]!.by, [coordinator]) : null;
  }
  const heard = waiting.phase === 'voting' ? waiting.votes.map(([node]) => node) : waiting.worked;
  const silent = waiting.participants.filter((node) => !heard.includes(node));
  return silent.length === 0 ? null : causeOfTimeout(end, transaction, silent, decision!.world, language);
}

/** Under traffic, the fault may be long past, so it is named instead of the timeout. */
function causeOfTimeout(
  { background }: End,
  transaction: Begun,
  silent: Nodes,
  world: World,
  language: Language,
): string {
  const { causes } = commitConclusionStrings[language];
  const [absence, ...others] = new Set(silent.map((node) => absenceOf(world, node, transaction.coordinator)));
  const isNamed = absence != null && others.length === 0 && background.has(operationOf(transaction));
  return isNamed ? causes.absent(silent, absence) : causes.timedOut(transaction.coordinator, silent);
}

/** Why `node` cannot respond to `asker`, or null if it can. */
export function absenceOf(world: World, node: NodeId, asker: NodeId): 'down' | 'paused' | 'cut' | null {
  const { status } = world.nodes[node]!;
  if (status !== 'up') return status;
  return isLinkOpen(world, asker, node) && isLinkOpen(world, node, asker) ? null : 'cut';
}

export function causeOfBlocking(end: End, transaction: Begun, blocked: Nodes, language: Language): string | null {
  const { causes } = commitConclusionStrings[language];
  const { coordinator } = transaction;
  if (lacksAcceptors(end.world, blocked)) return causes.noAcceptors;
  const { status } = end.world.nodes[coordinator]!;
  if (status === 'down')
    return causes.crashed(
      coordinator,
      claimsAbout(end, transaction, 'decides').some(({ by }) => by === coordinator),
    );
  if (status === 'paused') return causes.paused(coordinator);
  return blocked.some((node) => canTalk(end.world, node, coordinator)) ? null : causes.unreachable(coordinator);
}

/** In Paxos Commit, a majority of the acceptors could decide without the coordinator. */
function lacksAcceptors(world: World, blocked: Nodes): boolean {
  const { env } = stateOf(world, blocked[0]!);
  if (!booleanSetting(env, 'paxosCommit')) return false;
  return blocked.every((node) => contactsOf(world, node, acceptorsIn(env)).length < acceptorQuorum(env));
}

export function causeOfSplit(end: End, transaction: Begun, language: Language): string | null {
  const { causes } = commitConclusionStrings[language];
  const [decision] = claimsAbout(end, transaction, 'decides');
  if (decision === undefined) return null;
  const contradicts = (one: ClaimedFacts): boolean => one.decision !== decision.decision;
  const guess = claimsAbout(end, transaction, 'heuristic').find(contradicts);
  if (guess !== undefined) return causes.guessed(guess.by);
  const presumption = claimsAbout(end, transaction, 'presumes').find(contradicts);
  if (presumption === undefined) return null;
  const hasLostLog = end.moments
    .slice(decision.moment.world.seq, presumption.moment.world.seq)
    .some(({ choice }) => choice?.type === 'restart' && choice.node === presumption.by && choice.disk !== undefined);
  return causes.forgot(presumption.by, hasLostLog);
}
