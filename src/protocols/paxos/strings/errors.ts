/** What is wrong with a command, a role or a starting disk of Paxos, and what would be right. Errors are made of these. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { paxosComplaintsEnglish } from './en-errors.ts';

export const paxosComplaint = complaintMaker({ en: paxosComplaintsEnglish });
