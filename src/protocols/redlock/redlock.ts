/** Redlock, a lock on a majority of independent Redis masters. This is the node code that the workers run. */
import { lockProtocol } from '#protocols/shared/locks/protocol.ts';
import { REDIS_CORRECTIONS } from '#protocols/shared/redis/node/corrections.ts';
import { redisLibrary } from '#protocols/shared/redis/node/library.ts';
import { PROTECTIONS } from '#protocols/shared/redis/node/settings.ts';
import { IN_ORDER } from '#protocols/shared/redis/node/state.ts';
import { master } from './node/master.ts';
import { SETTINGS, type RedlockTypes } from './node/state.ts';

export const redlock = lockProtocol<RedlockTypes>({
  name: 'redlock',
  corrections: REDIS_CORRECTIONS,
  settings: SETTINGS,
  protections: PROTECTIONS,
  server: master,
  library: redisLibrary('all'),
  connections: IN_ORDER,
});
