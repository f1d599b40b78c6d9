/** Errors about a transaction as text: what is wrong, and what would be right. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { transactionComplaintsEnglish } from './en.ts';

export const transactionComplaints = { en: transactionComplaintsEnglish };

export const transactionComplaint = complaintMaker(transactionComplaints);
