/** Translates each step of a lab server into the events of etcd's specification. */
import type { NodeId } from '#model/protocol.ts';
import { FORCE_NEW_CLUSTER } from '#protocols/raft/node/force.ts';
import { EMPTY_LOG, entryAt, lastIndex } from '#protocols/raft/node/log.ts';
import { diskOf, latestOf, memoryOf, type RaftMoment, type RaftWorld } from '#protocols/raft/verify/records.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { Log, Message, MessageOf, ServerState } from '#protocols/raft/node/state.ts';
import { message, type EtcdMessage, type EtcdRole, type Line } from './lines.ts';
import { acceptance, receivedMessage, SentMessages } from './sent-messages.ts';
import { Peer, type OwnMessage } from './peer.ts';

/** The reasons why a trace may end before the run does. */
export const IMPOSSIBLE = {
  members:
    'the membership changes here; etcd uses a configuration once it is applied, but the dissertation (4.1) as soon as it is in the log',
  writes: 'a power failure here erased writes that other servers had already seen; etcd would have synced them first',
  term: 'a server learns a newer term here from a message that the specification does not have (a pre-vote, a read, a transfer)',
  disks: 'the run starts with entries in its logs, but the specification starts with empty logs',
} as const;

export type Impossible = keyof typeof IMPOSSIBLE;

/** The name of each message type in the trace's send and receive events. */
const NAMES = {
  RequestVote: 'RequestVoteRequest',
  RequestVoteResponse: 'RequestVoteResponse',
  AppendEntries: 'AppendEntriesRequest',
  AppendEntriesResponse: 'AppendEntriesResponse',
  InstallSnapshot: 'AppendEntriesRequest',
} as const;

export class Translation {
  impossible: Impossible | null = null;
  /** The slots for trace lines, in order. A slot holds one line, or several if a request was duplicated. */
  readonly places: Line[][] = [];
  private readonly peers: ReadonlyMap<NodeId, Peer>;
  private readonly voters: readonly NodeId[];
  private readonly sentMessages = new SentMessages();
  private at = 0;

  // The step that is being translated, and the server that takes it.
  private peer!: Peer;
  /** The terms of the received entries that the server may adopt. */
  private known: readonly number[] = [];
  /** True once the receive event is in the trace, where it explains a newer term. */
  private received = false;
  /** The server's response, if any. */
  private answer: EtcdMessage | null = null;
  /** The log at the end of the step. */
  private log: Log = EMPTY_LOG;
  /**
   * Slots for lines that are emitted only once the disk or another server sees their effect, because a torn step may
   * not get that far.
   */
  private staged: Line[][] = [];
  /** The server's state as of the last emitted line. */
  private reported: Peer['memory'] | null = null;

  /** `world` is the initial world. */
  constructor(voters: readonly NodeId[], world: RaftWorld) {
    this.voters = voters;
    this.peers = new Map(voters.map((id) => [id, new Peer(id, diskOf(world.nodes[id]))]));
    for (const peer of this.peers.values()) {
      const nobody = { ...peer.standing(), conf: [[], []] } as const;
      this.places.push([{ at: 0, event: { name: 'InitState', ...nobody } }]);
      this.places.push([{ at: 0, event: { name: 'ApplyConfChange', ...nobody, prop: { cc: { newconf: voters } } } }]);
    }
    if (voters.some((id) => lastIndex(diskOf(world.nodes[id])?.log ?? EMPTY_LOG) > 0)) this.impossible = 'disks';
  }

  step({ choice, node, world, packet, effects }: RaftMoment, was: RaftWorld): void {
    this.at = world.now / 1_000;
    const peer = node === null ? undefined : this.peers.get(node);
    if (peer === undefined || choice === null) return;
    const [before, after] = [was.nodes[node!]!, world.nodes[node!]!];
    this.peer = peer;
    if ('lose' in choice && (choice.lose ?? 0) > 0) peer.lostWrites = true;
    if (choice.type === 'crash') return;
    if (choice.type === 'restart') return this.restart(memoryOf(after), before.boots === 0);
    if (before.state === null) return;
    if (choice.type === 'request' && choice.command.trim() === FORCE_NEW_CLUSTER) this.impossible = 'members';
    [this.known, this.received, this.answer, this.staged, this.reported] = [[], false, null, [], null];
    this.log = latestOf(after)?.log ?? EMPTY_LOG;
    const ignored = effects.some((effect) => effect.type === 'note' && effect.note === 'vote-ignored-leader-alive');
    if (packet !== null && !ignored && this.peers.has(packet.from)) this.receive(packet.message);
    for (const effect of effects) if (this.impossible === null) this.translate(effect);
    this.end(memoryOf(after));
  }

