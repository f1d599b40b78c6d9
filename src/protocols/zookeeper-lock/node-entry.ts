/** The code that a node's worker loads. */
export { zookeeperLock as default } from './zookeeper-lock.ts';
