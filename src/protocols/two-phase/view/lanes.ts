/** Swim lanes that show each recent transaction on its own time axis, followed by which nodes cannot decide and why. */
import type { Lane, LanesPanel, Statement, Tone } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { runningServers } from '#protocols/shared/kit/verify/running.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { waitOf } from '#protocols/shared/transactions/node/locks.ts';
import { operationsText } from '#protocols/shared/transactions/node/operation-text.ts';
import type { Chart } from '#protocols/shared/transactions/view/lanes.ts';
import { blockedIn } from '#protocols/two-phase/verify/doubt.ts';
import { transactionOf, type KnownTransaction, type TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import { memoryOf, type TwoPhaseMoment, type TwoPhaseWorld } from '#protocols/two-phase/verify/records.ts';
import type { Timeline } from '#protocols/two-phase/verify/timeline.ts';
import { coordinates, participantsIn, presumedDecision, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import type { ServerState } from '#protocols/two-phase/node/state.ts';
import type { TwoPhaseStrings } from '#protocols/two-phase/strings/en.ts';
import type { ViewStrings } from '#protocols/two-phase/strings/en-view.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';
import { obstacles, type Doubt, type Obstacle } from './obstacles.ts';
import { outcomeOf } from './outcome.ts';

/** Extra time after the end, so that the last marks are not drawn on the edge. */
const MARGIN_MS: Millis = 20;

export function chartsOf(
  { world }: TwoPhaseMoment,
  observed: TwoPhaseObserved,
  strings: TwoPhaseStrings,
): readonly Chart[] {
  const { now } = world;
  const { lanes: says } = strings.view;
  const isPaxosCommit = runningServers(world).some(([, { env }]) => booleanSetting(env, 'paxosCommit'));
  return observed.timelines.toReversed().flatMap((timeline) => {
    const known = transactionOf(observed, timeline.tid);
    if (known === undefined) return [];
    const { tid, coordinator, participants } = known;
    const lanes = [...new Set([coordinator, ...participants, ...Object.keys(timeline.lanes)])];
    const decided = outcomeOf(world, known, timeline);
    const command = commandLabel(operationsText(known.ops));
    const panel: LanesPanel = {
      type: 'lanes',
      id: `lanes-${tid}`,
      subject: isPaxosCommit ? undefined : tid,
      tab: says.tab,
      title: says.title(known.client, command),
      from: timeline.from,
      to: timeline.over === null ? now : Math.min(now, timeline.over + MARGIN_MS),
      lanes: lanes.map((node) =>
        laneOf(world, node, timeline.coordinators.includes(node), participants.includes(node), timeline, strings.view),
      ),
      decision: decided && {
        at: decided.at,
        outcome: decided.outcome,
        text: says.decision(decided.outcome, decided.by, decided.presumed),
      },
      ...standingOf(world, { ...known, outcome: decided?.outcome ?? null }, strings.view),
    };
    return [{ tid, ops: known.ops, panel }];
  });
}

function laneOf(
  { nodes }: TwoPhaseWorld,
  node: NodeId,
  coordinates: boolean,
  participates: boolean,
  timeline: Timeline,
  { lanes: says, roles }: ViewStrings,
): Lane {
  const state = memoryOf(nodes[node]);
  const { spans, locks, marks } = timeline.lanes[node] ?? { spans: [], locks: [], marks: [] };
  return {
    node,
    role: roles[coordinates ? (participates ? 'both' : 'coordinator') : participates ? 'participant' : 'acceptor'],
    tone: state === null ? 'down' : toneOf(state),
    spans: spans.map((span) => ({
      ...span,
      ...says.spans[span.kind],
      ...(span.kind === 'working' && coordinates && !participates && { label: says.coordinating }),
    })),
    locks: locks.map(({ keys, ...lock }) => ({ ...lock, label: keys.join(' '), text: '' })),
    marks: marks.map(({ at, kind, what }) => ({ at, kind, ...says.mark(kind, what, coordinates) })),
  };
}

/** The tone of a server, based on all its transactions. */
export function toneOf({ env, participating }: ServerState): Tone {
  const shares = Object.values(participating);
  if (shares.some(({ phase }) => phase === 'prepared')) return 'blocked';
  if (coordinates(env)) return 'leading';
  return shares.length > 0 || participantsIn(env).includes(env.self) ? 'following' : 'idle';
}

/** A node that cannot decide, and why the others have not helped it. */
type Doubter = Pick<Doubt, 'blocked'> & { readonly node: NodeId; readonly why: readonly Obstacle[] };

/** Combines participants that are in doubt for the same reasons into one sentence. */
function together(doubters: readonly Doubter[], { lanes: says }: ViewStrings): readonly Statement[] {
  const groups = Map.groupBy(doubters, (doubter) => {
    const others = doubter.why.filter(({ why }) => why !== 'in-doubt');
    return `${doubter.blocked} ${says.obstacles(others).join()}`;
  });
  const line = (some: readonly Doubter[], obstructed: readonly Obstacle[]) => {
    const nodes = some.map(({ node }) => node);
    const { blocked } = some[0]!;
    const reasons = obstructed.filter(({ why }) => blocked || why !== 'in-doubt');
    const text = says.cannotDecide({ nodes, why: says.obstacles(reasons), blocked });
    // Every participant is in doubt for a moment. That deserves a warning only if a fault keeps it there.
    const isDelayed = obstructed.some(({ why }) =>
      ['down', 'paused', 'cut', 'no-majority', 'takes-over'].includes(why),
    );
    return statement(blocked || isDelayed ? 'warn' : 'plain', text, 'BHG §7.4', nodes.length === 1 ? nodes[0]! : null);
  };
  return [...groups.values()].flatMap((group) => {
    const members = group.map(({ node }) => node);
    const outside = (why: readonly Obstacle[]) =>
      why.filter((obstacle) => obstacle.why !== 'in-doubt' || !members.includes(obstacle.node));
    const closed = group.every(({ why }) => why.length - outside(why).length === members.length - 1);
    return members.length > 1 && closed
      ? [line(group, outside(group[0]!.why))]
      : group.map((doubter) => line([doubter], doubter.why));
  });
}

/**
 * One sentence for each node that is in doubt or waiting for a lock and for each heuristic decision, followed by the
 * presumed outcome.
 */
function standingOf(
  world: TwoPhaseWorld,
  { tid, participants, heuristics, outcome }: KnownTransaction,
  view: ViewStrings,
): Pick<LanesPanel, 'blocked' | 'lines'> {
  const { lanes: says } = view;
  const up = participants.flatMap((node) => {
    const state = memoryOf(world.nodes[node]);
    return state === null ? [] : [[node, state] as const];
  });
  const doubters = up.flatMap(([node, { env, participating }]): readonly Doubter[] => {
    const share = participating[tid];
    if (share?.phase !== 'prepared') return [];
    // After a heuristic decision, the outcome that a server knows may not be the one that it has applied.
    const why = obstacles(world, node, share).map((one) =>
      one.why === 'knows' && one.node in heuristics ? { ...one, finish: null } : one,
    );
    return [{ node, blocked: blockedIn(world, env, tid).includes(node), why }];
  });
  const waiting = up.flatMap(([node, { locks, participating }]) => {
    const { keys, blockers } = waitOf(locks, tid);
    return participating[tid]?.phase === 'waiting' && keys.length > 0
      ? [statement('warn', says.waits(node, keys, blockers), 'BHG chapter 3', node)]
      : [];
  });
  const guesses = Object.entries(heuristics).map(([node, decided]) =>
    outcome === null || outcome === decided
      ? statement('warn', says.guess(node, decided, outcome !== null), 'R*', node)
      : statement('bad', says.damage(node, decided, outcome), 'R*', node),
  );
  const lines = [...together(doubters, view), ...waiting, ...guesses];
  const env = runningServers(world)[0]?.[1].env;
  const blocked = doubters.some((doubter) => doubter.blocked);
  // While participants are asking, show what a coordinator without a record would reply.
  if (lines.length > 0 && env !== undefined)
    return {
      blocked,
      lines: [
        ...lines,
        statement('muted', says.presumption(presumedDecision(env), booleanSetting(env, 'paxosCommit')), 'R* §3, §4'),
      ],
    };
  return { blocked, lines: outcome === null ? [...lines, statement('muted', says.nobodyDecided)] : lines };
}
