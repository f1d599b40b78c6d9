/** The kinds of faults that several subjects tolerate. Each function lists every instance in a cluster. */
import type { Millis, NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Trial } from './trial.ts';

type Nodes = readonly NodeId[];

export interface Fault {
  /** Lines for `Trial.act`. What they do not undo themselves stays in place. */
  readonly steps: readonly string[];
  /** Two faults that touch the same node or setting are not combined. */
  readonly touches: readonly string[];
  /** The nodes that it leaves down or out of reach. */
  readonly lost?: Nodes;
  /** It keeps losing or delaying messages, so that any one attempt may time out. */
  readonly noisy?: true;
  /** The time at which it must happen, if it aims at a particular event. */
  readonly at?: Millis;
}

export function subsets<T>(all: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return all.flatMap((first, index) => subsets(all.slice(index + 1), size - 1).map((rest) => [first, ...rest]));
}

export function subsetsUpTo(nodes: Nodes, most: number): readonly Nodes[] {
  return Array.from({ length: most }, (_, index) => subsets(nodes, index + 1)).flat();
}

export const singly = (nodes: Nodes): readonly Nodes[] => subsets(nodes, 1);
export const minorities = (nodes: Nodes): readonly Nodes[] => subsetsUpTo(nodes, Math.ceil(nodes.length / 2) - 1);
export const except = (nodes: Nodes, others: Nodes): Nodes => nodes.filter((node) => !others.includes(node));
export const hasMajority = (nodes: Nodes, lost: Nodes): boolean => except(nodes, lost).length > nodes.length / 2;

export function cutBetween(side: Nodes, others: Nodes): string {
  return `cut ${side.flatMap((node) => except(others, side).map((other) => `${node}-${other}`)).join()}`;
}

export function crashes(groups: readonly Nodes[]): readonly Fault[] {
  return groups.map((lost) => ({ steps: [`crash ${lost.join()}`], touches: lost, lost }));
}

/** To the others, a paused node is one whose messages are delayed without end. */
export function pauses(nodes: Nodes): readonly Fault[] {
  return nodes.map((node) => ({ steps: [`pause ${node}`], touches: [node], lost: [node] }));
}

/** One restart is too quick for any timeout to notice, and the other is not. */
export function restarts(groups: readonly Nodes[], kind: 'crash' | 'power failure' = 'crash'): readonly Fault[] {
  const lose = kind === 'crash' ? '' : ' lose 9';
  return groups.flatMap((nodes) =>
    [5, 400].map((down) => ({
      steps: [`crash ${nodes.join()}${lose}`, `wait ${down}ms`, `restart ${nodes.join()}`],
      touches: nodes,
    })),
  );
}

/** All servers lose power, and one of the groups never comes back. */
export function blackouts(servers: Nodes, groups: readonly Nodes[]): readonly Fault[] {
  return groups.map((lost) => ({
    steps: [`crash ${servers.join()} lose 9`, 'wait 100ms', `restart ${except(servers, lost).join()}`],
    touches: servers,
    lost,
  }));
}

export function partitions(groups: readonly Nodes[], from: Nodes): readonly Fault[] {
  return groups.map((lost) => ({ steps: [cutBetween(lost, from)], touches: lost, lost }));
}

/** Applies an action to each link between the nodes. `line` receives a link such as `n1-n2`. */
export function linkFaults(nodes: Nodes, line: (link: string) => string): readonly Fault[] {
  return subsets(nodes, 2).map((ends) => ({ steps: [line(ends.join('-'))], touches: [ends.join('-')] }));
}

export function clockJumps(nodes: Nodes): readonly Fault[] {
  return nodes.flatMap((node) =>
    [60_000, -60_000].map((jump) => ({ steps: [`clock ${node} jump ${jump}ms`], touches: [`clock ${node}`] })),
  );
}

export const LOSS: Fault = { steps: ['loss 10%'], touches: ['loss'], noisy: true };
/** Latencies that vary this much also reorder messages. */
export const DELAY: Fault = { steps: ['latency 1-70ms'], touches: ['latency'], noisy: true };
export const BAD_NETWORKS: readonly Fault[] = [LOSS, DELAY, { steps: ['duplication 30%'], touches: ['duplication'] }];

/** Drops, delays and duplicates each message that would arrive within `duration`. */
export function messageFaults(trial: Trial, duration: Millis): readonly Fault[] {
  return trial.preview(duration).flatMap(({ packet }) => {
    if (packet === null) return [];
    const { id, due, channel } = packet;
    const lines = [`drop ${id}`, `delay ${id} 700ms`, ...(channel === undefined ? [`duplicate ${id}`] : [])];
    return lines.map((line) => ({ steps: [line], touches: [], at: due }));
  });
}

/** Cuts a node's power at each of its steps within `duration`: before the step, and after each write or send. */
export function crashPoints(trial: Trial, nodes: Nodes, duration: Millis): readonly Fault[] {
  return trial.preview(duration).flatMap(({ node, choice, effects, world }, index, moments) => {
    if (node === null || !nodes.includes(node) || choice?.type !== 'deliver') return [];
    // A plan can only aim at a node's first step in a millisecond.
    if (moments.slice(0, index).some((earlier) => earlier.node === node && earlier.world.now === world.now)) return [];
    const cuts = effects.flatMap(({ type }, place) => (['send', 'persist', 'write'].includes(type) ? [place + 1] : []));
    const lines = [`crash ${node} lose 9`, ...cuts.map((cut) => print({ ...choice, cut, lose: 9 }))];
    return lines.map((line) => ({ steps: [line], touches: [node], lost: [node], at: world.now }));
  });
}
