/**
 * The client library for leader-based services. It finds a server, retries each request until it gets a response, and
 * keeps a session alive. The service's recipe decides which requests acquire a lock.
 */
import type { Connections, Env, Millis, NodeId } from '#model/protocol.ts';
import { notable, noteSources, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import { stepLimit } from './step-limits.ts';
import type { Attempt, ClientLibrary, ClientState, ClientTurn } from './client-turn.ts';
import { lockServers, nextServer } from './cluster.ts';
import { lacks } from './corrections.ts';
import { forwards } from './forwarding.ts';
import { numberSetting } from './settings.ts';

type Typed = { readonly type: string };

/** `call` increases with each request from a client, stays the same on a retry, and is echoed in the response. */
export type Called<R> = R & { readonly call: number };

export type NotLeader = Called<{ readonly type: 'NotLeader'; readonly leader: NodeId | null }>;

/** A session's ID is the index of the log entry that opened it. A `ttl` of 0 means that it has ended. */
export type SessionAnswer = Called<{ readonly type: 'Session'; readonly session: number; readonly ttl: Millis }>;

/** Opens a connection. It carries no requests: its only purpose is to tell the client when the server is down. */
export type Connect = { readonly type: 'Connect' };

type Call<R> = {
  readonly request: Called<R>;
  /** How long the server may hold the request. */
  readonly blocks: Millis;
  /** Where to send it after a refusal. */
  readonly retryAt?: 'same' | 'next';
  /** The server at which the request stays, although the client has moved on. */
  readonly pinnedTo?: NodeId;
};

/** `R` is the service's request type. */
export interface Calls<R = Typed> {
  readonly server: NodeId;
  /** The server that the client last picked after a failure, whose redirect it may have followed since. */
  readonly fallback?: NodeId;
  readonly serial: number;
  /** The pending requests, keyed by purpose. */
  readonly calls: { readonly [purpose: string]: Call<R> };
  /** The number of consecutive responses saying that there is no leader. */
  readonly refusals: number;
  readonly session: number | null;
  /** The client's clock when it received its session. */
  readonly sessionSince: Millis;
  /** The session in which each lock was requested. */
  readonly askedIn: { readonly [lock: string]: number };
}

export const CALL_TIMERS = ['call', 'renew', 'session'] as const;
export type CallTimer = `call:${string}` | 'renew' | 'session';

const note = noteSources<never>();

export function callNotes(source: string, server: string) {
  return {
    'not-the-leader': note<{ client: NodeId; leader: NodeId | null }>(server),
    'too-many-requests': note<{ client: NodeId; pending: number }>(server),
    'forwards-request': note<{ client: NodeId; leader: NodeId }>(server),
    'relays-answer': note<{ client: NodeId; leader: NodeId }>(server),
    'asks-other-server': note<{ server: NodeId; named: boolean }>(source),
    'loses-connection': notable(note<{ server: NodeId }>(source)),
    'stays-with-server': note<{ server: NodeId }>(source),
    'has-session': note<{ session: number; ttl: number; every: number; timed: boolean }>(source),
    'gives-up-session': notable(note<{ session: number; told: boolean }>(source)),
  };
}

export type CallNotes = ParamsOf<ReturnType<typeof callNotes>>;

type Turn = ClientTurn<Calls, Typed, CallNotes, CallTimer>;
type Caller<R> = Pick<ClientTurn<Calls<R>, never, never, never>, 'library'>;

/** `R` is the request type, `A` the response type, and `T` the library's turn. */
export interface Recipe<R, A, T> {
  readonly open: R;
  renew(session: number): R;
  readonly renewalsPerTtl: number;
  /** Whether the client holds a connection to its server, and so notices a crash at once. */
  connects(env: Pick<Env, 'config'>): boolean;
  /** Whether the client moves to the next server when a request gets no response. */
  leavesSilentServer(env: Env): boolean;
  /**
   * Returns how long the client relies on a session that was just renewed, or null if it does so until the service
   * reports its end.
   */
  sessionTimeout(turn: T, ttl: Millis): Millis | null;
  /** Starts acquiring the lock, using calls with the purpose `lock`. */
  acquire(turn: T, attempt: Attempt, session: number): void;
  /** Returns the request that releases a lock or leaves its queue. */
  release(turn: T, attempt: Attempt, session: number): R;
  answered(turn: T, request: R, answer: A, purpose: string): void;
  timer?(turn: T): void;
  /** Called before the client moves to the server `next`, so that the recipe can pin a request to the present one. */
  leaves?(turn: T, next: NodeId, isConnectionLost: boolean): void;
}

/** The delay before a client retries while no server knows of a leader. */
const ELECTION_PAUSE = 50;

const RECONNECT_PAUSE_MS = 50;

/** How many calls move to a new server at once. The older ones follow when they time out. */
const MOST_RESENT = 400;

/**
 * Any forwarding server is as good as another, so a client stays with it for this many refusals, which is about one
 * election.
 */
const MOST_REFUSALS = 5;

/** Each start uses a new range of call numbers, so that a response from before a crash cannot match a later request. */
const CALLS_PER_START = 1_000_000;

export function leaderLibrary<R extends Typed, A extends Typed, T extends Caller<R>>(
  given: Recipe<R, A, T>,
): ClientLibrary<Calls<R>, Typed, T> {
  const recipe = given as unknown as AnyRecipe;
  const library: ClientLibrary<Calls, Typed, Turn> = {
    sharedLocks: false,
    initial: (env) => ({
      server: lockServers(env)[0]!,
      serial: 0,
      calls: {},
      refusals: 0,
      session: null,
      sessionSince: 0,
      askedIn: {},
    }),
    start(turn) {
      turn.update({ serial: (turn.state.boots - 1) * CALLS_PER_START });
      // Only after a restart can the first server already be down.
      if (turn.state.boots > 1) connect(turn, recipe);
      call(turn, 'session', recipe.open);
    },
    acquire(turn, attempt, to) {
      if (to !== null && to !== turn.library.server && lockServers(turn.env).includes(to)) turnTo(turn, recipe, to);
      // A lock that was lost and never unlocked still refers to its old session.
      const { [attempt.lock]: _, ...askedIn } = turn.library.askedIn;
      turn.update({ askedIn });
      beginToAsk(turn, recipe);
    },
    release(turn, attempt) {
      const { [attempt.lock]: session, ...askedIn } = turn.library.askedIn;
      turn.update({ askedIn });
      if (session === undefined) turn.released();
      else call(turn, 'lock', recipe.release(turn, attempt, session));
    },
    message: (turn, from, message) => onAnswer(turn, recipe, from, message as Called<Typed>),
    timer(turn, kind, purpose) {
      if (kind === 'call' && purpose === 'connection') tryNextServer(turn, recipe, true);
      else if (kind === 'call') onSilence(turn, recipe, purpose);
      else if (kind === 'renew') call(turn, 'session', recipe.renew(turn.library.session!));
      else if (kind === 'session') giveUpSession(turn, recipe, false);
      else recipe.timer?.(turn);
    },
    disconnected(turn, server) {
      if (server !== turn.library.server) return;
      turn.note('loses-connection', { server });
      turn.setTimer('call:connection', RECONNECT_PAUSE_MS);
    },
  };
  return library as unknown as ClientLibrary<Calls<R>, Typed, T>;
}

type AnyRecipe = Recipe<Typed, Typed, Turn>;

/** A crash resets a client's connection, while a cut or a pause leaves it open and silent. */
export function leaderConnections<S extends { readonly kind: 'server' }>(
  connects: AnyRecipe['connects'],
  peersOfServer: (state: S) => readonly NodeId[] = () => [],
): Connections<S | ClientState<Calls>, Typed> {
  return {
    channel: ({ type }) => (type === 'Connect' ? 'connection' : 'datagram'),
    peers: (state) =>
      state.kind === 'server' ? peersOfServer(state) : connects(state.env) ? serversInUse(state.library) : [],
    silentCuts: (config) => connects({ config }),
  };
}

function serversInUse({ server, calls }: Calls): readonly NodeId[] {
  const pinned = calls['lock']?.pinnedTo;
  return pinned === undefined ? [server] : [server, pinned];
}

/** Sends a request, replacing any pending request with the same purpose. */
export function call<R extends Typed>(caller: Caller<R>, purpose: string, request: NoInfer<R>, blocks = 0): void {
  const turn = caller as unknown as Turn;
  const serial = turn.library.serial + 1;
  const calls = { ...turn.library.calls, [purpose]: { request: { ...request, call: serial }, blocks } };
  turn.update({ serial, calls });
  send(turn, purpose);
}

export function dropCall(caller: Caller<Typed>, purpose: string): void {
  const turn = caller as Turn;
  const { [purpose]: _, ...calls } = turn.library.calls;
  turn.update({ calls });
  turn.cancelTimer(`call:${purpose}`);
}

/** Keeps the pending request for a lock at this server. With null, it follows the client again. */
export function pinLockCall(caller: Caller<Typed>, server: NodeId | null): void {
  const { request, blocks } = caller.library.calls['lock']!;
  setCall(caller as Turn, 'lock', { request, blocks, ...(server !== null && { pinnedTo: server }) });
}

/** Returns false if the session in which this lock was requested has since been abandoned. */
export function isInSession({ library }: Caller<Typed>, lock: string): boolean {
  return library.askedIn[lock] === library.session;
}

function send(turn: Turn, purpose: string): void {
  const { request, blocks, retryAt, pinnedTo } = turn.library.calls[purpose]!;
  if (retryAt !== undefined) setCall(turn, purpose, { request, blocks });
  turn.send(pinnedTo ?? turn.library.server, request);
  turn.setTimer(`call:${purpose}`, blocks + numberSetting(turn.env, 'retryAfter'));
}

function setCall(turn: Turn, purpose: string, open: Call<Typed>): void {
  turn.update({ calls: { ...turn.library.calls, [purpose]: open } });
}

function connect(turn: Turn, recipe: AnyRecipe): void {
  if (!recipe.connects(turn.env)) return;
  turn.cancelTimer('call:connection');
  turn.send(turn.library.server, { type: 'Connect' });
}

function tryNextServer(turn: Turn, recipe: AnyRecipe, isConnectionLost = false): void {
  const server = pickFallback(turn);
  turn.note('asks-other-server', { server, named: false });
  turnTo(turn, recipe, server, isConnectionLost);
}

/** Takes the servers in turn, because the one after a deposed leader may redirect the client back to it forever. */
function pickFallback(turn: Turn): NodeId {
  const { env } = turn;
  const { server, fallback: last = server } = turn.library;
  if (forwards(env) || lacks(env, 'rotate-past-redirects')) return nextServer(env, server);
  const next = nextServer(env, last);
  const fallback = next === server ? nextServer(env, next) : next;
  turn.update({ fallback });
  return fallback;
}

function turnTo(turn: Turn, recipe: AnyRecipe, server: NodeId, isConnectionLost = false): void {
  recipe.leaves?.(turn, server, isConnectionLost);
  turn.update({ server, refusals: 0 });
  connect(turn, recipe);
  for (const [purpose, { pinnedTo }] of Object.entries(turn.library.calls).slice(-stepLimit(turn.env, MOST_RESENT)))
    if (pinnedTo === undefined) send(turn, purpose);
}

/** Only a request that should get an immediate response can show that a server has failed. */
function onSilence(turn: Turn, recipe: AnyRecipe, purpose: string): void {
  const { blocks, retryAt } = turn.library.calls[purpose]!;
  if (blocks > 0 || retryAt === 'same' || lockServers(turn.env).length === 1) return send(turn, purpose);
  if (retryAt === 'next' || recipe.leavesSilentServer(turn.env)) return tryNextServer(turn, recipe);
  turn.note('stays-with-server', { server: turn.library.server });
  send(turn, purpose);
}

function onAnswer(turn: Turn, recipe: AnyRecipe, from: NodeId, answer: Called<Typed>): void {
  const [purpose, open] = Object.entries(turn.library.calls).find(([, one]) => one.request.call === answer.call) ?? [];
  if (answer.type === 'NotLeader') return onNotLeader(turn, recipe, from, answer as NotLeader, purpose);
  if (purpose === undefined) return;
  dropCall(turn, purpose);
  turn.update({ refusals: 0 });
  if (purpose === 'session') onSession(turn, recipe, answer as SessionAnswer);
  else if (purpose === 'lock' && turn.releasing !== null) turn.released();
  else recipe.answered(turn, open!.request, answer, purpose);
}

function onNotLeader(
  turn: Turn,
  recipe: AnyRecipe,
  from: NodeId,
  { leader }: NotLeader,
  purpose: string | undefined,
): void {
  if (from !== turn.library.server) return;
  if (leader !== null && leader !== from) {
    turn.note('asks-other-server', { server: leader, named: true });
    turnTo(turn, recipe, leader);
  } else if (purpose !== undefined) {
    const { refusals, calls } = turn.library;
    const open = calls[purpose]!;
    if (forwards(turn.env) && refusals < MOST_REFUSALS && lockServers(turn.env).length > 1) {
      turn.update({ refusals: refusals + 1 });
      setCall(turn, purpose, { ...open, retryAt: 'same' });
    } else if (!recipe.leavesSilentServer(turn.env)) setCall(turn, purpose, { retryAt: 'next', ...open });
    turn.setTimer(`call:${purpose}`, ELECTION_PAUSE);
  }
}

function onSession(turn: Turn, recipe: AnyRecipe, { session, ttl }: SessionAnswer): void {
  if (ttl === 0) return giveUpSession(turn, recipe, true);
  const every = Math.floor(ttl / recipe.renewalsPerTtl);
  const isNew = turn.library.session === null;
  if (isNew) turn.update({ session, sessionSince: turn.clock });
  const timeout = recipe.sessionTimeout(turn, ttl);
  if (timeout !== null) turn.setTimer('session', timeout);
  turn.setTimer('renew', every);
  if (!isNew) return;
  turn.note('has-session', { session, ttl, every, timed: timeout !== null });
  beginToAsk(turn, recipe);
}

function giveUpSession(turn: Turn, recipe: AnyRecipe, told: boolean): void {
  turn.note('gives-up-session', { session: turn.library.session!, told });
  turn.update({ session: null });
  turn.cancelTimer('session');
  turn.cancelTimer('renew');
  turn.lost();
  // The next session opens a new stream, which goes to the next endpoint.
  if (!told && !recipe.leavesSilentServer(turn.env) && lockServers(turn.env).length > 1) {
    dropCall(turn, 'session');
    tryNextServer(turn, recipe);
  }
  call(turn, 'session', recipe.open);
}

/** If the client has no session yet, the lock is requested as soon as it gets one. */
function beginToAsk(turn: Turn, recipe: AnyRecipe): void {
  const { wanted } = turn;
  const { session, askedIn } = turn.library;
  if (wanted === null || session === null || askedIn[wanted.lock] !== undefined) return;
  turn.update({ askedIn: { ...askedIn, [wanted.lock]: session } });
  recipe.acquire(turn, wanted, session);
}
