/** Connects pages to a session without HTTP, on fake timers. It uses the real connection code and the real feed. */
import { Writable } from 'node:stream';
import { onTestFinished, vi } from 'vitest';
import { Connection, type Fetch } from '#app/tool-pages/attach/live/connection.ts';
import type { Follower } from '#app/tool-pages/attach/live/follower.ts';
import { openLive } from '#app/tool-pages/attach/live/open-live.ts';
import { ANSWERED_HEADER } from '#app/tool-pages/attach/live/wire.ts';
import { Feed } from '#cli/commands/attach/page/feed.ts';
import type { Session } from '#cli/commands/attach/session.ts';
import { attachedSource } from '#protocols/index.ts';
import { onTestClock } from './in-place.ts';

export class Pages {
  readonly feed: Feed;
  /** How long a command takes to reach the lab, in milliseconds. */
  delay = 0;
  private isReachable = true;
  private readonly violates = new Set<() => void>();

  constructor(session: Session) {
    this.feed = new Feed(session);
    vi.stubGlobal('requestAnimationFrame', (draw: (now: number) => void) =>
      setTimeout(() => draw(performance.now()), 16),
    );
    onTestFinished(() => void vi.unstubAllGlobals());
  }

  async open(): Promise<Follower> {
    const connection = new Connection(this.fetch);
    const follower = (await onTestClock(openLive(connection, attachedSource, {})))!;
    onTestFinished(() => {
      connection.close();
      follower.lab.dispose();
    });
    return follower;
  }

  /** While unreachable, streams are closed and requests fail. */
  setReachable(isReachable: boolean): void {
    this.isReachable = isReachable;
    for (const end of this.violates) end();
    this.violates.clear();
  }

  private readonly fetch: Fetch = async (path, { body }) => {
    if (!this.isReachable) throw new TypeError('Failed to fetch');
    if (path === 'act') {
      if (this.delay > 0) await new Promise((resolve) => setTimeout(resolve, this.delay));
      const { refusal, answered } = await this.feed.command(body as string);
      return new Response(refusal, { headers: { [ANSWERED_HEADER]: String(answered) } });
    }
    const stream = new ReadableStream<Uint8Array>({
      start: (controller) => {
        const out = new Writable({
          write(chunk: Buffer, _, done) {
            // Split the chunk, because lines do not always arrive whole.
            for (const part of [chunk.subarray(0, 7), chunk.subarray(7)]) controller.enqueue(new Uint8Array(part));
            done();
          },
          final: () => controller.close(),
        });
        this.violates.add(() => {
          out.destroy();
          controller.error(new TypeError('network error'));
        });
        this.feed.add(out, Number(path.split('=')[1]));
      },
    });
    return new Response(stream);
  };
}
