/**
 * A Maelstrom node: one server of a protocol and its co-located clients, driven by lines of input. Outgoing messages
 * are buffered, and are sent at the end of each batch after any changes to the disk have been synced.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Env, NodeId, Plain } from '#model/protocol.ts';
import { Actor, type Channel, type ActorEnvironment } from './actor.ts';
import { ConnectionTable, type Frame } from './connections.ts';
import type { Disk } from './disk.ts';
import { storeRequestOf, error, type StoreRequest } from './lin-kv.ts';
import { parseEnvelope, type Body, type Envelope, type ErrorBody, type PeerBody } from './messages.ts';
import { cli } from '#cli/strings/strings.ts';
import { processNodeOf, Proxies } from './proxies.ts';

export interface Settings {
  readonly plugin: ProtocolPlugin;
  /** All settings, including defaults. */
  readonly config: Env['config'];
  readonly off: Env['off'];
  /** Reads follow a command that goes through the log (see lin-kv.ts). */
  readonly barrier: boolean;
}

export interface NodeEnvironment {
  readonly disk: (node: NodeId) => Disk;
  write(text: string): void;
  /** Writes a human-readable log line. */
  log(line: string): void;
  /** Receives the server's facts and notes. It is null if they are not logged. */
  readonly trace: ((line: string) => void) | null;
  /** `now` is a monotonic clock and `today` is the system clock, both in ms. */
  now(): number;
  today(): number;
  chance(): number;
  /** Reports an unexpected error, which ends the node. */
  failed(error: unknown): void;
}

/** How many characters of a bad line are quoted in the log. */
const MOST_OF_A_LINE = 200;
/**
 * A reply that is more than this many ms past the client timeout is not sent. Maelstrom forgets clients that have given
 * up, and treats a message to an unknown client as an error.
 */
const LATE_MS = 100;
/** The interval between connection ticks, in ms. */
const TICK_MS = 50;

export class MaelstromNode {
  private readonly settings: Settings;
  private readonly outside: NodeEnvironment;
  private readonly out: string[] = [];
  /** Work that runs after the current step has finished. */
  private readonly due: (() => void)[] = [];
  private running: Running | null = null;
  /** See `storeRequestOf`. */
  private readonly present = new Set<string>();

  constructor(settings: Settings, outside: NodeEnvironment) {
    this.settings = settings;
    this.outside = outside;
  }

  /** Handles a batch of lines from the network. */
  receive(lines: readonly string[]): void {
    this.batch(() => {
      for (const line of lines) {
        this.onLine(line);
        this.settle();
      }
    });
  }

  stop(): void {
    this.running?.stop();
    this.running = null;
  }

  /** Runs `work` and everything that it triggers, syncs the disk, and then sends the buffered messages. */
  private batch(work: () => void): void {
    try {
      work();
      this.settle();
      this.running?.endBatch();
      if (this.out.length > 0) this.outside.write(this.out.splice(0).join(''));
    } catch (error) {
      this.stop();
      this.outside.failed(error);
    }
  }

  private settle(): void {
    for (let work = this.due.shift(); work !== undefined; work = this.due.shift()) work();
  }

  private onLine(line: string): void {
    if (line.trim() === '') return;
    const envelope = parseEnvelope(line);
    if ('body' in envelope) return this.onEnvelope(envelope);
    this.outside.log(cli.node.ignored(cli.node.wrong[envelope.wrong], line.slice(0, MOST_OF_A_LINE)));
    if (envelope.wrong === 'no-type' && envelope.msgId !== undefined) {
      this.say(envelope.dest, envelope.src, {
        ...error('malformedRequest', cli.node.wrong['no-type']),
        in_reply_to: envelope.msgId,
      });
    }
  }

