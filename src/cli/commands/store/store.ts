/** `store`: puts the whole store under load. */
import { defineCommand } from '#cli/command.ts';
import { STORE_FLAGS } from './flags.ts';

export const store = defineCommand({
  name: 'store',
  positionals: '[<file|link>]',
  otherUsage: 'store --merge <file>…',
  about:
    'Puts a sharded, replicated store under load, checks every response, and reports throughput, latency and errors.',
  flags: STORE_FLAGS,
  run: async ({ flags, positionals }, context) => (await import('./run.ts')).runStore(context, positionals, flags),
});
