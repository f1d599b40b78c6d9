/** Errors about a client's command, in every language: they stand apart from what the view says. */
import type { Language } from '#model/language.ts';
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { clientComplaintsEnglish } from './en-errors.ts';

type ClientComplaints = typeof clientComplaintsEnglish;

export const clientComplaints: { readonly [language in Language]: ClientComplaints } = { en: clientComplaintsEnglish };

export const clientComplaint = complaintMaker(clientComplaints);