  private onEnvelope(envelope: Envelope): void {
    const { body } = envelope;
    switch (body.type) {
      case 'init':
        return this.answer(envelope, this.init(body));
      case 'lab':
        return this.running?.onPeer(envelope.src, body as unknown as PeerBody<unknown>);
      case 'echo':
        return this.answer(envelope, { type: 'echo_ok', echo: body['echo'] ?? null });
      default:
        // Replies are ignored, because this node never waits for one.
        if (body.type !== 'error' && body.in_reply_to === undefined) this.onRequest(envelope);
    }
  }

  private init({ node_id: self, node_ids: servers }: Body): Body | ErrorBody {
    if (typeof self !== 'string' || !isNames(servers) || !servers.includes(self))
      return error('malformedRequest', cli.node.initNeeds);
    if (this.running !== null) return error('preconditionFailed', cli.node.initTwice);
    const say = (dest: NodeId, body: PeerBody<unknown>): void => this.say(self, dest, body);
    this.due.push(() => {
      this.running = new Running(this.settings, this.outside, self, servers, {
        say,
        soon: (work) => {
          this.due.push(work);
        },
        batch: (work) => this.batch(work),
      });
    });
    return { type: 'init_ok' };
  }

  private onRequest(envelope: Envelope): void {
    const asked = storeRequestOf(envelope.body, this.settings.barrier, this.present);
    if (asked === null) return this.answer(envelope, error('notSupported', cli.node.noRequest(envelope.body.type)));
    if ('type' in asked) return this.answer(envelope, asked);
    if (this.running === null) return this.answer(envelope, error('temporarilyUnavailable', cli.node.beforeInit));
    const why = this.objection(asked);
    if (why !== null) return this.answer(envelope, error('notSupported', why));
    const until = this.outside.now() + (this.settings.config['giveUpAfter'] as number) + LATE_MS;
    if (!this.ask(envelope, asked, until)) this.answer(envelope, error('temporarilyUnavailable', cli.node.tooMuch));
  }

  /** Returns false if too many requests are pending. */
  private ask(envelope: Envelope, asked: StoreRequest, until: number): boolean {
    return this.running!.proxies.ask(asked, (outcome, result) => {
      if (this.outside.now() > until) return;
      const next = asked.next?.(outcome, result) ?? null;
      if (next === null || !this.ask(envelope, next, until)) this.answer(envelope, asked.answer(outcome, result));
    });
  }

  /** Validates the commands first, because a client silently ignores a command that it cannot parse. */
  private objection({ commands }: StoreRequest): string | null {
    try {
      for (const command of commands) this.settings.plugin.commands.parse(command);
      return null;
    } catch (error) {
      return (error as Error).message;
    }
  }

  private answer({ src, dest, body }: Envelope, answer: Body | ErrorBody): void {
    this.say(dest, src, body.msg_id === undefined ? answer : { ...answer, in_reply_to: body.msg_id });
  }

  private say(src: string, dest: string, body: object): void {
    this.out.push(`${JSON.stringify({ src, dest, body })}\n`);
  }
}

function isNames(value: Plain | undefined): value is readonly string[] {
  return Array.isArray(value) && value.every((name) => typeof name === 'string');
}

/** The callbacks that `MaelstromNode` provides to a running node. */
interface Lines {
  say(dest: NodeId, body: PeerBody<unknown>): void;
  soon(work: () => void): void;
  batch(work: () => void): void;
}

/** A node that has received `init`. */
class Running {
  readonly proxies: Proxies;
  private readonly outside: NodeEnvironment;
  private readonly self: NodeId;
  private readonly lines: Lines;
  private readonly disk: Disk;
  private readonly connections: ConnectionTable<unknown>;
  private readonly server: Actor;
  private readonly ticking: NodeJS.Timeout | null;
  /** The state that must be written to disk before anything is sent. */
  private unwritten: { readonly durable: unknown; readonly forced: boolean } | null = null;
  /**
   * Sequence numbers for queued messages: the last one assigned, and the newest one received from each peer. They
   * increase across restarts.
   */
  private place: number;
  private readonly newest = new Map<NodeId, number>();

