/** An append-only log of all runs in a session. Events that a rerun repeats are not logged again. */
import type { Entry } from '#app/tool-pages/attach/live/wire.ts';
import { print } from '#model/text.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import type { Session } from '#cli/commands/attach/session.ts';

type Event = Extract<Entry, readonly unknown[]>;

export class RunLog {
  readonly entries: Entry[] = [];
  private readonly session: Session;
  private live: LiveRun;
  /** The events of `live` that have been read, and how many of them are scripted. */
  private events: Event[] = [];
  private scripted = 0;
  /** The events of the previous run, for as long as `live` repeats them. */
  private repeated: readonly Event[] | null = null;

  constructor(session: Session) {
    this.session = session;
    this.live = session.live;
  }

  /** Appends the events since the last call. It must be called at least once per run. */
  collect(): void {
    this.read();
    if (this.live !== this.session.live) {
      this.fork();
      [this.live, this.repeated, this.events, this.scripted] = [this.session.live, this.events, [], 0];
      this.read();
    }
    if (this.session.rerunningTo === null) this.fork();
  }

  private read(): void {
    const { moments, script } = this.live.branch;
    for (let seq = this.events.length; seq < moments.length - 1; seq++) {
      const { choice, world } = moments[seq + 1]!;
      const manual = script[this.scripted]?.[0] === seq ? script[this.scripted++]![2] : null;
      const event: Event = [world.now, print(manual ?? choice!), manual === null ? 0 : 1];
      if (!event.every((part, index) => part === this.repeated?.[seq]?.[index])) this.fork();
      this.events.push(event);
      if (this.repeated === null) this.entries.push(event);
    }
  }

  private fork(): void {
    if (this.repeated !== null) this.entries.push({ fork: this.events.length });
    this.repeated = null;
  }
}
