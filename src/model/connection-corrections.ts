/** Fixes to the kernel's connections, which apply to every protocol that can lose a connection. */
import { correctionChecker, type Corrections } from './corrections.ts';
import type { Connections } from './protocol.ts';

const CONNECTION_CORRECTIONS = {
  'notice-every-lost-connection': {
    since: 11,
    text: 'A node learns that a connection is lost, even if an earlier notification is pending, or if it restarts just in time to receive the last messages.',
  },
} as const satisfies Corrections;

/** The corrections that a protocol with these connections must list. */
export function connectionCorrections<S, M>(connections: Connections<S, M> | undefined): Corrections {
  return connections === undefined || connections.hasOnlyQueues ? {} : CONNECTION_CORRECTIONS;
}

export const lacks = correctionChecker<keyof typeof CONNECTION_CORRECTIONS>();
