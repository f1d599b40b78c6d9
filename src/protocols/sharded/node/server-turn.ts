/** A server's turn: its part in each group, what it says to itself and to other groups, and what applying entries did. */
import { withField } from '#base/copies.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/kit/node/turn.ts';
import { isLeader, statusOf } from './group-log.ts';
import { CONTROLLER, membersOf, nextOf } from './layout.ts';
import type { NoteParams } from './notes.ts';
import type { Event, GroupId, Message, Leading, PeerBody, Replica, ServerDurable, ServerState } from './state.ts';

export class ServerTurn extends NamedTurn<ServerState, Message, ServerDurable, NoteParams, string> {
  /** Groups may have their leaders on one server: what one says to the other does not touch the network. */
  readonly toSelf: Message[] = [];
  /** What entries of the own term did, on groups that this server leads, and is not drawn conclusions from yet. */
  readonly events: { readonly group: GroupId; readonly event: Event }[] = [];

  constructor(state: ServerState, clock: Millis) {
    const { kind, env, groups, disk } = state;
    super(state, clock, { kind, env, groups, disk });
  }

  get self(): NodeId {
    return this.state.env.self;
  }

  override send(to: NodeId, message: Message): void {
    if (to === this.self) this.toSelf.push(message);
    else super.send(to, message);
  }

  replica(group: GroupId): Replica | null {
    return this.state.groups[group] ?? null;
  }

  setReplica(group: GroupId, replica: Replica): void {
    this.state.groups = withField(this.state.groups, group, replica);
  }

  /** What a group that keeps shards has made, and what its leader keeps in mind; null: this server does not lead it. */
  led(group: GroupId) {
    const { machine, leading } = this.replica(group) ?? {};
    return machine?.kind === 'group' && leading != null ? { machine, leading } : null;
  }

  /** Changes what a leader of that group keeps in mind; nothing if it is none. */
  remember(group: GroupId, change: Partial<Leading>): void {
    const replica = this.replica(group);
    if (replica === null || replica.leading === null) return;
    const { raft, machine, leading: known } = replica;
    // Spelled out: a leader does this several times at every poll, and a spread takes several times as long.
    const leading: Leading = {
      term: change.term ?? known.term,
      contacts: change.contacts ?? known.contacts,
      proposed: change.proposed ?? known.proposed,
      votes: change.votes ?? known.votes,
      acks: change.acks ?? known.acks,
      waits: change.waits ?? known.waits,
    };
    this.setReplica(group, { raft, machine, leading });
  }

  /**
   * Sends a message to the leader of another group: to the server believed to lead, which forwards it if it does not.
   * `to`: the server that has just asked.
   */
  say(group: GroupId, other: GroupId, body: PeerBody, to = this.contact(group, other)): void {
    this.send(to, { ...body, group: other, from: group, leader: this.self, hops: 0 } as Message);
  }

  /** Asks the controller for a configuration: any of its servers, for what is committed never changes. */
  query(group: GroupId, after: number, want: 'next' | 'latest'): void {
    this.send(this.contact(group, CONTROLLER), { type: 'Query', from: group, after, want });
  }

  /** The server to ask in another group; from now on an answer is expected. */
  private contact(group: GroupId, other: GroupId): NodeId {
    const node = this.replica(group)?.leading?.contacts[other]?.node ?? this.firstOf(other);
    this.setContact(group, other, node, false);
    return node;
  }

  /** If a server of both groups knows who leads the other, it need not guess. */
  private firstOf(other: GroupId): NodeId {
    const here = this.replica(other);
    const leader = here === null ? null : isLeader(here) ? this.self : statusOf(here).leader;
    return leader ?? membersOf(this.state.env, other)[0]!;
  }

  setContact(group: GroupId, other: GroupId, node: NodeId, heard: boolean): void {
    this.remember(group, { contacts: withField(this.replica(group)?.leading?.contacts ?? {}, other, { node, heard }) });
  }

  /** A server that was asked and has not answered since may be down: the next time another one is asked. */
  lookElsewhere(group: GroupId): void {
    for (const [other, { node, heard }] of Object.entries(this.replica(group)?.leading?.contacts ?? {}))
      this.setContact(group, other, heard ? node : nextOf(this.state.env, other, node), true);
  }
}
