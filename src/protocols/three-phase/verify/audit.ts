/** The audit of three-phase commit: no key stays locked, and each has the value that the committed transactions give it. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import { timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import { transactionAudit } from '#protocols/shared/transactions/verify/audit.ts';

/** The faults that can make a site suspect one that is running. */
const FALSE_SUSPICIONS: readonly Choice['type'][] = [
  'partition',
  'cut',
  'pause',
  'holdLink',
  'slow',
  'slowDisk',
  'lossy',
  'drop',
  'delay',
  'hold',
  'reset',
  'fire',
];

export function threePhaseAudit(run: AuditedRun): AuditPlan {
  const { env, actions } = run;
  const hasQuorums = env.config['variant'] === 'quorum' || env.config['variant'] === 'e3pc';
  const misleads = (one: Choice) => FALSE_SUSPICIONS.includes(one.type) || (one.type === 'loss' && one.probability > 0);
  return {
    ...transactionAudit(run),
    obstacle: !hasQuorums && actions.some(misleads) ? 'assumption' : null,
    patience: 10_000 + timesLongest(run, 10, 'lockWait'),
    servers: env.servers.slice(0, 1),
  };
}
