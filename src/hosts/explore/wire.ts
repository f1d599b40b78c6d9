/** What a pool and its searching workers say to each other. Plain data, but for the ports that join the workers. */
import type { EncodedStates } from '#checks/explore/state-codec.ts';
import type { LivenessAnswer } from '#checks/explore/plugin/liveness.ts';
import type { Drawing } from '#checks/explore/graph.ts';
import type { ModelName, ModelSize } from '#checks/explore/models/models.ts';
import type { OriginSet } from '#checks/explore/ranks.ts';
import type { Stage } from '#checks/explore/path.ts';
import type { Progress, SearchOptions } from '#checks/explore/search.ts';
import type { Plain, Params } from '#model/protocol.ts';
import type { Setup } from '#model/search-config.ts';

/** What is searched: a reference model, or a plugin in a small cluster. */
export type Subject =
  | { readonly type: 'model'; readonly name: ModelName; readonly size: ModelSize }
  /** `symmetric`: of states that differ in names alone, one stands for all. */
  | { readonly type: 'plugin'; readonly setup: Setup; readonly symmetric: boolean };

/** Models of guarded actions: what follows from their states can be read by other threads (`RuleSpace`). */
const READABLE: readonly string[] = ['2pc', 'tla-paxos'] satisfies ModelName[];

/** Whether others can look ahead of one worker that searches; else each has a part of the states. A page needs headers for it. */
export function canLookAhead(subject: Subject): boolean {
  const isMemoryShared = typeof SharedArrayBuffer !== 'undefined' && globalThis.crossOriginIsolated !== false;
  return isMemoryShared && subject.type === 'model' && READABLE.includes(subject.name);
}

export interface ExploreOptions extends SearchOptions {
  readonly subject: Subject;
  /** Breadth first they share one search, at random each walks by itself, depth first there is only one. */
  readonly workers: number;
}

/** A worker's part of what is known. Depths are the same for all who share a search. */
export interface WorkerProgress extends Progress {
  /** Notes (or rules) and how often each has been computed; 0: never. */
  readonly coverage: { readonly [note: string]: number };
  /** In how many situations each property that must hold had something to check; where that is not counted, none stands here. */
  readonly cases: { readonly [property: string]: number };
  /** Properties of the kind `sometimes` that have been seen. */
  readonly sightings: { readonly [property: string]: Params };
}

export type ToExplorer =
  /** Instead of a search: the whole space as a drawing, if it has no more than `most` states. */
  | { readonly type: 'draw'; readonly subject: Subject; readonly most: number }
  /** Instead of a search: whether a plugin can go on for ever without one of the goals it is expected to reach. */
  | { readonly type: 'ask-liveness'; readonly setup: Setup; readonly early: boolean; readonly states: number }
  /** Breadth first, all but worker 0 say when they are ready, and wait for `share-out`. */
  | { readonly type: 'start'; readonly options: ExploreOptions; readonly me: number }
  /** The first worker is to rest, wherever it is: the others are ready. */
  | { readonly type: 'interrupt' }
  /** In that level others join, and get their part of the states. `ports`: the lines to them, by number; null at its own place. */
  | { readonly type: 'share-out'; readonly depth: number; readonly ports: readonly (MessagePort | null)[] }
  /** Instead of a search of its own: looks ahead of the one at the other end of the line. */
  | { readonly type: 'look-ahead'; readonly subject: Subject; readonly port: MessagePort }
  /** There is somebody who looks ahead, at the other end of this line. */
  | { readonly type: 'accept-helper'; readonly port: MessagePort }
  | { readonly type: 'pause' | 'resume' }
  /** On to the next level, or the rest of this one. */
  | { readonly type: 'descend' }
  /** No more states; what is known can still be asked for. */
  | { readonly type: 'halt' }
  /** The states on the way to this one (the last first), as far as this worker knows it. */
  | { readonly type: 'chain'; readonly index: number; readonly parents: boolean }
  /** A path, put together: what happens on it? */
  | { readonly type: 'describe'; readonly property: string; readonly chains: readonly EncodedStates[] };

export type FromExplorer =
  /** It can take a part of the states. */
  | { readonly type: 'ready' }
  | { readonly type: 'part'; readonly part: WorkerProgress }
  /** It is at its end, or at that of its level: and all states of the next level that are its own are there. */
  | { readonly type: 'resting'; readonly part: WorkerProgress }
  | { readonly type: 'chain'; readonly encoded: EncodedStates; readonly next: number }
  | { readonly type: 'description'; readonly stages: readonly Stage[]; readonly proof: Plain }
  | { readonly type: 'drawn'; readonly drawing: Drawing | null }
  | { readonly type: 'liveness'; readonly forever: LivenessAnswer }
  | { readonly type: 'failed'; readonly why: string };

/** Between workers: states that belong to the other, found in that level; `last`: there are no more of that level. */
export interface Batch {
  readonly type: 'batch';
  readonly level: number;
  readonly encoded: EncodedStates;
  /** Of each state, where it came from: see `Search.receive`. */
  readonly sources: Int32Array;
  readonly last: boolean;
  /** The rank of the state at which the sender has ended with a violation; null: it has not. */
  readonly endsAt: number | null;
}

/** Between workers, after the last batches of a level: see `Search.closeLevel`. */
export interface LevelOrigins {
  readonly type: 'origins';
  readonly origins: OriginSet;
}

/** From the first worker to those who join, before any state: see `Space.adoptOrder`. */
export interface SuccessorOrder {
  readonly type: 'order';
  readonly met: Plain;
}

export type BetweenExplorers = Batch | LevelOrigins | SuccessorOrder;

/** A line between every two; at each place those of one worker, null for itself. */
export function portsAmong(workers: number): (MessagePort | null)[][] {
  const ports = Array.from({ length: workers }, () => Array<MessagePort | null>(workers).fill(null));
  for (let a = 0; a < workers; a++) {
    for (let b = a + 1; b < workers; b++) {
      const { port1, port2 } = new MessageChannel();
      ports[a]![b] = port1;
      ports[b]![a] = port2;
    }
  }
  return ports;
}
