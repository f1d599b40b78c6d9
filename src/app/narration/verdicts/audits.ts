/** Describes the audits of random tests, for the page and the command line. */
import type { AuditTally } from '#checks/fuzz/tally.ts';
import type { AuditObstacle } from '#model/audit.ts';
import type { Language } from '#model/language.ts';
import { auditStrings } from './strings/en-audits.ts';

/** One sentence for the audited runs, if there are any, and one for each reason why others were not. */
export function describeAudits({ audited, notAudited }: AuditTally, language: Language): readonly string[] {
  const strings = auditStrings[language];
  return [
    ...(audited === 0 ? [] : [strings.audited(audited)]),
    ...Object.entries(notAudited).map(([why, runs]) => strings.notAudited(runs, strings.reasons[why as AuditObstacle])),
  ];
}
