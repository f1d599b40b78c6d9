/** The code that a node's worker loads. */
export { raft as default } from './raft.ts';
