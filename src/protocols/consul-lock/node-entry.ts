/** The code that a node's worker loads. */
export { consulLock as default } from './consul-lock.ts';
