/** The code that a node's worker loads. */
export { twoPhase as default } from './two-phase.ts';
