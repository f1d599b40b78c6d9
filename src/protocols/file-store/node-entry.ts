/** The code that a node's worker loads. */
export { fileStore as default } from './file-store.ts';
