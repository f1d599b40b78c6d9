/** `attach`: a user's own programs as the servers of a run, live in the page, by hand in the terminal, or under test. */
import type { Command } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';

const { about, options } = cli.attach;

export const attach: Command = {
  usage: 'attach [options] <program> [its arguments]',
  about,
  options: Object.entries(options),
  // Fetched here: no other command needs it.
  run: async (args, context) => (await import('./modes.ts')).runAttach(args, context),
};
