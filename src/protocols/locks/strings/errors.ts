/** What is wrong with a command or a starting disk, and what would be right. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { complaintsEnglish } from './en-errors.ts';

export const complaint = complaintMaker({ en: complaintsEnglish });
