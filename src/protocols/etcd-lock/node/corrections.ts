/** Fixes to the etcd lock that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const ETCD_CORRECTIONS = {
  'lease-granted-once': {
    since: 8,
    text: 'A repeated request for a lease renews the one that it has already opened, so unused ones do not pile up.',
  },
  'watch-stays-at-server': {
    since: 14,
    text: 'An etcd client’s watch stays at its server until that connection fails, even if its keep-alives move to another.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof ETCD_CORRECTIONS>();
