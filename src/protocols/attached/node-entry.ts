/** The code that a node's worker loads. */
export { attached as default } from './attached.ts';
