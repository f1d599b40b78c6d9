/** One step of a server: its draft state, effects, disk and view of the ring. */
import { keyCount } from '#base/key-table.ts';
import { withKey } from '#base/table.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { lacks } from './corrections.ts';
import { statusOf, versionOf, type Membership, type Status } from './membership.ts';
import type { ClaimParams, NoteParams } from './notes.ts';
import { positionOf, routesOf, type Replicas, type Routes } from './routes.ts';
import { ruleOn } from './rules.ts';
import { numberSetting } from './settings.ts';
import type { Message, Request, ReturnPath, RingReply, ServerDurable, ServerState, TimerName } from './state.ts';

const KEYS_PER_BATCH = 32;

export class ServerTurn extends NamedTurn<ServerState, Message, ServerDurable, NoteParams, TimerName, ClaimParams> {
  get env(): Env {
    return this.state.env;
  }
  get self(): NodeId {
    return this.state.env.self;
  }
  get disk(): ServerDurable {
    return this.state.disk;
  }
  get ring(): Membership {
    return this.state.disk.ring;
  }
  get version(): number {
    return versionOf(this.ring);
  }
  /** This server's status according to its own ring. */
  get status(): Status {
    return statusOf(this.ring, this.self);
  }
  get routes(): Routes {
    return routesOf(this.env, this.ring);
  }
  /** The most keys that a step sends to one server, or stores one by one. This keeps it within `LIMITS.effects`. */
  get batchSize(): number {
    return lacks(this.env, 'keys-in-batches') ? Infinity : KEYS_PER_BATCH;
  }

  replicas(key: string): Replicas {
    return this.routes.at(positionOf(key));
  }

  /** Like `keep`, for changes that are synced whichever rules are on. */
  keepSynced(change: Partial<ServerDurable>): void {
    this.state.disk = { ...this.disk, ...change };
    this.persist(this.disk);
  }

  /** Updates the disk, and syncs it before any later message is sent. */
  keep(change: Partial<ServerDurable>): void {
    this.state.disk = { ...this.disk, ...change };
    if (ruleOn(this.env, 'persist-before-ack')) this.persist(this.disk);
    else this.write(this.disk);
  }

  sendToClient(client: NodeId, reply: RingReply, path: ReturnPath = []): void {
    if (path.length === 0) this.send(client, reply);
    else this.send(path[0]!, { ...reply, client, path: path.slice(1) });
  }

  open(request: Request): void {
    this.state.requests = withKey(this.state.requests, request.op, request);
  }

  /** Sets a periodic timer with jitter, so that servers do not fire in lockstep. */
  beat(timer: 'gossip' | 'sync' | 'probe' | 'stream', every: number): void {
    this.setTimer(timer, Math.ceil(every * 0.8), Math.ceil(every * 1.2));
  }

  /** The probe timer runs while there is a server to probe, a hint to deliver or a departure to finish. */
  keepProbing(): void {
    const { suspects, disk, handed, probing, env } = this.state;
    const wanted =
      suspects.length > 0 ||
      this.status === 'leaving' ||
      keyCount(handed) > 0 ||
      (ruleOn(env, 'hinted-handoff') && Object.keys(disk.hints).length > 0);
    if (!wanted || probing) return;
    this.state.probing = true;
    this.beat('probe', numberSetting(env, 'probeEvery'));
  }
}
