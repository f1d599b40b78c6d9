/** Handles client requests (§6.2, figure 6.1). The leader serves them, and other servers redirect or forward them. */
import type { NodeId } from '#model/protocol.ts';
import { readMode } from '#protocols/shared/client/node/key-value.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';
import type { ClientAnswer, ClientCall } from '#protocols/shared/client/node/wire.ts';
import { answerIfRepeated } from './admin.ts';
import { lacks } from './corrections.ts';
import { propose } from './leader.ts';
import { entriesFrom } from './log.ts';
import { changeMembership, mayChangeMembers } from './membership.ts';
import { readAtLeader, readLocally, readThroughLeader, type ReadRequest } from './reads.ts';
import { ruleOn } from './rules.ts';
import type { ServerTurn } from './server-turn.ts';
import type { ServerState } from './state.ts';
import { mayStartTransfer, startTransfer } from './transfer.ts';

type Request = Extract<ClientCall, { readonly type: 'ClientRequest' }>;

export function onClientCall(turn: ServerTurn, from: NodeId, call: ClientCall): void {
  const { role, env, leading } = turn.state;
  const { client } = call;
  const request = call.type === 'ClientRequest' ? call : null;
  turn.rememberReturnPath(client, request?.seq ?? 0, from);
  const mode = request === null ? null : readMode(request.command, env.config);
  if (request !== null && mode === 'local') return readLocally(turn, client, request.seq, request.command);
  const question =
    request !== null && (mode === 'read-index' || mode === 'lease')
      ? { client, seq: request.seq, command: request.command, mode }
      : null;
  if (role !== 'leader') return redirectOrForward(turn, from, call, question);
  if (request !== null && isAdmin(request.command)) {
    if (answerIfRepeated(turn, request)) return;
    const { command } = request;
    if (command.op === 'transfer' && mayStartTransfer(turn.state)) return startTransfer(turn, request, command.node);
    if (command.op !== 'transfer' && mayChangeMembers(turn.state)) return changeMembership(turn, request, command);
  }
  if (leading!.transfer !== null) {
    // Step 1 of §3.10.
    turn.note('refused-while-transferring', { client, to: leading!.transfer.to });
    turn.answer({ client, seq: request?.seq ?? 0 }, { status: 'busy' });
  } else if (request === null) register(turn, client);
  else if (question !== null) readAtLeader(turn, question, null);
  else proposeOnce(turn, request);
}

/** §6.2: a follower redirects the client or forwards the request. A request is forwarded at most once. */
function redirectOrForward(turn: ServerTurn, from: NodeId, call: ClientCall, question: ReadRequest | null): void {
  const { leaderId: leader, env } = turn.state;
  const { client } = call;
  if (leader === null || from !== client || env.config['followers'] !== 'forward') {
    turn.note('redirected', { client, leader });
    return turn.answer({ client, seq: call.type === 'ClientRequest' ? call.seq : 0 }, { status: 'redirect', leader });
  }
  if (question !== null) return readThroughLeader(turn, leader, question);
  turn.note('handed-on', { client, leader });
  turn.send(leader, call);
}

export function relayAnswer(turn: ServerTurn, from: NodeId, { client, ...answer }: ClientAnswer): void {
  if (client === undefined) return;
  turn.note('reply-relayed', { client, from });
  turn.send(client, answer);
}

/** §6.3: opens a session, unless the client has an unused one. Its retries would otherwise evict the sessions in use. */
function register(turn: ServerTurn, client: NodeId): void {
  const { env, machine } = turn.state;
  if (lacks(env, 'reuse-unused-session')) return propose(turn, { kind: 'register', client });
  if (countPendingRegistrations(turn.state, client) >= MAX_PENDING_REGISTRATIONS) return;
  const unused = Object.entries(machine.sessions).findLast(([, one]) => one.client === client && one.seq === 0);
  if (unused === undefined) return propose(turn, { kind: 'register', client });
  const session = Number(unused[0]);
  turn.note('session-reused', { client, session });
  turn.sendToClient(client, { type: 'ClientRegistered', session });
}

/** A client registers in advance, and again if its first write comes before the reply. Any more are retries. */
const MAX_PENDING_REGISTRATIONS = 2;

/** Counts only entries from the current term, because the leader will reply to those. */
function countPendingRegistrations({ log, lastApplied, currentTerm }: ServerState, client: NodeId): number {
  return entriesFrom(log, lastApplied + 1, Infinity).filter(
    (entry) => entry.kind === 'register' && entry.client === client && entry.term === currentTerm,
  ).length;
}

/**
 * §6.3: a command that its session has already executed gets the cached result, or no reply if the session has moved on
 * to a later command.
 */
function proposeOnce(turn: ServerTurn, { client, session, seq, command }: Request): void {
  const { machine, env } = turn.state;
  const known = session === null || !ruleOn(env, 'session-table') ? undefined : machine.sessions[session];
  if (known === undefined || seq > known.seq || seq < 1)
    return propose(turn, { kind: 'command', command, client, session, seq });
  turn.note('duplicate-answered', { client, session: session!, seq });
  if (seq === known.seq) turn.answer({ client, seq }, { status: 'ok', result: known.result });
}
