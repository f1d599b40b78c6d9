/** The questions in the Redlock debate, each with its related scenarios. */
import type { LockService } from './experiments.ts';

export const QUESTIONS = ['token', 'slow-answers', 'pause', 'clock-jump', 'delay', 'verdict'] as const;

export type DebateQuestion = (typeof QUESTIONS)[number];

export const DEBATE: { readonly [id in DebateQuestion]: readonly (readonly [LockService, scenario: string])[] } = {
  token: [
    ['redlock', 'token-or-owner'],
    ['zookeeper-lock', 'paused-holder'],
  ],
  'slow-answers': [['redlock', 'pause-before-the-look']],
  pause: [
    ['redlock', 'pause-after-the-look'],
    ['zookeeper-lock', 'paused-holder-unprotected'],
  ],
  'clock-jump': [['redlock', 'clock-jump']],
  delay: [
    ['redlock', 'slow-links'],
    ['row-lock', 'late-packet'],
  ],
  verdict: [
    ['redis-lock', 'paused-holder'],
    ['etcd-lock', 'paused-holder-unprotected'],
  ],
};
