/**
 * One step of a server: its replicas, the messages that it sends to itself and to other groups, and the events from
 * applied entries.
 */
import { withField } from '#base/copies.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { lacks } from './corrections.ts';
import { isLeader, statusOf } from './group-log.ts';
import { CONTROLLER, membersOf, nextOf } from './layout.ts';
import type { NoteParams } from './notes.ts';
import type {
  Contact,
  Event,
  GroupId,
  Message,
  Leading,
  PeerBody,
  Replica,
  ServerDurable,
  ServerState,
} from './state.ts';

/** After this many unanswered polls, the direct link between two leaders may be cut. */
const MISSES_BEFORE_RELAY = 3;

export class ServerTurn extends NamedTurn<ServerState, Message, ServerDurable, NoteParams, string> {
  /** Messages between two groups whose leaders are both on this server bypass the network. */
  readonly toSelf: Message[] = [];
  /** Events from current-term entries of the groups that this server leads, waiting to be handled. */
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

  /** A data group's state machine and leader state, or null if this server is not its leader. */
  led(group: GroupId) {
    const { machine, leading } = this.replica(group) ?? {};
    return machine?.kind === 'group' && leading != null ? { machine, leading } : null;
  }

  /** Updates the leader's volatile state. Does nothing if this server is not the leader. */
  remember(group: GroupId, change: Partial<Leading>): void {
    const replica = this.replica(group);
    if (replica === null || replica.leading === null) return;
    const { raft, machine, leading: known } = replica;
    // The fields are listed explicitly because this runs several times per poll, and a spread is several times slower.
    const leading: Leading = {
      term: change.term ?? known.term,
      contacts: change.contacts ?? known.contacts,
      proposed: change.proposed ?? known.proposed,
      votes: change.votes ?? known.votes,
      acks: change.acks ?? known.acks,
      waits: change.waits ?? known.waits,
      backlog: change.backlog ?? known.backlog,
    };
    this.setReplica(group, { raft, machine, leading });
  }

  /**
   * Sends a message to the presumed leader of another group, which forwards it if necessary. Pass `to` to reply to a
   * specific server.
   */
  say(group: GroupId, other: GroupId, body: PeerBody, to = this.contact(group, other)): void {
    const message = { ...body, group: other, from: group, leader: this.self, hops: 0 };
    if (lacks(this.state.env, 'replies-retrace-route')) return this.send(to, message);
    const { via, misses } = this.contactIn(group, other);
    if (via !== null) this.send(via, { ...message, relayTo: to });
    else this.send(to, misses < MISSES_BEFORE_RELAY ? message : { ...message, via: to });
  }

  /**
   * Asks the controller for a configuration. Any of its servers can reply, because committed configurations never
   * change.
   */
  query(group: GroupId, after: number, want: 'next' | 'latest'): void {
    this.send(this.contact(group, CONTROLLER), { type: 'Query', from: group, after, want });
  }

  /** Returns the server to contact in another group, and marks it as owing a reply. */
  private contact(group: GroupId, other: GroupId): NodeId {
    const { node, misses, via } = this.contactIn(group, other);
    this.setContact(group, other, { node, heard: false, misses, via });
    return node;
  }

  contactIn(group: GroupId, other: GroupId): Contact {
    return (
      this.replica(group)?.leading?.contacts[other] ?? { node: this.firstOf(other), heard: true, misses: 0, via: null }
    );
  }

  /** A server that is in both groups may already know the other group's leader. */
  private firstOf(other: GroupId): NodeId {
    const here = this.replica(other);
    const leader = here === null ? null : isLeader(here) ? this.self : statusOf(here).leader;
    return leader ?? membersOf(this.state.env, other)[0]!;
  }

  setContact(group: GroupId, other: GroupId, contact: Contact): void {
    this.remember(group, { contacts: withField(this.replica(group)?.leading?.contacts ?? {}, other, contact) });
  }

  /** A contact that has not replied may be down, so try the next server next time. */
  lookElsewhere(group: GroupId): void {
    for (const [other, { node, heard, misses }] of Object.entries(this.replica(group)?.leading?.contacts ?? {}))
      if (!heard)
        this.setContact(group, other, {
          node: nextOf(this.state.env, other, node),
          heard: true,
          misses: misses + 1,
          via: null,
        });
  }
}
