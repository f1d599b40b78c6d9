/** The code that a node's worker loads. */
export { zab as default } from './zab.ts';
