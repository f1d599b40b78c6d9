/**
 * A client's watch is a gRPC stream of its own. When the keep-alives move to another server, the watch stays where it is
 * until that connection fails.
 */
import type { NodeId } from '#model/protocol.ts';
import type { ClientLibrary } from '#protocols/shared/locks/node/client-turn.ts';
import { forwards } from '#protocols/shared/locks/node/forwarding.ts';
import { call, pinLockCall, type Calls } from '#protocols/shared/locks/node/leader-client.ts';
import { numberSetting } from '#protocols/shared/locks/node/settings.ts';
import { lacks } from './corrections.ts';
import { usesDialKeepAlive } from './settings.ts';
import type { Message, MutexTurn, Request } from './state.ts';

type Library = ClientLibrary<Calls<Request>, { readonly type: string }, MutexTurn>;
type Pong = Extract<Message, { readonly type: 'Pong' }>;

/** The server that has the client's watch, if the client has left it. */
const pinnedServer = ({ library }: MutexTurn): NodeId | undefined => library.calls['lock']?.pinnedTo;

/** Without forwarding, only the leader serves watches, so they follow its redirects. */
export function leaveWatch(turn: MutexTurn, next: NodeId, isConnectionLost: boolean): void {
  const { env, library } = turn;
  const { server } = library;
  if (library.calls['lock']?.request.type !== 'Watch' || !forwards(env) || lacks(env, 'watch-stays-at-server')) return;
  if (pinnedServer(turn) === next) return pinLockCall(turn, null);
  if (pinnedServer(turn) !== undefined || isConnectionLost || next === server) return;
  pinLockCall(turn, server);
  turn.note('watch-stays', { server });
  if (usesDialKeepAlive(env)) ping(turn, server);
  // If the server has just crashed, the refusal makes the watch move.
  else turn.send(server, { type: 'Connect' });
}

function ping(turn: MutexTurn, server: NodeId): void {
  turn.send(server, { type: 'Ping' });
  turn.setTimer('pong', numberSetting(turn.env, 'retryAfter'));
}

function moveWatch(turn: MutexTurn, from: NodeId): void {
  const { request, blocks } = turn.library.calls['lock']!;
  turn.note('watch-moves', { from, to: turn.library.server });
  call<Request>(turn, 'lock', request, blocks);
}

/** Adds the handling of the connection to a server at which only the watch remains. */
export function withWatchStream(library: Library): Library {
  return {
    ...library,
    message(turn, from, message) {
      if (message.type !== 'Pong') return library.message(turn, from, message);
      if (from !== pinnedServer(turn)) return;
      turn.cancelTimer('pong');
      if ((message as Pong).hasWatch) turn.setTimer('ping', numberSetting(turn.env, 'retryAfter'));
      else moveWatch(turn, from);
    },
    timer(turn, kind, about) {
      if (kind !== 'ping' && kind !== 'pong') return library.timer(turn, kind, about);
      const server = pinnedServer(turn);
      if (server === undefined) return;
      if (kind === 'ping') ping(turn, server);
      else moveWatch(turn, server);
    },
    disconnected(turn, server) {
      if (server === pinnedServer(turn)) moveWatch(turn, server);
      else library.disconnected!(turn, server);
    },
  };
}
