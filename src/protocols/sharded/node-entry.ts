/** The code that a node's worker loads. */
export { sharded as default } from './sharded.ts';
