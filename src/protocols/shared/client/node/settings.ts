/** The client settings that a scenario can change. */
import type { Setting } from '#model/protocol.ts';

/** Offered by every protocol that has clients. */
export const TIMEOUT_SETTINGS = [
  { key: 'retryAfter', kind: 'number', value: 300, min: 1, max: 60_000, unit: 'ms', expiry: { timer: 'retry' } },
  {
    key: 'giveUpAfter',
    kind: 'number',
    value: 5_000,
    min: 1,
    max: 600_000,
    unit: 'ms',
    replyWithin: 1,
    expiry: { timer: 'deadline' },
  },
] as const satisfies readonly Setting[];

/** Offered by the protocols whose servers may redirect clients to a leader that has lost its majority. */
export const ROTATE_SERVERS = {
  key: 'rotateServers',
  kind: 'switch',
  value: true,
  later: { since: 6, before: false },
  forOldRuns: true,
} as const satisfies Setting;

/** Offered by every replicated log. A protocol without the `sessions` setting has no sessions. */
export const CLIENT_SETTINGS = [
  { key: 'sessions', kind: 'switch', value: true },
  ...TIMEOUT_SETTINGS,
  ROTATE_SERVERS,
] as const satisfies readonly Setting[];
