import { toObject } from '#base/key-table.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { Decision, ServerDurable, ServerState } from '#protocols/two-phase/node/state.ts';
import type { TwoPhaseExpectation } from '#protocols/two-phase/story/outlook.ts';
import {
  allSucceed,
  eventually,
  foldStates,
  never,
  newRequests,
  noneSucceedsAt,
  storedAt,
  type Evidence,
} from '#testing/clicks/evidence.ts';
import { Future } from '#testing/narration/outlook-check.ts';
import type { Oracle } from './oracle.ts';

const COORDINATOR = 'n1';
const PARTICIPANTS = ['n2', 'n3', 'n4'];
/** Longer than any chain of timeouts that ends a transaction. */
const PATIENCE_MS = 2_000;

const stateOf = ({ nodes }: World, node: NodeId) => nodes[node]!.state as ServerState | null;
const phaseOf = (world: World, node: NodeId, tid: string) => stateOf(world, node)?.participating[tid]?.phase;

/** Each transaction in the order of its beginning, with what each server has decided. */
type Decisions = { readonly [tid: string]: { readonly [node: NodeId]: string } };

const decisionsBy = foldStates<ServerState, Decisions>({}, (known, { env, coordinating, finished, log }) => {
  const next = { ...known };
  for (const tid of Object.keys(coordinating)) next[tid] ??= {};
  const logged = log.flatMap(({ tid, kind }) => (kind === 'commit' || kind === 'abort' ? [[tid, kind] as const] : []));
  for (const [tid, outcome] of [...logged, ...finished]) next[tid] = { ...next[tid], [env.self]: outcome };
  return next;
});

const blocked = new WeakMap<World, readonly string[]>();

/** The transactions about which a running participant is in doubt, and still is after a long wait without a repair. */
function blockedIn({ leg: { branch } }: Evidence, world: World): readonly string[] {
  if (blocked.has(world)) return blocked.get(world)!;
  const doubts = PARTICIPANTS.filter((node) => world.nodes[node]!.status === 'up').flatMap((node) =>
    Object.values(stateOf(world, node)!.participating).flatMap(({ tid, phase }) =>
      phase === 'prepared' ? [{ node, tid }] : [],
    ),
  );
  if (doubts.length === 0) return [];
  const future = new Future(branch.plugin, branch.scenario, world);
  const remaining = () => doubts.filter(({ node, tid }) => phaseOf(future.world, node, tid) === 'prepared');
  future.wait(PATIENCE_MS, () => remaining().length === 0);
  return blocked
    .set(
      world,
      remaining().map(({ tid }) => tid),
    )
    .get(world)!;
}

/** Only a vote, a fault or a repair can leave a participant blocked. */
function wasBlocked(evidence: Evidence): boolean {
  return evidence.leg.branch.moments.slice(1, evidence.world.seq + 1).some(({ choice, packet, world }) => {
    const isVote = (packet?.message as { readonly type: string } | undefined)?.type === 'PREPARE';
    return (isVote || !['deliver', 'fire'].includes(choice!.type)) && blockedIn(evidence, world).length > 0;
  });
}

function isPreparedOnDisk(world: World, node: NodeId, tid: string): boolean {
  return storedAt<ServerDurable | null>(world, node)?.log.findLast((record) => record.tid === tid)?.kind === 'prepared';
}

/** What the servers have decided about a transaction by the given moment. */
function outcomesOf(evidence: Evidence, tid: string, world = evidence.world): readonly string[] {
  return [...new Set(Object.values(decisionsBy({ ...evidence, world })[tid] ?? {}))];
}

/** Under presumed abort, a running coordinator that has no record of a transaction has aborted it. */
function hasAborted(world: World, tid: string): boolean {
  const state = stateOf(world, COORDINATOR);
  return state !== null && (state.coordinating[tid]?.phase ?? 'aborted') === 'aborted';
}

/** Whether a node has acted on the transaction in the latest round of the protocol, or since. */
function isInLatestRound({ leg: { story, branch }, world }: Evidence, tid: string): boolean {
  const round = story.reading.whole(branch).findLast(({ kind, to }) => kind !== 'fault' && to <= world.seq);
  return branch.moments
    .slice(round?.from, world.seq + 1)
    .flatMap(({ effects }) => effects)
    .some((one) => (one.type === 'note' ? one.with['tid'] === tid : one.type === 'reply' && one.op === tid));
}

