/** A lock on one Redis master with asynchronous replicas. This is the node code that the workers run. */
import { lockProtocol } from '#protocols/shared/locks/protocol.ts';
import { REDIS_CORRECTIONS } from '#protocols/shared/redis/node/corrections.ts';
import { redisLibrary } from '#protocols/shared/redis/node/library.ts';
import { PROTECTIONS } from '#protocols/shared/redis/node/settings.ts';
import { IN_ORDER } from '#protocols/shared/redis/node/state.ts';
import { server } from './node/server.ts';
import { SETTINGS, type RedisLockTypes } from './node/state.ts';

export const redisLock = lockProtocol<RedisLockTypes>({
  name: 'redis-lock',
  corrections: REDIS_CORRECTIONS,
  settings: SETTINGS,
  protections: PROTECTIONS,
  server,
  library: redisLibrary('master'),
  connections: IN_ORDER,
});
