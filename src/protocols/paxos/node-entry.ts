/** The code that a node's worker loads. */
export { paxos as default } from './paxos.ts';
