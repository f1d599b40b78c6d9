/** What the live picture needs to know about a world besides the gauges. */
import type { PictureNode } from '#model/live-picture.ts';
import type { Frame } from '#model/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { endsOf, type World } from '#model/world.ts';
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
  /** Null while the monitor is down. */
  readonly beliefs: { readonly down: readonly NodeId[]; readonly leaders: readonly NodeId[] } | null;
  /** The shards that own keys, and the version of their layout. */
  readonly shards: number;
  readonly layout: number;
  /** The monitor's command that is in progress. */
  readonly task: MonitorCommand['op'] | null;
  /** The time of the latest backup, or 0 if there is none. */
  readonly backedUp: Millis;
  /** The calls that each router has made since it started. */
  readonly calls: { readonly [router: NodeId]: number };
}

export function initialFrame(shards: number): StoreFrame {
  const tasks = { layout: -1, task: null, backedUp: 0 };
  return {
    wrongAnswers: {},
    troubles: {},
    cuts: [],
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
  for (const id of ids) {
    const { status, state } = nodes[id]!;
    if (status !== 'up') troubles[id] = status;
    else if (senders.filter((sender) => sender === id).length * 2 >= ids.length - 1) troubles[id] = 'cut-off';
    if (state?.kind === 'server' && state.role === 'router') calls[id] = state.tag;
  }
  const monitor = nodes[MONITOR]!.state as MonitorState | null;
  const disk = monitor?.disk ?? (nodes[MONITOR]!.durable as MonitorDisk | null);
  return {
    ...initialFrame(Number(config['shards'])),
    wrongAnswers: answers.counts,
    troubles,
    cuts,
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
