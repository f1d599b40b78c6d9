/** The code that a node's worker loads. */
export { chubby as default } from './chubby.ts';
