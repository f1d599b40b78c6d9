/** What is wrong with an administrator's command, the setting `members` or a starting disk, and what would be right. Errors are made of these. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { multiPaxosComplaintsEnglish } from './en-errors.ts';

export const multiPaxosComplaint = complaintMaker({ en: multiPaxosComplaintsEnglish });
