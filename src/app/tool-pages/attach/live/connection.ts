/** The client side of `wire.ts`. Reads the log, reconnects when the connection is lost, and sends commands in order. */
import { yieldToEventLoop } from '#hosts/event-loop.ts';
import { ANSWERED_HEADER, type Update } from './wire.ts';

/** Delay between connection attempts, in real ms. */
const RETRY_MS = 1_000;
/** How long to read before yielding to the renderer, in real ms. */
const SLICE_MS = 20;

/** `fetch`, with addresses relative to the page. */
export type Fetch = (path: string, options: RequestInit) => Promise<Response>;

export interface Reader {
  take(update: Update): void | Promise<void>;
  lost(): void;
}

export class Connection {
  private readonly fetch: Fetch;
  private readonly abort = new AbortController();
  private tail: Promise<unknown> = Promise.resolve();
  /** The current position in the log. */
  private position = 0;
  private answered = 0;
  /** Commands that got a response but whose effects are not in the log yet. */
  private waiting: { readonly answered: number; readonly done: () => void }[] = [];
  private isConnected = false;

  constructor(fetch: Fetch) {
    this.fetch = fetch;
  }

  /** Reads until `close` is called or the lab exits. Rejects if the reader throws. */
  async read(reader: Reader): Promise<void> {
    const { signal } = this.abort;
    while (!signal.aborted) {
      let busy = 0;
      for await (const update of this.updates()) {
        const begun = performance.now();
        this.isConnected = true;
        this.position += update.entries.length;
        await reader.take(update);
        this.answered = update.status?.answered ?? this.answered;
        this.release();
        if (update.status?.end === 'closed') this.close();
        busy += performance.now() - begun;
        if (busy < SLICE_MS) continue;
        await yieldToEventLoop();
        busy = 0;
      }
      this.isConnected = false;
      this.release();
      if (signal.aborted) return;
      reader.lost();
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }

  /**
   * Resolves once the reader has seen the command's effect: with '' on success, the reason on failure, or null if the
   * lab did not respond.
   */
  send(command: string): Promise<string | null> {
    const answer = this.tail.then(async () => {
      try {
        const response = await this.fetch('act', { method: 'POST', body: command, signal: this.abort.signal });
        const refusal = await response.text();
        const answered = Number(response.headers.get(ANSWERED_HEADER));
        await new Promise<void>((done) => {
          this.waiting.push({ answered, done });
          this.release();
        });
        return refusal;
      } catch {
        return null;
      }
    });
    this.tail = answer;
    return answer;
  }

  close(): void {
    this.abort.abort();
  }

  private release(): void {
    const isShown = ({ answered }: { readonly answered: number }) => !this.isConnected || answered <= this.answered;
    for (const { done } of this.waiting.filter(isShown)) done();
    this.waiting = this.waiting.filter((command) => !isShown(command));
  }

  /** Yields the updates from one connection until it ends for any reason. */
  private async *updates(): AsyncGenerator<Update> {
    try {
      const response = await this.fetch(`stream?from=${this.position}`, { signal: this.abort.signal });
      if (!response.ok) return;
      const text = response.body!.pipeThrough(new TextDecoderStream()).getReader();
      let rest = '';
      for (let chunk = await text.read(); !chunk.done; chunk = await text.read()) {
        const lines = chunk.value.split('\n');
        lines[0] = rest + lines[0]!;
        rest = lines.pop()!;
        for (const line of lines) yield JSON.parse(line) as Update;
      }
    } catch {
      // The caller notifies the reader of the lost connection.
    }
  }
}
