/** Views of a Raft-based service's sessions, and of its clients' search for the leader. */
import type { Field } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import type { Cluster, LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { sessionDeadline, type Sessions } from '#protocols/shared/locks/verify/sessions.ts';
import type { Forwarding } from '#protocols/shared/locks/node/forwarding.ts';
import type { Calls, Connect, NotLeader, SessionAnswer } from '#protocols/shared/locks/node/leader-client.ts';
import { isResourceMessage } from '#protocols/shared/locks/node/resource.ts';
import type { callViewEnglish } from '#protocols/shared/locks/strings/en-calls.ts';
import type { MessageLook, MessageLooks, ServiceRow } from './service-view.ts';

type Strings = typeof callViewEnglish;

export function callFields({ server, session, calls }: Calls, strings: Strings, none: string): readonly Field[] {
  const open = Object.values(calls).map(({ request }) => request.type);
  return titled(strings.fields, 'memory', { server, session: String(session ?? none), calls: open.join(', ') || none });
}

type Typed = { readonly type: string };
type Shared = Connect | NotLeader | SessionAnswer | Forwarding;

/** `own` describes the service's requests and responses. A forwarded message looks like the message that it carries. */
export function callLooks<M extends Typed>(strings: Strings, own: MessageLooks<Exclude<M, Shared>>): MessageLooks<M> {
  // With the protection `transaction`, a follower also relays the resource's responses, which `own` does not describe.
  const ofResource: MessageLook<Typed> = {
    label: ({ type }) => (type === 'ResourceRefused' ? strings.refused : strings.accepted),
    answer: ({ type }) => (type === 'ResourceRefused' ? 'no' : 'yes'),
  };
  const lookOf = (inner: Typed) =>
    isResourceMessage(inner) ? ofResource : ((all as unknown as MessageLooks<Typed>)[inner.type] as MessageLook<Typed>);
  const kindOf = (inner: Typed) => {
    const { kind = 'client' } = lookOf(inner);
    return typeof kind === 'function' ? kind(inner) : kind;
  };
  const shared: MessageLooks<Shared> = {
    Forwarded: {
      label: ({ client, request }) => strings.from(client, lookOf(request).label(request)),
      kind: ({ request }) => kindOf(request),
    },
    Relayed: {
      label: ({ client, answer }) => strings.to(client, lookOf(answer).label(answer)),
      kind: ({ answer }) => kindOf(answer),
      answer: ({ answer }) => lookOf(answer).answer?.(answer) ?? null,
    },
    Connect: { label: () => strings.connect },
    NotLeader: { label: ({ leader }) => strings.notLeader(leader), answer: () => 'no' },
    Session: {
      label: ({ ttl }) => strings.alive(ttl),
      kind: 'heartbeatReply',
      answer: ({ ttl }) => (ttl === 0 ? 'no' : 'yes'),
    },
  };
  const all = { ...own, ...shared } as unknown as MessageLooks<M>;
  return all;
}

export interface SessionBarStrings {
  readonly row: string;
  label(session: number): string;
  renewed(at: Millis): string;
  text(session: number, client: NodeId, ended: boolean): string;
}

/** Returns one row per client, showing each session until it ended or until the leader's deadline for it. */
export function sessionRows(world: LockWorld, known: Sessions, { clients }: Cluster, strings: SessionBarStrings) {
  return clients.map((client): ServiceRow => ({
    node: client,
    label: strings.row,
    bars: known.sessions
      .filter((span) => span.client === client)
      .map(({ session, from, end }) => ({
        from,
        to: end?.at ?? Math.max(world.now, sessionDeadline(world, known, session) ?? 0),
        kind: 'lease',
        client,
        label: strings.label(session),
        text: strings.text(session, client, end !== null),
      })),
    renewals: known.renewals
      .filter((one) => one.client === client)
      .map(({ at }) => ({ at, text: strings.renewed(at) })),
  }));
}

/** Returns the table cells for each live session: its number, client, latest renewal and the leader's deadline. */
export function sessionCells(world: LockWorld, known: Sessions, strings: { none: string; time(at: Millis): string }) {
  return known.sessions
    .filter(({ end }) => end === null)
    .map(({ session, client, renewed }) => {
      const deadline = sessionDeadline(world, known, session);
      const ends = deadline === null ? strings.none : strings.time(deadline);
      return { node: client, cells: [String(session), client, strings.time(renewed), ends] };
    });
}
