/** Fixes to the shared client that older saved runs replay without. `protocolOf` adds them to a protocol's own. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';
import type { Setting } from '#model/protocol.ts';

const SESSION_CORRECTIONS = {
  'registration-follows-redirects': {
    since: 8,
    text: 'A client that cannot open its session at the chosen server follows the redirect or tries another server.',
  },
} as const satisfies Corrections;

const ROTATION_CORRECTIONS = {
  'rotate-after-refusals': {
    since: 9,
    text: 'A client tries every server in turn when the servers that it asks know of no leader or stay busy, as it does when they are silent.',
  },
} as const satisfies Corrections;

/** Returns the corrections that can affect a protocol with these settings. */
export function clientCorrections(settings: readonly Setting[]): Corrections {
  const has = (name: string): boolean => settings.some(({ key }) => key === name);
  return { ...(has('sessions') && SESSION_CORRECTIONS), ...(has('rotateServers') && ROTATION_CORRECTIONS) };
}

export const lacks = correctionChecker<keyof typeof SESSION_CORRECTIONS | keyof typeof ROTATION_CORRECTIONS>();
