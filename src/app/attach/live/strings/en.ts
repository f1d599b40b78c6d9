export const en = {
  /** The name of the branch that a rerun begins. */
  branch: (seq: number) => `rerun, new after event ${seq}`,
  future: 'the programs have not reached that time, and cannot be fast-forwarded',
  earlierBranch: 'this branch has no programs any more; go back to the present',
  exited: 'the lab has exited, and the programs with it',
  rerunning: 'wait until the rerun has reached its event',
  noAnswer: 'the lab does not answer',
  otherRun: { title: 'This tab follows your programs.', detail: 'Open other runs in another tab.' },
};

export type LiveStrings = typeof en;
