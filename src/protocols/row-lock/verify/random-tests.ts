/** Random tests for all variants of the database lock. */
import { lockTests } from '#protocols/shared/locks/verify/random-tests.ts';
import { PROTECTIONS } from '#protocols/row-lock/node/settings.ts';
import { rowAudit } from './audit.ts';

export const randomRowLock = lockTests({
  protocol: 'row-lock',
  protections: PROTECTIONS,
  cluster(rng, off) {
    const lease = rng.pick([500, 1_000, 1_500]);
    const any = rng.pick(['unchanged', 'unchanged', 'database-clock', 'database-clock', 'connection', 'never']);
    const config = {
      expiry: off.length === 0 ? any : 'unchanged',
      lease,
      renewEvery: Math.round(lease / (3 + rng.below(3))),
      poll: 50 + rng.below(250),
      synchronousCommit: off.length > 0 || !rng.once(4),
      ...(off.includes('same-transaction') && { protection: 'transaction' }),
    };
    const renewDeadline = off.length === 0 && config.poll % 3 === 0 ? Math.round(lease / 2) : 0;
    return { servers: 1, config: { ...config, renewDeadline }, term: lease };
  },
  audit: rowAudit,
  byRule: {
    'renew-own-term': ['pauseClient'],
    'relative-lease': ['clockJump'],
    'release-own': ['pauseClient'],
    'same-transaction': ['pauseClient'],
  },
});
