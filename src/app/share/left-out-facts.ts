import type { Scenario } from '#model/trace.ts';

export const factsLeftOutOf = ({ leftOutFacts = [] }: Scenario): readonly string[] => [...new Set(leftOutFacts.flat())];
