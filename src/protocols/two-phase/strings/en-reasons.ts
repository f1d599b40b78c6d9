/** Why two-phase commit takes a step, where neither its note nor its round says so. */
import { defineStrings } from '#model/language.ts';

const en = {
  locks: 'Another participant may still refuse, so the changes stay invisible until the outcome is known.',
  commits:
    'A participant that voted yes must follow the decision, so that the transaction takes effect everywhere or nowhere.',
  aborts: 'The writes were never applied, so discarding them leaves the data as it was.',
  forgets: 'The coordinator keeps a decision only as long as a participant may need that record to learn the outcome.',
  acknowledgements:
    'A participant that has not acknowledged may still be in doubt and hold its locks, so the coordinator keeps the decision for it.',
  final: 'A decision never changes, so a participant that asks late gets the same outcome as the others.',
  noRecord:
    'The coordinator syncs a commit record before it announces a commit, so without one it cannot have announced any.',
};

export const twoPhaseReasonStrings = defineStrings('two-phase-reasons', en);
