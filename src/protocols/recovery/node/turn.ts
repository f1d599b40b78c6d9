import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { ruleOn, type NoteParams, type RecoveryRule } from './notes.ts';
import { archiveOf } from './settings.ts';
import type { Message, ServerDurable, ServerState, Timer } from './state.ts';

export class ServerTurn extends NamedTurn<ServerState, Message, ServerDurable, NoteParams, Timer> {
  /** Writes the durable part of the state to disk. */
  save(synced = true): void {
    const { kind, role, db, archive, jobs } = this.state;
    if (synced) this.persist({ kind, role, db, archive, jobs });
    else this.write({ kind, role, db, archive, jobs });
  }

  follows(rule: RecoveryRule): boolean {
    return ruleOn(this.state.env, rule);
  }

  sendToArchive(message: Message): void {
    this.send(archiveOf(this.state.env)!, message);
  }

  /** Returns an id for a backup or a recovery. The time keeps it unique after the loss of a disk. */
  createJobId(): string {
    this.state.jobs += 1;
    this.save();
    return `${this.state.env.self}/${this.state.jobs}/${this.clock}`;
  }
}

/**
 * Whether the same server began this job before the other. The count restarts on a new disk and the clock can be set
 * back, so both have to agree.
 */
export function isEarlierJob(id: string, other: string): boolean {
  const [node, count, clock] = id.split('/');
  const [otherNode, otherCount, otherClock] = other.split('/');
  return node === otherNode && Number(count) < Number(otherCount) && Number(clock) <= Number(otherClock);
}
