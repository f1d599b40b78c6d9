/** The stage's texts for three-phase commit. */
import { defineStrings } from '#model/language.ts';

export const threePhaseStageStrings = defineStrings('three-phase-stage', {
  states: { q: 'working', w: 'voted yes', p: 'pre-committed', pa: 'pre-aborted' },
  coordinator: 'coordinator',
  preCommit: 'pre-commit',
  preAbort: 'pre-abort',
  takeOver: 'take over',
  askState: 'your state?',
  newer: 'newer coordinator',
  blocked: 'too few to decide',
});
