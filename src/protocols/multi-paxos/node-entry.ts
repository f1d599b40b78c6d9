/** The code that a node's worker loads. */
export { multiPaxos as default } from './multi-paxos.ts';
