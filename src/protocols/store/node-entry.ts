/** The code that a node's worker loads. */
export { store as default } from './store.ts';
