/** `test`: `attach --test` with the flags and defaults of `maelstrom test`, so that its command lines mean the same here. */
import { defineCommand } from '#cli/command.ts';
import { TEST_FLAGS } from './test-flags.ts';

export const test = defineCommand({
  name: 'test',
  positionals: '[options] [-- program arguments]',
  about: 'Tests your own program with the flags and defaults of `maelstrom test`.',
  flags: TEST_FLAGS,
  // Loaded on demand, because most commands do not need this code.
  run: async ({ flags, positionals }, context) =>
    (await import('./test-runs/maelstrom.ts')).runMaelstromTest(flags, positionals, context),
});
