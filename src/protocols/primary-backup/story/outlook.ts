/** Which servers accept writes after a fault, and what a failover can do. */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, reaches, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import { ownReadOnly } from '#protocols/primary-backup/node/presets.ts';
import type { Policy, ServerState } from '#protocols/primary-backup/node/state.ts';
import { failoverStrings } from '#protocols/primary-backup/strings/en-conclusion.ts';
import { forecastOf } from '#protocols/primary-backup/verify/forecast.ts';
import type { ClusterWorld, Observed } from '#protocols/primary-backup/verify/observer.ts';
import type { WriteExpectation } from '#protocols/shared/client/story/writable.ts';
import { fact, isClosed, isTimely, keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';

type Nodes = readonly NodeId[];

/** One of these servers becomes the primary, or promoting any of them loses an acknowledged write. */
export type FailoverExpectation = WriteExpectation | { readonly kind: 'fails-over' | 'loses'; readonly nodes: Nodes };

type Predictions = readonly Prediction<FailoverExpectation>[];

/** The id of the prediction that a primary acknowledges writes that no replica receives. */
export const UNREPLICATED = 'unreplicated';

interface Situation {
  readonly world: ClusterWorld;
  readonly scenario: Scenario;
  readonly observed: Observed;
  readonly policy: Policy;
  readonly strings: (typeof failoverStrings)['en']['outlook'];
}

/** The running servers with this role. Those of the latest epoch come first. */
export function runningAs(world: ClusterWorld, role: ServerState['role']): readonly ServerState[] {
  return runningAmong(world, Object.keys(world.nodes))
    .flatMap((node) => memoryOf(world.nodes[node]) ?? [])
    .filter((state) => state.role === role)
    .toSorted((a, b) => b.epoch - a.epoch);
}

export const namesOf = (states: readonly ServerState[]): Nodes => states.map(({ env }) => env.self);

export function primaryBackupOutlook(
  world: ClusterWorld,
  scenario: Scenario,
  observed: Observed,
  language: Language,
): Predictions {
  const { policy } = observed;
  if (policy === null || !keepsRules(scenario) || isChangingPrimary(world)) return [];
  const strings = failoverStrings[language].outlook;
  const situation = { world, scenario, observed, policy, strings };
  const primaries = runningAs(world, 'primary');
  const nodes = namesOf(primaries);
  const failover =
    policy.failover === 'operator' ? manualFailover(situation, nodes) : automaticFailover(situation, nodes);
  const own = primaries.flatMap((state) => outlookOfPrimary(situation, state));
  const areAll = (kind: WriteExpectation['kind']): boolean =>
    own.filter(({ expects }) => expects?.kind === kind).length === nodes.length;
  if (nodes.length > 1 && areAll('writable'))
    return [{ text: strings.splitBrain(nodes), isProgress: true, expects: { kind: 'writable', nodes } }];
  const isHalt = areAll('unwritable') && (policy.failover === 'operator' || findOrganiser(situation) === undefined);
  return [...own.map((one) => ({ ...one, isHalt, isProgress: one.expects?.kind === 'writable' })), ...failover];
}

function isChangingPrimary({ nodes, packets }: ClusterWorld): boolean {
  const states = Object.values(nodes).flatMap((record) => (record.status === 'up' && memoryOf(record)) || []);
  return (
    states.some(({ leaving, campaign }) => leaving !== null || campaign?.dryRun === false) ||
    packets.some(({ message }) => ['Takeover', 'RequestEpoch', 'Promote'].includes(message.type))
  );
}

/** Whether the server can begin a failover before the primary's next heartbeat reaches it. */
function maySuspect({ nodes, now, network }: ClusterWorld, { env, campaign, policy }: ServerState): boolean {
  const due = nodes[env.self]!.timers['election']?.due ?? Infinity;
  return campaign !== null || due <= now + policy.heartbeat + network.latency[1];
}

function manualFailover({ world, observed, policy, strings }: Situation, primaries: Nodes): Predictions {
  if (primaries.length > 0) return [];
  const forecast = forecastOf(world, observed, policy);
  const risky = forecast.kind === 'failover' ? forecast.outlooks.filter(({ possible }) => possible.length > 0) : [];
  const nodes = risky.map(({ node }) => node);
  const isCertain = risky.every(({ certain }) => certain.length > 0);
  const loss = {
    text: strings.loses(nodes, isCertain),
    expects: isCertain ? ({ kind: 'loses', nodes } as const) : null,
  };
  const hasReplica = runningAs(world, 'replica').length > 0;
  const hasOnlyReplicas = policy.members.every((node) => latestOf(world.nodes[node])?.role === 'replica');
  const text = hasReplica && hasOnlyReplicas ? strings.onlyReplicas : strings.noPrimary(hasReplica);
  return [{ text, isHalt: true, expects: { kind: 'unwritable' } }, ...(nodes.length === 0 ? [] : [loss])];
}

/** A server that reaches enough replicas for an automatic failover. */
function findOrganiser({ world, policy }: Situation): NodeId | undefined {
  const replicas = namesOf(runningAs(world, 'replica'));
  const organisers = policy.monitor === null ? replicas : runningAmong(world, [policy.monitor]);
  return organisers.find((node) => contactsOf(world, node, replicas).length >= policy.quorum);
}

function automaticFailover(situation: Situation, primaries: Nodes): Predictions {
  const { world, scenario, policy, strings } = situation;
  const organiser = findOrganiser(situation);
  if (organiser === undefined) {
    const hasMonitor = policy.monitor !== null && world.nodes[policy.monitor]!.status === 'up';
    const text =
      policy.failover === 'election'
        ? strings.noElection(policy.quorum, policy.members.length)
        : strings.noFailover(hasMonitor ? null : policy.monitor, policy.quorum);
    return primaries.length > 0 ? [] : [{ text, isHalt: true, expects: { kind: 'unwritable' } }];
  }
  const nodes = contactsOf(world, organiser, namesOf(runningAs(world, 'replica')));
  const isUndisturbed = isClosed(world, [organiser, ...nodes], runningAmong(world, scenario.servers));
  if (!isUndisturbed || !isTimely(world, scenario)) return [];
  return [{ text: strings.failsOver(nodes, policy.monitor), expects: { kind: 'fails-over', nodes } }];
}

function outlookOfPrimary({ world, scenario, strings }: Situation, state: ServerState): Predictions {
  const { policy, peers, epoch, degraded } = state;
  const { concern, monitor, members } = policy;
  const { self } = state.env;
  const predict = (kind: WriteExpectation['kind'], text: string, isDelayed?: true): Predictions => [
    { text, expects: { kind, nodes: [self], ...(isDelayed && { isDelayed }) } },
  ];
  const contacts = contactsOf(world, self, scenario.servers);
  const others = contacts.filter((node) => node !== self).map((node) => memoryOf(world.nodes[node])!);
  if (policy.fencing !== 'none' && others.some((one) => one.epoch > epoch || one.role === 'primary')) return [];
  const possible = others.filter((one) => one.role === 'replica' && one.link !== 'stopped' && one.epoch <= epoch);
  const countable = (states: readonly ServerState[]) => namesOf(states).filter((node) => concern.among.includes(node));

  if (ownReadOnly(state) === true) return predict('unwritable', strings.readOnly(self));
  if (policy.fencing === 'lease' && !contacts.includes(monitor!))
    return predict('unwritable', strings.noLease(self), true);
  if (possible.length < policy.minReplicas) return predict('unwritable', strings.tooFewReplicas(self), true);
  const isShort = countable(possible).length < concern.replicas && !degraded;
  if (isShort && policy.onTimeout !== 'degrade')
    return predict('unwritable', strings.unconfirmed(self, concern.replicas, countable(possible).length));
  if (policy.failover === 'election' && contacts.length * 2 <= members.length)
    return predict('unwritable', strings.stepsDown(self), true);

  // PostgreSQL's FIRST waits for particular replicas until their connections close.
  const chosen = concern.among.filter(
    (node) => concern.pick === 'first' && peers[node]?.connected && world.nodes[node]!.status !== 'down',
  );
  const silent = chosen.slice(0, concern.replicas).filter((node) => !contacts.includes(node));
  if (silent.length > 0) return [fact(strings.awaits(self, silent))];
  const ready = possible.filter(
    ({ primary, blocked, paused }) => primary === self && blocked === null && !paused.fsync && !paused.apply,
  );
  const isWatched = monitor === null || contacts.includes(monitor) || contacts.length === 1;
  const isConfirmed = policy.onTimeout === 'degrade' || countable(ready).length >= concern.replicas;
  if (state.paused.fsync || !isConfirmed || !isWatched) return [];
  if (namesOf(ready).filter((node) => peers[node]!.connected).length < policy.minReplicas) return [];
  if (policy.failover !== 'operator' && (!isTimely(world, scenario) || others.some((one) => maySuspect(world, one))))
    return [];
  if (isShort) return predict('writable', strings.degrades(self));
  const isAlone = members.length > 1 && !members.some((node) => node !== self && reaches(world, self, node));
  if (isAlone) return [{ id: UNREPLICATED, text: strings.alone(self), expects: { kind: 'writable', nodes: [self] } }];
  return predict('writable', strings.accepts(self));
}
