/** Builds a state piece by piece, so that a test can differ from a "No" in just the one thing that a clause looks at. */
import { branchToAsk } from '#app/play/ask/answer.ts';
import { Inquiry } from '#app/play/ask/inquiry.ts';
import type { Branch } from '#app/run/branch.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { DEFAULT_NETWORK, traceUntil, type Scenario } from '#model/trace.ts';

type ByNode<T> = { readonly [id: NodeId]: T };

export interface BuiltState extends Partial<Pick<Scenario, 'config' | 'off'>> {
  /** The initial disks of n1, n2 and so on. */
  readonly disks: readonly Plain[];
  /** What servers have by now, in memory and on disk, in the same notation. */
  readonly now?: ByNode<Plain>;
  /** The same for only the synced disk. */
  readonly synced?: ByNode<Plain>;
  /** Fields of the nodes' memory, their disks and the observer. */
  readonly memory?: ByNode<object>;
  readonly durable?: ByNode<object>;
  readonly observed?: object;
  readonly mail?: readonly (readonly [from: NodeId, to: NodeId, message: object])[];
}

export function startedBranch(plugin: ProtocolPlugin, { disks, config = {}, off = [] }: BuiltState): Branch {
  const servers = disks.map((_, index) => `n${index + 1}`);
  const scenario: Scenario = {
    protocol: plugin.protocol.name,
    servers,
    clients: ['c1'],
    config,
    off,
    seed: 1,
    network: { ...DEFAULT_NETWORK, latency: [10, 10] },
    plan: [],
    disks: Object.fromEntries(servers.map((id, index) => [id, disks[index]!])),
  };
  return branchToAsk(plugin, traceUntil(scenario, [], 0));
}

/** The key of the reason for "No", or null if the lab does not say "No". */
export async function reasonAgainst(plugin: ProtocolPlugin, typed: string, built: BuiltState): Promise<string | null> {
  const branch = startedBranch(plugin, built);
  const [moment, checkState] = [branch.moments.pop()!, branch.checkStates.pop()!];
  const nodes = Object.entries(moment.world.nodes).map(([id, record]) => {
    const [now, synced] = [built.now?.[id], built.synced?.[id]].map((disk) =>
      disk === undefined ? {} : (plugin.protocol.format(disk, envOf(plugin.protocol, branch.scenario, id)) as object),
    );
    const state = { ...(record.state as object), ...now, ...built.memory?.[id] };
    return [
      id,
      { ...record, state, durable: { ...(record.durable as object), ...now, ...synced, ...built.durable?.[id] } },
    ];
  });
  const packets = (built.mail ?? []).map(([from, to, message]) => ({
    id: `${from}>${to}#1`,
    from,
    to,
    message,
    sent: 0,
    seq: 0,
    due: 1,
    held: true,
  }));
  branch.moments.push({ ...moment, world: { ...moment.world, nodes: Object.fromEntries(nodes), packets } });
  branch.checkStates.push({ ...checkState, observed: { ...(checkState.observed as object), ...built.observed } });
  const inquiry = new Inquiry(await plugin.questions!(), branch, moment.world.seq);
  const ruling = inquiry.rule(inquiry.pose(typed));
  return ruling?.answer === 'no' ? ruling.reason[0] : null;
}
