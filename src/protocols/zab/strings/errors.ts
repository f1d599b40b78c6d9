/** What is wrong with a starting disk or with who is to observe, and what would be right. Errors are made of these. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { zabComplaintsEnglish } from './en-errors.ts';

export const zabComplaints = { en: zabComplaintsEnglish };

export const zabComplaint = complaintMaker(zabComplaints);
