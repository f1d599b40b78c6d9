/** Fixes to the load balancer that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const PROXY_CORRECTIONS = {
  'serve-queue-after-pause': {
    since: 15,
    text: 'A load balancer sends a queued request to a server as soon as the pause of that server’s circuit breaker ends.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof PROXY_CORRECTIONS>();
