/** The scenarios, in the order of the picker. A test replays each to its end and checks what its texts claim. */
import { lessonsOf } from '#protocols/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers } from '#protocols/kit/scenarios/scenario-spec.ts';
import { WITH_RULES } from './with-rules.ts';
import { WITHOUT_RULES } from './without-rules.ts';

const ALL = { ...WITH_RULES, ...WITHOUT_RULES };

export type LessonId = keyof typeof ALL;

export const LESSON_IDS = Object.keys(ALL) as LessonId[];

export const RING_LESSONS = lessonsOf(
  { protocol: 'ring', servers: servers(4), clients: ['c1', 'c2'], network: FIXED_LATENCY },
  ALL,
);
