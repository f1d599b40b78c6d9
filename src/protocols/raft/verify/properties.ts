/** All of Raft's properties, with the most commonly relevant ones first. They are checked after every event. */
import { propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { CASES } from './cases.ts';
import { INVARIANTS } from './properties/invariants.ts';
import { CLIENT_PROPERTIES, GOALS, LIVENESS_PROPERTIES } from './properties/promises.ts';
import { PROPERTIES } from './properties/properties.ts';

const ALL_PROPERTIES = { ...PROPERTIES, ...CLIENT_PROPERTIES, ...INVARIANTS, ...LIVENESS_PROPERTIES, ...GOALS };

export type PropertyParams = PropertyParamsOf<typeof ALL_PROPERTIES>;
export type RaftProperty = keyof PropertyParams;

/** After a disk fault, the outcome names one of the paper's main properties in preference to an internal invariant. */
export const RAFT_PROPERTIES = propertiesFromTable(ALL_PROPERTIES, CASES).map((property) =>
  property.name in PROPERTIES ? { ...property, severity: 1 } : property,
);