  constructor(settings: Settings, outside: NodeEnvironment, self: NodeId, servers: readonly NodeId[], lines: Lines) {
    const {
      plugin: { protocol },
      config,
      off,
    } = settings;
    const beginning = Math.floor(outside.today()) * 1_000;
    this.outside = outside;
    this.self = self;
    this.lines = lines;
    this.place = beginning;
    this.disk = outside.disk(self);
    this.connections = new ConnectionTable(
      {
        post: (to, frame) => lines.say(to, { type: 'lab', via: 'connection', frame }),
        deliver: (from, message) => this.server.step({ type: 'message', from, message }),
        lost: (peer) => {
          if (this.server.holds(peer)) this.server.step({ type: 'disconnected', peer });
        },
      },
      beginning,
    );
    // Proxies try the local server first.
    const nearest = [self, ...servers.filter((id) => id !== self)];
    this.proxies = new Proxies(
      self,
      beginning.toString(36),
      (id) => new Actor(protocol, { self: id, servers: nearest, clients: [id], config, off }, null, this.around(id)),
    );
    this.server = new Actor(protocol, { self, servers, clients: [], config, off }, this.disk.read(), this.around(self));
    this.ticking =
      protocol.connections === undefined
        ? null
        : setInterval(() => lines.batch(() => this.connections.tick(outside.now())), TICK_MS);
  }

  onPeer(src: NodeId, body: PeerBody<unknown>): void {
    switch (body.via) {
      case 'datagram':
        return this.arrived(body.from, body.to, body.message);
      case 'connection':
        return this.connections.receive(src, body.frame as Frame<unknown>);
      case 'queue':
        if (body.place <= (this.newest.get(src) ?? 0)) return;
        this.newest.set(src, body.place);
        return this.arrived(src, this.self, body.message);
      default:
        this.outside.log(cli.node.ignored(cli.node.wrong['not-ours'], JSON.stringify(body)));
    }
  }

  endBatch(): void {
    this.connections.acknowledgeAll();
    if (this.unwritten === null) return;
    this.disk.write(this.unwritten.durable, this.unwritten.forced);
    this.unwritten = null;
  }

  stop(): void {
    if (this.ticking !== null) clearInterval(this.ticking);
    this.server.stop();
    this.proxies.stop();
  }

  private arrived(from: NodeId, to: NodeId, message: unknown): void {
    if (to === this.self) this.server.step({ type: 'message', from, message });
    else this.proxies.receive(to, from, message);
  }

  private around(id: NodeId): ActorEnvironment {
    const isServer = id === this.self;
    return {
      now: () => this.outside.now(),
      chance: () => this.outside.chance(),
      // Clients have no durable state (see proxies.ts).
      keep: (durable, forced) => {
        if (isServer) this.unwritten = { durable, forced: forced || this.unwritten?.forced === true };
      },
      send: (to, message, channel) => this.send(id, to, message, channel),
      replied: (op, outcome, result, by) => this.lines.soon(() => this.proxies.replied(op, outcome, result, by)),
      said: ({ type: _, ...said }) => {
        if (isServer) this.outside.trace?.(JSON.stringify({ at: Math.floor(this.outside.now()), node: id, ...said }));
      },
      released: (peer) => {
        if (isServer && processNodeOf(peer) === peer) this.connections.close(peer);
      },
      atTimer: (work) => this.lines.batch(work),
    };
  }

  private send(from: NodeId, to: NodeId, message: unknown, channel: Channel): void {
    const home = processNodeOf(to);
    if (home === this.self) return this.lines.soon(() => this.arrived(from, to, message));
    // Connections are kept between servers only.
    switch (from === this.self && home === to ? channel : 'datagram') {
      case 'datagram':
        return this.lines.say(home, { type: 'lab', via: 'datagram', from, to, message });
      case 'connection':
        return this.connections.send(to, message);
      case 'queue':
      case 'two-way-queue':
        this.place += 1;
        return this.lines.say(home, { type: 'lab', via: 'queue', place: this.place, message });
    }
  }
}
