/** What three-phase commit can still do after a fault. */
import type { Language } from '#model/language.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { fact, isClosed, isTimely, keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { nameOf } from '#protocols/shared/transactions/story/lines.ts';
import {
  newTransactionOutlook,
  withFlagsOf,
  type NewTransactionExpectation,
} from '#protocols/shared/transactions/story/outlook.ts';
import { countsVotes, quorumsOf, timeoutOf, variantOf } from '#protocols/three-phase/node/settings.ts';
import type { ActiveTransaction, Message, Nodes, SiteState } from '#protocols/three-phase/node/state.ts';
import { decisionOf } from '#protocols/three-phase/node/turn.ts';
import { threePhaseStoryStrings } from '#protocols/three-phase/strings/en-story.ts';
import { isBlocked } from '#protocols/three-phase/verify/blocked.ts';

export type ThreePhaseExpectation =
  | NewTransactionExpectation
  /** All of these sites decide, or none of them does. */
  | { readonly kind: 'decides' | 'blocked'; readonly tid: TransactionId; readonly nodes: Nodes };

type Forecasts = readonly Prediction<ThreePhaseExpectation>[];

const stateOf = (world: World, node: NodeId): SiteState => world.nodes[node]!.state as SiteState;

export function threePhaseOutlook(world: World, scenario: Scenario, language: Language): Forecasts {
  const { servers } = scenario;
  const running = runningAmong(world, servers);
  if (!keepsRules(scenario) || running.length === 0) return [];
  const { env } = stateOf(world, running[0]!);
  const isReliable = isTimely(world, scenario) && timeoutOf(env) > 2 * world.network.latency[1];
  // One transaction is as much as a reader can follow.
  const [tid] = running.flatMap((node) => Object.keys(stateOf(world, node).live));
  const participants = servers.length > 1 ? servers.slice(1) : servers;
  const isWilling = running.every((node) => !stateOf(world, node).willVoteNo);
  const next = newTransactionOutlook(world, scenario, servers[0]!, participants, isReliable && isWilling, language);
  if (tid === undefined) return next;
  const strings = threePhaseStoryStrings[language].outlook;
  const named = nameOf(tid, { world, scenario });
  const undecided = running.filter((node) => liveAt(world, node, tid) !== undefined);
  const sites = runningAmong(world, liveAt(world, undecided[0]!, tid)!.entry.sites);
  const situation = { world, env, tid, sites };
  const able = isReliable ? undecided.filter((node) => canDecide(situation, node)) : [];
  const blocked = undecided.filter((node) => isBlocked(world, node, tid));
  const active = undecided.filter((node) => !liveAt(world, node, tid)!.recovering);
  const isSplit = active.some((node) => contactsOf(world, node, active).length < active.length);
  const restarted = undecided.filter((node) => ![...active, ...able, ...blocked].includes(node));
  const forecast = (kind: 'decides' | 'blocked', nodes: Nodes, text: string): Forecasts =>
    nodes.length === 0 ? [] : [{ text, expects: { kind, tid, nodes } }];
  const hasCoordinator = able.every((node) => contactsOf(world, node, sites).includes(servers[0]!));
  return withFlagsOf(next, [
    ...forecast('decides', able, strings.canDecide(able, named, hasCoordinator || isSplit ? null : servers[0]!)),
    ...forecast(
      'blocked',
      blocked,
      countsVotes(env) ? strings.blocked(blocked, named) : strings.cannotRecover(blocked),
    ),
    ...(isSplit && !countsVotes(env) ? [fact(strings.mayDisagree)] : []),
    ...(restarted.length > 0 ? [fact(strings.mustAsk(restarted))] : []),
  ]);
}

/** `sites` are the running sites of the transaction. */
interface Situation {
  readonly world: World;
  readonly env: Env;
  readonly tid: TransactionId;
  readonly sites: Nodes;
}

function liveAt(world: World, node: NodeId, tid: TransactionId): ActiveTransaction | undefined {
  return stateOf(world, node).live[tid];
}

function canDecide({ world, env, tid, sites }: Situation, node: NodeId): boolean {
  const group = contactsOf(world, node, sites);
  if (!isClosed(world, group, sites)) return false;
  if (group.some((site) => decisionOf(stateOf(world, site), tid) !== null)) return true;
  const lives = group.flatMap((site) => liveAt(world, site, tid) ?? []);
  if (countsVotes(env)) {
    // In Skeen's variant, committable and abortable sites can block each other even when they are a quorum together.
    const { commit, abort } = quorumsOf(env, lives[0]!.entry.sites.length);
    const isMixed =
      variantOf(env) === 'quorum' &&
      lives.some(({ entry }) => entry.elected !== lives[0]!.entry.elected || entry.state === 'pa');
    return !isMixed && group.length >= Math.max(commit, abort);
  }
  // A coordinator that learns of a newer one stops, and may then have no site left to ask.
  const isSuperseded = hasInFlight(world, tid, group, ({ type }) => type === 'Newer');
  return !isSuperseded && lives.some(({ recovering }) => !recovering);
}

function hasInFlight(
  { packets }: World,
  tid: TransactionId,
  to: Nodes,
  matches: (message: Message) => boolean,
): boolean {
  return packets.some((packet) => {
    const message = packet.message as Message;
    return to.includes(packet.to) && 'tid' in message && message.tid === tid && matches(message);
  });
}