export const twoPhaseOracle: Oracle<TwoPhaseExpectation> = {
  quietMs: () => PATIENCE_MS,
  hasTakenEffect: ({ op }, evidence) =>
    Object.keys(decisionsBy(evidence)).some(
      (tid) => tid.startsWith(op) && outcomesOf(evidence, tid).includes('commit'),
    ),
  hopes: ['transaction'],

  comesTrue(expects, evidence) {
    if (expects.kind === 'transaction') return allSucceed(evidence, newRequests(evidence));
    if (expects.kind === 'no-transaction') return noneSucceedsAt([COORDINATOR], newRequests(evidence));
    const { kind, nodes, tid } = expects;
    if (kind === 'recovers') return nodes.every((node) => isPreparedOnDisk(evidence.world, node, tid));
    if (kind === 'blocked')
      return never(evidence, (world) => nodes.some((node) => phaseOf(world, node, tid) !== 'prepared'));
    if (kind !== 'finishes' && outcomesOf(evidence, tid, evidence.future.at(-1)!.world).includes('commit'))
      return false;
    if (kind === 'decides-abort') return eventually(evidence, (world) => hasAborted(world, tid));
    return eventually(evidence, (world) => nodes.every((node) => phaseOf(world, node, tid) === undefined));
  },

  failures: (evidence) => ({
    AC1: Object.keys(decisionsBy(evidence)).some((tid) => outcomesOf(evidence, tid).length > 1),
    'non-blocking': wasBlocked(evidence),
  }),

  *picture(panel, evidence, companions) {
    const tids = Object.keys(decisionsBy(evidence));
    const isInDoubt = (one: string): boolean =>
      PARTICIPANTS.some((node) => phaseOf(evidence.world, node, one) === 'prepared');
    // An earlier transaction may come first only if the round is about it, or a participant is in doubt about it.
    const earlier = tids.find(
      (one) => panel.id === `lanes-${one}` && (isInDoubt(one) || isInLatestRound(evidence, one)),
    );
    const tid = earlier ?? tids.at(-1);
    for (const one of blockedIn(evidence, evidence.world))
      yield [`the blocked ${one} is shown`, [panel, ...companions].some(({ id }) => id === `lanes-${one}`), true];
    yield ['the transaction', panel.type === 'lanes' ? panel.id : undefined, tid && `lanes-${tid}`];
    if (panel.type !== 'lanes' || tid === undefined) return;
    yield ['it is blocked', panel.blocked, blockedIn(evidence, evidence.world).includes(tid)];
    const outcomes = outcomesOf(evidence, tid);
    const outcome = (outcomes[0] as Decision | undefined) ?? (hasAborted(evidence.world, tid) ? 'abort' : undefined);
    const shown = panel.decision?.outcome;
    const isNoInFlight = evidence.world.packets.some(({ message }) => (message as { vote?: string }).vote === 'no');
    if (outcomes.length > 1 || (shown === undefined && isNoInFlight)) return;
    // An abort may be certain before any server has recorded it.
    if (outcome !== undefined || shown !== 'abort') yield ['the outcome', shown, outcome];
    else
      yield [
        'it commits later',
        false,
        outcomesOf(evidence, tid, evidence.leg.branch.moments.at(-1)!.world).includes('commit'),
      ];
  },

  *badge({ node, values, detail }, evidence, picture) {
    const { world } = evidence;
    const tid = Object.keys(decisionsBy(evidence)).find((one) => picture.id === `lanes-${one}`) ?? '';
    const { store, finished = [] } = storedAt<ServerDurable | null>(world, node) ?? {};
    const settled = values.filter(({ state }) => state === 'settled').map(({ text }) => text);
    yield ['the values', settled, Object.entries(toObject(store)).map(([key, value]) => `${key} = ${value}`)];
    yield ['it voted yes', detail === 'voted yes', isPreparedOnDisk(world, node, tid)];
    const shown = values.flatMap(({ icon }) => (icon === 'yes' ? ['commit'] : icon === 'no' ? ['abort'] : []))[0];
    if (node !== COORDINATOR) yield ['the outcome', shown, finished.find(([other]) => other === tid)?.[1]];
    else yield ['it committed', shown === 'commit', decisionsBy(evidence)[tid]?.[node] === 'commit'];
  },
};
