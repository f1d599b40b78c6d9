/** The code that a node's worker loads. */
export { rowLock as default } from './row-lock.ts';