  /** A server's first start is emitted at the beginning of the trace. */
  private restart(state: ServerState | null, first: boolean): void {
    const { peer } = this;
    if (state === null) return;
    const asItWas = peer.restart(state);
    if (first) return;
    // If a rule is off, the lost write may be the very bug that the trace should expose.
    if (!asItWas && peer.lostWrites && state.env.off.length === 0) this.impossible = 'writes';
    peer.lostWrites = false;
    if (this.impossible === null) this.places.push([this.line('InitState')]);
  }

  /** Emits the receive event for a message, with the state before it was handled. */
  private receive(sent: Message): void {
    const { peer, sentMessages } = this;
    if (!(sent.type in NAMES)) return;
    const name = `Receive${NAMES[sent.type as keyof typeof NAMES]}`;
    const request = sentMessages.request(sent, peer.id);
    const msg = request === null ? sentMessages.take(sent) : receivedMessage(request, peer.memory.commit);
    if (msg === null) return;
    this.stage(name, msg);
    this.received = true;
    const { term, from } = msg;
    if (msg.type === 'MsgAppResp' && !msg.reject && term === peer.memory.term) peer.acknowledge(from, msg.index);
    if (msg.type !== 'MsgApp') return;
    const { reject, index, commit } = acceptance(peer, msg);
    peer.set({ commit });
    this.known = request!.terms;
    const newest = Math.max(term, peer.memory.term);
    this.answer = message({ type: 'MsgAppResp', term: newest, from: peer.id, to: from, index, reject });
  }

  private translate(effect: RaftMoment['effects'][number]): void {
    switch (effect.type) {
      case 'note':
        return this.notes[effect.note as keyof NoteParams]?.(effect.with as never);
      case 'persist':
      case 'write': {
        if (effect.durable.kind !== 'server') return;
        this.peer.readLog(effect.durable, this.known);
        if (effect.type === 'persist') this.peer.synced = lastIndex(effect.durable.log);
        return this.flush();
      }
      case 'send': {
        if (this.peers.has(effect.to)) this.send(effect.to, effect.message);
        return this.staged.length > 0 ? this.flush() : undefined;
      }
      default:
        return;
    }
  }

  private send(to: NodeId, sent: Message): void {
    const from = this.peer.id;
    switch (sent.type) {
      case 'RequestVote':
      case 'AppendEntries':
      case 'InstallSnapshot': {
        const { event, at } = this.line(`Send${NAMES[sent.type]}`);
        this.staged.push(this.sentMessages.ask(this.peer, to, sent, (msg) => ({ at, event: { ...event, msg } })));
        return;
      }
      case 'RequestVoteResponse':
        return this.respond(sent, message({ type: 'MsgVoteResp', term: sent.term, from, to, reject: !sent.granted }));
      case 'AppendEntriesResponse': {
        const { success, term, rejectedIndex, hintIndex } = sent;
        const refused = success ? {} : { index: rejectedIndex, rejectHint: hintIndex };
        if (this.answer !== null) this.respond(sent, { ...this.answer, term, reject: !success, ...refused });
        return;
      }
      default:
        return;
    }
  }

  private respond(sent: MessageOf<'RequestVoteResponse' | 'AppendEntriesResponse'>, msg: EtcdMessage): void {
    this.sentMessages.answer(sent, msg);
    this.stage(`Send${NAMES[sent.type]}`, msg);
  }

  /** Translates the server's notes into events of the specification. */
  private readonly notes: { readonly [N in keyof NoteParams]?: (params: NoteParams[N]) => void } = {
    'newer-term': ({ term }) => this.adoptTerm(term),
    'asks-for-pre-votes': () => this.follow(),
    'steps-down-for-leader': () => this.follow(),
    'steps-down-no-quorum': () => this.follow(),
    'election-lost': () => this.follow(),
    'pre-vote-lost': () => this.follow(),
    'asks-for-votes': ({ term }) => {
      this.become('StateCandidate', { term, vote: this.peer.id });
      this.speakToItself({ type: 'RequestVoteResponse', term, index: 0 });
    },
    'vote-granted': ({ candidate }) => this.peer.set({ vote: candidate }),
    'election-won': () => {
      const { peer } = this;
      this.hearItself(Infinity);
      peer.match = new Map([[peer.id, peer.memory.terms.length]]);
      [peer.pending, peer.released] = [[], []];
      this.become('StateLeader');
    },
    proposed: ({ index, term }) => {
      if (entryAt(this.log, index)?.kind === 'config') this.impossible = 'members';
      if (this.impossible !== null) return;
      this.stage('Replicate');
      this.peer.set({ terms: [...this.peer.memory.terms, term] });
      this.speakToItself({ type: 'AppendEntriesResponse', term, index });
    },
    committed: ({ index }) => this.commit(index),
    'committed-old-term': ({ index }) => this.commit(index),
  };

