/** Keeps what a headline needs to know about the course of a run, since a report has no buckets. */
import { NO_QUEUE, type Course, type QueueRecord } from '#model/load-headline.ts';
import { BUCKET_MS, type Bucket } from '#model/load.ts';
import type { Draft, Millis, NodeId } from '#model/protocol.ts';

export class CourseRecorder {
  private readonly okPerSecond: number[] = [];
  private readonly queues: { [node: NodeId]: Draft<QueueRecord> } = {};
  private firstErrorAt: Millis | null = null;
  private readonly warmUp: Millis;

  constructor(warmUp: Millis) {
    this.warmUp = warmUp;
  }

  add({ at, ok, refused, failed, unknown, gauges }: Bucket): void {
    const second = Math.floor(at / 1_000);
    this.okPerSecond[second] = (this.okPerSecond[second] ?? 0) + ok;
    if (refused + failed + unknown > 0) this.firstErrorAt ??= at + BUCKET_MS - 1;
    if (at < this.warmUp) return;
    for (const node in gauges) {
      const { queue, wasted = 0, rejected = 0 } = gauges[node]!;
      if (queue === undefined) continue;
      const record = (this.queues[node] ??= { ...NO_QUEUE });
      record.longest = Math.max(record.longest, queue);
      record.last = queue;
      record.wasted += wasted;
      record.rejected += rejected;
    }
  }

  course(): Course {
    const { okPerSecond, firstErrorAt, queues } = this;
    return { okPerSecond, firstErrorAt, queues };
  }
}
