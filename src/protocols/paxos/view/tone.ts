import type { Tone } from '#model/panels/panels.ts';
import { leads } from '#protocols/paxos/node/leader.ts';
import type { ServerState } from '#protocols/paxos/node/state.ts';

/** What a server is doing, for its shape on the stage and in the panels. */
export function toneOf(state: ServerState): Tone {
  const { roles, env, phase, chosen } = state;
  if (phase === 'backoff') return 'blocked';
  if (phase === 'prepare') return 'seeking';
  if (leads(state)) return 'leading';
  if (roles.acceptors.includes(env.self)) return 'following';
  return roles.learners.includes(env.self) && chosen === null ? 'learning' : 'idle';
}
