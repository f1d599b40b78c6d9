/** What is wrong with a setting or a starting disk, and what would be right. */
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { raftComplaintsEnglish } from './en-errors.ts';

export const raftComplaints = { en: raftComplaintsEnglish };

export const raftComplaint = complaintMaker(raftComplaints);
