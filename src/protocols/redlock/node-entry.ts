/** The code that a node's worker loads. */
export { redlock as default } from './redlock.ts';
