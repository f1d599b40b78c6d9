/** What is wrong with a command, a setting or a starting disk, and what would be right. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { complaintsEnglish } from './en-errors.ts';

export const ringComplaints = { en: complaintsEnglish };

export const complaint = complaintMaker(ringComplaints);
