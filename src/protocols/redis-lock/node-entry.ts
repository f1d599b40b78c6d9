/** The code that a node's worker loads. */
export { redisLock as default } from './redis-lock.ts';
