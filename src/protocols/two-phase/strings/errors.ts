/** Errors about an operator's word, a setting or a starting disk: what is wrong, and what would be right. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { complaintsEnglish } from './en-errors.ts';

export const complaint = complaintMaker({ en: complaintsEnglish });
