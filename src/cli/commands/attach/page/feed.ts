/**
 * Streams a session to the open pages. Each page reads the log at its own pace, so nothing is buffered for a slow one.
 */
import type { Writable } from 'node:stream';
import type { Update } from '#app/tool-pages/attach/live/wire.ts';
import type { LiveStatus } from '#app/run/live-state.ts';
import { printFault } from '#cli/commands/attach/faults/fault.ts';
import type { Session } from '#cli/commands/attach/session.ts';
import { RunLog } from './run-log.ts';

/** The time between updates, in ms. */
const INTERVAL_MS = 30;
/** An update ends with the entry that takes it past this many characters. */
const UPDATE_SIZE = 100_000;

interface Reader {
  readonly out: Writable;
  /** The index of the next log entry to send. */
  position: number;
  /** The last status sent, as JSON, or null if nothing has been sent yet. */
  status: string | null;
}

export class Feed {
  private readonly session: Session;
  private readonly log: RunLog;
  private readonly readers = new Set<Reader>();
  private readonly timer = setInterval(() => this.send(), INTERVAL_MS);
  private answered = 0;
  private isClosed = false;

  constructor(session: Session) {
    this.session = session;
    this.log = new RunLog(session);
  }

  /** The number of entries in the log. */
  get length(): number {
    return this.log.entries.length;
  }

  add(out: Writable, position: number): void {
    const reader = { out, position, status: null };
    this.readers.add(reader);
    out.on('drain', () => this.sendTo(reader)).once('close', () => this.readers.delete(reader));
    this.send();
  }

  /** Executes a command. `refusal` is the reason why it was refused, or '' on success. */
  async command(text: string): Promise<{ readonly refusal: string; readonly answered: number }> {
    this.log.collect();
    const refusal = await this.session.command(text);
    this.answered += 1;
    this.send();
    return { refusal, answered: this.answered };
  }

  /** Tells the pages that the lab is exiting. */
  close(): void {
    clearInterval(this.timer);
    this.isClosed = true;
    this.send();
    for (const { out } of this.readers) out.end();
    this.readers.clear();
  }

  private send(): void {
    this.log.collect();
    for (const reader of this.readers) this.sendTo(reader);
  }

  private sendTo(reader: Reader): void {
    const { entries } = this.log;
    this.log.collect();
    while (this.readers.has(reader) && !reader.out.writableNeedDrain) {
      let end = reader.position;
      for (let size = 0; end < entries.length && size < UPDATE_SIZE; end++) {
        const entry = entries[end]!;
        size += 'fork' in entry ? 1 : entry[1].length;
      }
      const status = end === entries.length ? this.status() : null;
      const said = JSON.stringify(status);
      if (end === reader.position && said === reader.status) return;
      const update: Update = {
        ...(reader.status === null && { scenario: this.session.live.branch.scenario }),
        entries: entries.slice(reader.position, end),
        ...(status !== null && { status }),
      };
      [reader.position, reader.status] = [end, said];
      reader.out.write(`${JSON.stringify(update)}\n`);
      if (status !== null) return;
    }
  }

  private status(): LiveStatus {
    const { live, clients, generation, rerunningTo, divergence, standingFaults, verdict } = this.session;
    return {
      now: live.now(),
      isStopped: live.isStopped,
      clients,
      end: this.isClosed ? 'closed' : live.end,
      generation,
      rerun: rerunningTo === null ? null : { reached: live.world.seq, until: rerunningTo },
      divergence,
      verdict: verdict === null ? null : { state: verdict.state, summary: verdict.summary },
      standing: standingFaults.map(printFault),
      answered: this.answered,
    };
  }
}
