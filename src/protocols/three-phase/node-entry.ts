/** The code that a node's worker loads. */
export { threePhase as default } from './three-phase.ts';
