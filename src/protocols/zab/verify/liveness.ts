/**
 * Since when nothing disturbs the cluster, who serves, and who leads without being able to reach a quorum: what the properties
 * about liveness need to know.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import { firesEarly, isInterference } from '#protocols/kit/interference.ts';
import { updateSince, type Since } from '#protocols/kit/verify/liveness.ts';
import { numberSetting, ticksToMillis } from '#protocols/zab/node/settings.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';
import type { Zxid } from '#protocols/zab/node/zxid.ts';
import { isTrueQuorum, memoryOf, serversUp, type ZabMoment, type ZabWorld } from './records.ts';

/** What is known before anything has happened. */
export const INITIAL_LIVENESS = {
  /** Since when everybody who is up can talk to everybody; null: not now. */
  since: null as Millis | null,
  /** Servers in the broadcast phase, since when. */
  serving: {} as Since,
  /** Servers that run and are in no broadcast phase, since when. */
  idle: {} as Since,
  /** When an established leader was last there. */
  led: 0,
  /** Leaders that serve and can reach no quorum, since when. */
  isolated: {} as Since,
  /** The oldest proposal of each leader that is not committed yet, since when. */
  oldest: {} as { readonly [leader: NodeId]: { readonly zxid: Zxid; readonly since: Millis } },
};

type Liveness = Readonly<typeof INITIAL_LIVENESS>;

export function observeLiveness(known: Liveness, moment: ZabMoment, was: ZabWorld): Liveness {
  const { world, choice, node } = moment;
  const { nodes, now } = world;
  const before = node === null ? null : memoryOf(was.nodes[node]);
  const after = node === null ? null : memoryOf(nodes[node]);
  const news = before?.leading?.outstanding !== after?.leading?.outstanding;
  const liveness = news ? { ...known, oldest: oldestOf(known, now, node!, after) } : known;
  const disturbed = isInterference(choice) || firesEarly(moment, was);
  const moved = before?.phase !== after?.phase || before?.role !== after?.role;
  if (!disturbed && !moved) return liveness;
  const running = serversUp(world).filter(({ role }) => role !== 'STOPPED');
  const those = (since: Since, are: (state: ServerState) => boolean) => {
    const who = running.filter(are).map(({ env }) => env.self);
    return updateSince(since, who, now);
  };
  return {
    ...liveness,
    since: !disturbed ? liveness.since : isHealthy(world) ? now : null,
    serving: those(liveness.serving, ({ phase }) => phase === 'BROADCAST'),
    idle: those(liveness.idle, ({ phase }) => phase !== 'BROADCAST'),
    led: moved && liveness.serving[node!] !== undefined ? now : liveness.led,
    // A server that was paused did not notice the time that passed.
    isolated: those(choice?.type === 'resume' ? {} : liveness.isolated, (state) => lacksQuorum(world, state)),
  };
}

function oldestOf({ oldest }: Liveness, now: Millis, leader: NodeId, state: ServerState | null): Liveness['oldest'] {
  const { [leader]: known, ...others } = oldest;
  const zxid = state?.leading?.outstanding[0]?.txn.zxid;
  if (known?.zxid === zxid) return oldest;
  return zxid === undefined ? others : { ...others, [leader]: { zxid, since: now } };
}

/** Does it lead without being able to reach a quorum? */
function lacksQuorum({ nodes, links }: ZabWorld, { env, role, phase }: ServerState): boolean {
  const { self } = env;
  const open = (from: NodeId, to: NodeId) => links[linkId(from, to)]?.cut !== true;
  const reaches = (id: NodeId) => id === self || (nodes[id]?.status === 'up' && open(self, id) && open(id, self));
  return role === 'LEADING' && phase === 'BROADCAST' && !isTrueQuorum(env, reaches);
}

/** Everybody who is not down can talk to everybody else, promptly. */
function isHealthy(world: ZabWorld): boolean {
  const { links, network, nodes, packets } = world;
  if (Object.keys(links).length > 0 || network.loss > 0 || packets.some(({ held }) => held)) return false;
  if (Object.values(nodes).some(({ status, clock }) => status === 'paused' || clock.rate !== 1)) return false;
  const [state] = serversUp(world);
  if (state === undefined) return true;
  // The limits must be such that a healthy ensemble can keep them. A tick may be lost on a connection that was refused first.
  const { env } = state;
  const [latency, tick] = [network.latency[1], numberSetting(env, 'tickTime')];
  const [initLimit, syncLimit] = [ticksToMillis(env, 'initLimit'), ticksToMillis(env, 'syncLimit')];
  return 4 * latency <= tick && 10 * latency + tick <= initLimit && 2 * latency + tick <= syncLimit;
}

/** How long a cluster without faults may take: the timeouts of an election, then discovery and synchronisation. */
export function timeToEstablish({ env }: ServerState): Millis {
  const election =
    numberSetting(env, 'notificationMax') + numberSetting(env, 'finalizeWait') + numberSetting(env, 'diskLatency');
  return 4 * election + 2 * ticksToMillis(env, 'initLimit') + 2 * ticksToMillis(env, 'syncLimit');
}
