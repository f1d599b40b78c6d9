/** All laws of Raft, those first that most runs are about. Judged at every moment. */
import { lawsFromTable, type LawTermsOf } from '#protocols/kit/verify/properties.ts';
import { INVARIANTS } from './properties/invariants.ts';
import { CLIENT_LAWS, GOALS, LIVENESS_LAWS } from './properties/promises.ts';
import { PROPERTIES } from './properties/properties.ts';

const LAWS = { ...PROPERTIES, ...CLIENT_LAWS, ...INVARIANTS, ...LIVENESS_LAWS, ...GOALS };

export type LawTerms = LawTermsOf<typeof LAWS>;
export type RaftLaw = keyof LawTerms;

export const RAFT_LAWS = lawsFromTable(LAWS);
