/** The code that a node's worker loads. */
export { ring as default } from './ring.ts';
