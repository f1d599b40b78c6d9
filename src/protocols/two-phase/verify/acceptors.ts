/**
 * The invariants of Paxos Commit's consensus instances. A mistake in them leads to two decisions only after many more
 * faults. What a switched-off rule allows is not reported, so that such a run goes on to show the harm.
 */
import type { NodeId } from '#model/protocol.ts';
import { firstViolation } from '#protocols/shared/kit/verify/properties.ts';
import { lookup } from '#protocols/two-phase/node/recent.ts';
import { ruleOn } from '#protocols/two-phase/node/rules.ts';
import { acceptorsIn } from '#protocols/two-phase/node/settings.ts';
import type { Acceptance } from '#protocols/two-phase/node/state.ts';
import type { TwoPhaseObserved } from './observer.ts';
import { diskOf, isInDoubtOn, memoryOf, type TwoPhaseMoment, type TwoPhaseWorld } from './records.ts';

/** An acceptor reports nothing about ballot 0 until it has every participant's vote. */
function wasReported({ promised, accepted, participants }: Acceptance): boolean {
  return promised > 0 || participants.every((node) => node in accepted);
}

/** Finds a promise or a vote that this step removes from an acceptor's disk, although `node` is still in doubt. */
export function findDroppedAcceptance(
  { node: acceptor, world }: TwoPhaseMoment,
  was: TwoPhaseWorld,
  { doubts }: TwoPhaseObserved,
): { readonly tid: string; readonly node: NodeId; readonly acceptor: NodeId } | null {
  if (acceptor === null) return null;
  const [before, after] = [diskOf(was.nodes[acceptor])?.acceptor, diskOf(world.nodes[acceptor])?.acceptor];
  const env = memoryOf(was.nodes[acceptor])?.env;
  if (before === undefined || before === after || env === undefined || !acceptorsIn(env).includes(acceptor))
    return null;
  return firstViolation(doubts, ({ tid, node }) => {
    const [old, kept] = [lookup(before, tid), lookup(after ?? [], tid)];
    if (old === undefined || old === kept || !wasReported(old)) return null;
    const keepsPromise = kept !== undefined && (kept.promised >= old.promised || !ruleOn(env, 'acceptor-promise'));
    if (keepsPromise && Object.keys(old.accepted).every((voter) => voter in kept.accepted)) return null;
    const disk = diskOf(world.nodes[node]);
    return disk !== null && isInDoubtOn(disk, tid) ? { tid, node, acceptor } : null;
  });
}

/** Gray and Lamport 2006, §4.1: a takeover proposes each participant's vote from the highest ballot that was reported. */
export function findUnsafeProposal(
  { node, packet, effects }: TwoPhaseMoment,
  was: TwoPhaseWorld,
): { readonly tid: string; readonly node: NodeId; readonly voter: NodeId } | null {
  if (node === null || packet?.message.type !== 'PHASE_1B') return null;
  const { tid, accepted } = packet.message;
  const before = memoryOf(was.nodes[node]);
  const [proposal] = effects.flatMap((one) =>
    one.type === 'send' && one.message.type === 'PHASE_2A' ? one.message : [],
  );
  if (proposal?.tid !== tid || before === null || !ruleOn(before.env, 'backup-checks-committed')) return null;
  const reports = Object.values({ ...before.takeovers[tid]?.promises, [packet.from]: accepted });
  return firstViolation(Object.entries(proposal.votes), ([voter, { vote }]) => {
    const reported = reports.flatMap((report) => report[voter] ?? []);
    const highest = Math.max(...reported.map(({ ballot }) => ballot));
    const isSafe =
      reported.length === 0 ? vote === 'no' : reported.some((one) => one.ballot === highest && one.vote === vote);
    return isSafe ? null : { tid, node, voter };
  });
}
