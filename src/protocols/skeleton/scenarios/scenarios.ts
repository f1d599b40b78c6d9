/** Runs worth showing, in the order of the picker: until when, what differs from the usual cluster, and the plan. */
import { lessonsOf } from '#protocols/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers, lesson } from '#protocols/kit/scenarios/scenario-spec.ts';
import type { LawTerms } from '#protocols/skeleton/verify/properties.ts';
import type { SkeletonRule } from '#protocols/skeleton/node/state.ts';

const SPECS = {
  'first-message': lesson(400)`
    100ms request c1 say tea`,
  'sender-crashes': lesson(400)`
    90ms hold n1>n3
    100ms request c1>n1 say tea
    115ms crash n1`,
  'told-twice': lesson<SkeletonRule, keyof LawTerms>(400, { off: ['deliver-once'], breaks: 'NoDuplication' })`
    100ms request c1 say tea`,
};

export type LessonId = keyof typeof SPECS;

export const SKELETON_LESSONS = lessonsOf(
  { protocol: 'skeleton', servers: servers(3), clients: ['c1'], network: FIXED_LATENCY },
  SPECS,
);
