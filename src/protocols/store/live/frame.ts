/** What the live picture needs to know about a world besides the gauges. */
import type { PictureNode } from '#model/load/live-picture.ts';
import type { Frame } from '#model/load/load.ts';
import type { Draft, Millis, NodeId } from '#model/protocol.ts';
import { endsOf, type World } from '#model/world.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import { timeOfVersion } from '#protocols/store/node/machine-state.ts';
import {
  believedLeader,
  type MonitorCommand,
  type MonitorDisk,
  type MonitorState,
} from '#protocols/store/node/monitor-state.ts';
import type { State } from '#protocols/store/node/state.ts';
import { MONITOR, topologyOf } from '#protocols/store/node/topology.ts';
import type { Observed } from '#protocols/store/verify/observer.ts';

export interface StoreFrame extends Frame {
  /** The nodes that are not up and reachable. A node is cut off if it cannot reach half of the others. */
  readonly troubles: { readonly [node: NodeId]: PictureNode['status'] };
  readonly cuts: readonly string[];
  /** The term, ballot or epoch of each copy that is running. */
  readonly epochs: { readonly [node: NodeId]: number };
  readonly candidates: readonly NodeId[];
  /** The copies whose processor or disk has been slowed down. */
  readonly slowed: { readonly [node: NodeId]: { readonly slowdown: number; readonly diskLatency: Millis | null } };
  /** Null while the monitor is down. */
  readonly beliefs: { readonly down: readonly NodeId[]; readonly leaders: readonly NodeId[] } | null;
  /** The shards that own keys, and the version of their layout. */
  readonly shards: number;
  readonly layout: number;
  /** The monitor's command that is in progress. */
  readonly task: MonitorCommand['op'] | null;
  /** The time of the latest backup, or 0 if there is none. */
  readonly backedUp: Millis;
  /** A counter for each router, which grows in proportion to its calls. */
  readonly calls: { readonly [router: NodeId]: number };
}

export function initialFrame(shards: number): StoreFrame {
  const tasks = { layout: -1, task: null, backedUp: 0 };
  return {
    wrongAnswers: {},
    troubles: {},
    cuts: [],
    epochs: {},
    candidates: [],
    slowed: {},
    beliefs: { down: [], leaders: [] },
    shards,
    calls: {},
    ...tasks,
  };
}

export function frameOf({ nodes, links }: World<State>, { answers, config }: Observed): StoreFrame {
  const cuts = Object.entries(links).flatMap(([link, { cut }]) => (cut ? link : []));
  const senders = cuts.map((link) => endsOf(link)[0]);
  const ids = Object.keys(nodes);
  const troubles: { [node: NodeId]: PictureNode['status'] } = {};
  const calls: { [router: NodeId]: number } = {};
  const epochs: Draft<StoreFrame['epochs']> = {};
  const candidates: NodeId[] = [];
  const slowed: Draft<StoreFrame['slowed']> = {};
  for (const id of ids) {
    const { status, state } = nodes[id]!;
    if (status !== 'up') troubles[id] = status;
    else if (senders.filter((sender) => sender === id).length * 2 >= ids.length - 1) troubles[id] = 'cut-off';
    if (state?.kind === 'server' && state.role === 'router') calls[id] = state.tag;
    if (state?.kind !== 'server' || state.role !== 'storage') continue;
    const {
      env,
      diskLatency,
      work: { inner, slowdown },
    } = state;
    const { epoch, role } = logOf(env).status(inner.log);
    epochs[id] = epoch;
    if (role === 'candidate') candidates.push(id);
    if (slowdown !== 1 || diskLatency !== null) slowed[id] = { slowdown, diskLatency };
  }
  const monitor = nodes[MONITOR]!.state as MonitorState | null;
  const disk = monitor?.disk ?? (nodes[MONITOR]!.durable as MonitorDisk | null);
  return {
    ...initialFrame(Number(config['shards'])),
    wrongAnswers: answers.counts,
    troubles,
    cuts,
    epochs,
    candidates,
    slowed,
    beliefs: monitor && beliefsOf(monitor),
    calls,
    ...(disk && {
      shards: (disk.move?.to ?? disk.layout).shards,
      layout: disk.layout.version,
      task: disk.queue[0]?.op ?? null,
      backedUp: Math.max(0, timeOfVersion(disk.backups.at(-1)?.version ?? 0)),
    }),
  };
}

function beliefsOf(monitor: MonitorState): StoreFrame['beliefs'] {
  return {
    down: Object.keys(monitor.beliefs).filter((node) => !monitor.beliefs[node]!.isUp),
    leaders: topologyOf(monitor.env.config).shards.flatMap((copies) => believedLeader(monitor, copies) ?? []),
  };
}
