/** How many random tests ended with an audit, and why the others did not. */
import { groupedQuantity } from '#base/english.ts';
import type { AuditObstacle } from '#model/audit.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  audited: (runs: number) => `${groupedQuantity(runs, 'run')} ended with a client’s audit.`,
  notAudited: (runs: number, reason: string) =>
    `${groupedQuantity(runs, 'run was', 'runs were')} not audited, because ${reason}.`,
  reasons: {
    'no-audit': 'the protocol has no audit',
    violation: 'a violation came first',
    'event-limit': 'the event limit was reached',
    'lost-disk': 'a disk was erased or replaced',
    assumption: 'the protocol does not tolerate one of the faults',
    settings: 'the cluster cannot be expected to serve with its settings',
    operator: 'an operator’s command left the cluster unable to serve',
  } satisfies Record<AuditObstacle, string>,
};

export const auditStrings = defineStrings('audits', en);