  private become(role: EtcdRole, change: Partial<Peer['memory']> = {}): void {
    this.peer.set({ ...change, role });
    this.stage(role.replace('State', 'Become'));
  }

  private follow(): void {
    if (this.peer.memory.role !== 'StateFollower') this.become('StateFollower');
  }

  /**
   * A new term is explained by the message just received. If there is none, a heartbeat from that term's leader is
   * inserted.
   */
  private adoptTerm(term: number): void {
    const { id } = this.peer;
    if (!this.received) {
      const leader = [...this.peers.values()].find((other) => other.id !== id && other.leadership?.term === term);
      if (leader === undefined) {
        this.impossible = 'term';
        return;
      }
      const msg = message({ type: 'MsgHeartbeat', term, from: leader.id, to: id });
      const { place } = leader.leadership!;
      const { at, event } = place.at(-1)!;
      const { msg: _, ...standing } = event;
      place.unshift({ at, event: { ...standing, name: 'SendAppendEntriesRequest', msg } });
      this.stage('ReceiveAppendEntriesRequest', msg);
    }
    this.become('StateFollower', { term, vote: null });
  }

  private commit(index: number): void {
    this.hearItself(this.peer.synced);
    if (index <= this.peer.memory.commit) return;
    this.peer.set({ commit: index });
    this.stage('Commit');
  }

  private speakToItself(own: OwnMessage): void {
    this.peer.pending.push(own);
    this.stage(`Send${own.type}`, this.ownMessage(own));
  }

  /**
   * Delivers the server's messages to itself once a Ready has released them and the entries that they cover are synced.
   */
  private hearItself(synced: number): void {
    const { peer } = this;
    const { term } = peer.memory;
    const due = ({ type, index }: OwnMessage): boolean => type === 'RequestVoteResponse' || index <= synced;
    if (peer.pending.some(due)) this.ready();
    for (const own of peer.released.filter((other) => due(other) && other.term === term)) {
      this.stage(`Receive${own.type}`, this.ownMessage(own));
      if (own.type === 'AppendEntriesResponse') peer.acknowledge(peer.id, own.index);
    }
    peer.released = peer.released.filter((other) => !due(other) && other.term === term);
  }

  private ownMessage({ type, term, index }: OwnMessage): EtcdMessage {
    const { id } = this.peer;
    return message({
      type: type === 'RequestVoteResponse' ? 'MsgVoteResp' : 'MsgAppResp',
      term,
      from: id,
      to: id,
      index,
    });
  }

  /** Emits a Ready, which sends all pending messages and persists the state. */
  private ready(): void {
    const { peer } = this;
    const place = [this.line('Ready')];
    this.staged.push(place);
    peer.disk = peer.memory;
    peer.released.push(...peer.pending.splice(0));
    if (peer.memory.role === 'StateLeader') peer.leadership = { term: peer.memory.term, place };
  }

  private stage(name: string, msg?: EtcdMessage): void {
    this.staged.push([this.line(name, msg)]);
  }

  private flush(): void {
    this.places.push(...this.staged.splice(0));
    this.reported = this.peer.memory;
  }

  /** A torn step counts up to its last emitted line, and then the server is down. */
  private end(state: ServerState | null): void {
    const { peer, staged, reported } = this;
    if (this.impossible !== null) return;
    if (state === null) {
      staged.length = 0;
      if (reported === null) return;
      peer.memory = reported;
      this.ready();
    } else {
      peer.adopt(state);
      if (reported !== null || staged.length > 0) this.ready();
      this.hearItself(peer.synced);
    }
    this.places.push(...staged);
  }

  private line(name: string, msg?: EtcdMessage): Line {
    const event = { name, ...this.peer.standing(), conf: [this.voters, []], ...(msg && { msg }) } as const;
    return { at: this.at, event };
  }
}
