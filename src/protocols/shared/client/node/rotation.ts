/** Which server a client turns to when the one that it asked is silent or cannot help. */
import { withLast } from '#base/copies.ts';
import type { Draft, Env, NodeId } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import { lacks } from './corrections.ts';
import { CLIENT_SETTINGS } from './settings.ts';

export interface Rotation {
  readonly env: Env;
  /** The server to ask next. */
  readonly server: NodeId | null;
  /** The servers that it has turned to after a failed attempt since its last success. Absent until the first. */
  readonly fallbacks?: readonly NodeId[];
  /** The sequence number of the last request that found a server busy. Absent until then. */
  readonly busySeq?: number;
}

type Turn = { readonly state: Draft<Rotation> };

const { booleanSetting } = settingsOf(CLIENT_SETTINGS);

export function tryAnotherServer({ state }: Turn): void {
  const { servers } = state.env;
  if (state.server !== null) state.server = servers[(servers.indexOf(state.server) + 1) % servers.length] ?? null;
}

/**
 * Turns to a different server after each failed attempt. The next one in order may still follow a deposed leader,
 * and would then redirect the client to that leader forever.
 */
export function rotateServer(turn: Turn): void {
  const { env, server: failed, fallbacks = [] } = turn.state;
  if (failed === null || !booleanSetting(env, 'rotateServers')) return tryAnotherServer(turn);
  const after = env.servers.indexOf(failed) + 1;
  const others = [...env.servers.slice(after), ...env.servers.slice(0, after)].filter((id) => id !== failed);
  const untried = others.find((id) => !fallbacks.includes(id));
  const next = untried ?? others[0] ?? failed;
  turn.state.server = next;
  turn.state.fallbacks = untried === undefined ? [next] : withLast(fallbacks, next);
}

export function leaveLeaderlessServer(turn: Turn): void {
  if (lacks(turn.state.env, 'rotate-after-refusals')) return tryAnotherServer(turn);
  rotateServer(turn);
}

/** Retries a busy server once and then moves on, because a deposed leader may stay busy forever. */
export function leaveIfStillBusy(turn: Turn, seq: number): void {
  const { env, busySeq } = turn.state;
  if (lacks(env, 'rotate-after-refusals') || !booleanSetting(env, 'rotateServers')) return;
  if (seq === busySeq) rotateServer(turn);
  turn.state.busySeq = seq;
}
