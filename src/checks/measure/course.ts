/** Keeps what a headline needs to know about the course of a run, since a report has no buckets. */
import { NO_QUEUE, type Course, type QueueRecord, type Unserved } from '#model/load/load-headline.ts';
import type { Bucket } from '#model/load/load.ts';
import type { Draft, Millis, NodeId } from '#model/protocol.ts';

export class CourseRecorder {
  private readonly begunPerBucket: number[] = [];
  private readonly okPerBucket: number[] = [];
  private readonly queues: { [node: NodeId]: Draft<QueueRecord> } = {};
  private readonly unserved: Unserved[] = [];
  private readonly warmUp: Millis;

  constructor(warmUp: Millis) {
    this.warmUp = warmUp;
  }

  add({ at, begun, ok, unserved = [], gauges }: Bucket): void {
    this.begunPerBucket.push(begun);
    this.okPerBucket.push(ok);
    this.unserved.push(...unserved);
    if (at < this.warmUp) return;
    for (const node in gauges) {
      const { queue, wasted = 0, rejected = 0 } = gauges[node]!;
      if (queue === undefined) continue;
      const record = (this.queues[node] ??= { ...NO_QUEUE });
      if (queue > record.longest) record.longestAt = at;
      record.longest = Math.max(record.longest, queue);
      record.last = queue;
      record.wasted += wasted;
      record.rejected += rejected;
    }
  }

  course(waiting: readonly Unserved[]): Course {
    const { begunPerBucket, okPerBucket, unserved, queues } = this;
    return { begunPerBucket, okPerBucket, unserved: [...unserved, ...waiting], queues };
  }
}
