/** English strings for a client that finds the leader and keeps a session. */
import type { NodeId } from '#model/protocol.ts';
import { noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';

export const callNotesEnglish = noteTexts<CallNotes>({
  'not-the-leader': ({ client, leader }, node) => `${node} does not serve ${client}
    ${leader === null ? 'It does not know of a leader.' : leader === node ? 'It is the leader, but has not yet committed an entry in its term.' : `It redirects the client to the leader, ${leader}.`}`,
  'too-many-requests': ({ client, pending }, node) => `${node} drops ${client}’s request
    It already has ${pending} entries that are not committed. The client will retry.`,
  'forwards-request': ({ client, leader }, node) => `${node} forwards ${client}’s request to ${leader}
    It thinks ${leader} is the leader. The client does not need to know which server is the leader.`,
  'relays-answer': ({ client, leader }, node) => `${node} relays a response to ${client}
    This is ${leader}’s response to a request that ${node} forwarded.`,
  'asks-other-server': ({ server, named }, node) => `${node} switches to ${server}
    ${named ? `It was redirected to ${server}.` : 'The previous server did not serve it.'} It resends its pending requests there.`,
  'loses-connection': ({ server }, node) => `${node} loses its connection to ${server}
    The connection was reset or refused, so the client will try the next server.`,
  'stays-with-server': ({ server }, node) => `${node} keeps waiting for ${server}
    There is no response, but the connection is still open, so the client does not try another server.`,
  'has-session': ({ session, ttl, every, timed }, node) => `${node} has session ${session}
    It renews the session every ${every} ms${timed ? `, and abandons it after ${ttl} ms without a response` : '. It does not give up its locks when renewals fail'}.`,
  'gives-up-session': ({ session, told }, node) => `${node} abandons session ${session}
    ${told ? 'The service reports that the session has ended.' : 'No renewal has been acknowledged for a full TTL.'} It requests a new session.`,
});

export const callTimersEnglish = {
  call: 'request retry for',
  renew: 'next renewal',
  session: 'session expiry',
};

export const callViewEnglish = {
  connect: 'connect',
  accepted: 'accepted',
  refused: 'refused',
  notLeader: (leader: NodeId | null) => (leader === null ? 'no leader' : `leader ${leader}`),
  from: (client: NodeId, request: string) => `${client}: ${request}`,
  to: (client: NodeId, answer: string) => `for ${client}: ${answer}`,
  alive: (ttl: number) => (ttl === 0 ? 'ended' : `TTL ${ttl} ms`),
  fields: { server: 'current server', session: 'session', calls: 'pending requests' },
};
