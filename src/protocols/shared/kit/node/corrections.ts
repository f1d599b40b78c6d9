/**
 * A run is saved in the oldest format that can express it, and goals use the checks of that format. A subject that has no
 * other correction of format 8 lists this one, so that its new runs are saved and graded in that format.
 */
import type { Corrections } from '#model/corrections.ts';

export const GRADING_CORRECTIONS = {
  'goals-use-corrected-checks': {
    since: 8,
    text: 'Goals are evaluated with the corrected checks. The events of the run stay the same.',
  },
} as const satisfies Corrections;
