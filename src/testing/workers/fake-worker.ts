/**
 * A fake worker for tests in Node. It clones messages, responds asynchronously, and can fail in all the ways that real
 * workers do.
 */
import { nodeLoop } from '#hosts/nodes/node-loop.ts';
import type { FromNode, ToNode } from '#hosts/nodes/wire.ts';
import type { WorkerLike } from '#hosts/nodes/worker-link.ts';
import type { Protocol } from '#model/protocol.ts';

export interface FakeWorkerOptions {
  readonly build: string;
  /** Throws if the protocol cannot be found. */
  readonly load: (name: string) => Promise<Protocol>;
  /** Runs instead of the normal handling of a message. */
  readonly misbehave: (message: ToNode, worker: FakeWorker) => boolean;
}

export class FakeWorker implements WorkerLike {
  onmessage: WorkerLike['onmessage'] = null;
  onmessageerror: WorkerLike['onmessageerror'] = null;
  onerror: WorkerLike['onerror'] = null;
  terminated = false;
  /** Every message received and sent. */
  readonly received: ToNode[] = [];
  readonly sent: FromNode[] = [];
  private readonly loop: (message: ToNode) => void;
  private readonly habits: FakeWorkerOptions;

  constructor(habits: FakeWorkerOptions) {
    this.habits = habits;
    this.loop = nodeLoop(habits.build, habits.load, (message) => this.post(message));
  }

  postMessage(message: unknown): void {
    const copy = structuredClone(message) as ToNode;
    queueMicrotask(() => {
      if (this.terminated) return;
      this.received.push(copy);
      if (!this.habits.misbehave(copy, this)) this.loop(copy);
    });
  }

  terminate(): void {
    this.terminated = true;
  }

  post(message: FromNode): void {
    const copy = structuredClone(message);
    this.sent.push(copy);
    queueMicrotask(() => {
      if (!this.terminated)
        this.onmessage?.call(this as unknown as Worker, new MessageEvent('message', { data: copy }));
    });
  }

  fail(message: string): void {
    const event = Object.assign(new Event('error', { cancelable: true }), { message }) as ErrorEvent;
    this.onerror?.call(this as unknown as Worker, event);
  }

  garble(): void {
    this.onmessageerror?.call(this as unknown as Worker, new MessageEvent('messageerror'));
  }
}
