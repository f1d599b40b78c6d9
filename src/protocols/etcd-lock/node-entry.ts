/** The code that a node's worker loads. */
export { etcdLock as default } from './etcd-lock.ts';
