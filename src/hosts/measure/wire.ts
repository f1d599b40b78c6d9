/** The messages between the page and the worker that measures runs. */
import type { Bucket, Checkpoint, Report, SweepPoint } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export type Task = { readonly scenario: Scenario } &
  /** A `trial` is a run of which only the report is wanted, so it keeps no checkpoints. */
  (
    | {
        readonly type: 'measure' | 'sweep' | 'trial';
        readonly until: Millis;
        readonly warmUp: Millis;
        /** A job whose run is the same before time `at`. Its buckets and checkpoints are reused if they are still known. */
        readonly like?: { readonly job: number; readonly at: Millis };
      }
    /** Finds the second that contains `at`. `run` is the job that measured the scenario. Without its checkpoints, the search starts at time zero. */
    | { readonly type: 'seek'; readonly at: Millis; readonly run: number | null }
  );

/** One second of a run: the state at its start, and how many events it has. */
export interface Second {
  readonly checkpoint: Checkpoint;
  readonly events: number;
  /** How many of them come before the time that was asked for. */
  readonly position: number;
}

/** What each type of task reports while it runs, and at its end. */
export interface Outputs {
  measure: { item: Bucket; result: Report };
  sweep: { item: SweepPoint; result: null };
  /** An item is the virtual time that has been measured. */
  trial: { item: Millis; result: Report };
  seek: { item: never; result: Second };
}

export type ToMeasurer =
  /** Loads a plugin before it is needed. */
  | { readonly type: 'prepare'; readonly protocol: string }
  | { readonly type: 'start'; readonly job: number; readonly task: Task }
  /** `stop` ends a job with the result so far. `forget` ends it silently, and frees its checkpoints. */
  | { readonly type: 'stop' | 'forget'; readonly job: number };

export interface Progress<T extends Task['type'] = Task['type']> {
  readonly job: number;
  /** The items since the previous message. */
  readonly items: readonly Outputs[T]['item'][];
  readonly end: { readonly result: Outputs[T]['result'] } | { readonly error: string } | null;
}

export type FromMeasurer = readonly Progress[];

/** The messages of `batch.worker.ts`. */
export type ToBatchWorker = { readonly scenario: Scenario; readonly until: Millis; readonly warmUp: Millis };
export type FromBatchWorker = { readonly reached: Millis } | { readonly report: Report };
