import { defineStrings } from '#model/language.ts';

const en = {
  /** The name of the branch that a rerun creates. */
  branch: (seq: number) => `rerun, diverging after event ${seq}`,
  future: 'the programs have not reached that time and cannot be fast-forwarded',
  earlierBranch: 'the programs are no longer running on this branch; go back to the present',
  exited: 'the lab has exited and stopped the programs',
  rerunning: 'wait until the rerun reaches its target event',
  noAnswer: 'the lab is not responding',
  otherRun: { title: 'This tab follows your programs.', detail: 'Open other runs in another tab.' },
};

export type LiveStrings = typeof en;

export const liveStrings = defineStrings('live', en);
