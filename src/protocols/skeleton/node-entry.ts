/** The code that a node's worker loads. */
export { skeleton as default } from './skeleton.ts';
