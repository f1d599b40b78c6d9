/**
 * `attach`: runs the user's own programs as the servers of a run, in the page, in the terminal or under test.
 *
 * The kernel is the message bus, and runs on wall-clock time (`live/`). A line that a program writes becomes the choice
 * `say n0 {…}`, which the pure step of `protocols/attached` turns into a message, so the run is an ordinary trace. A
 * host would not do: it returns one step per call, but a program can write at any time and never signals that it has
 * finished. Running Maelstrom underneath would need Java, and would not let users control the network.
 *
 * Clients (`workloads/`) and faults (`faults/`) listen to the run and make ordinary choices. The workload selects a
 * variant of the plugin, with its properties and commands. `session.ts`, `terminal.ts` and `page/` serve interactive
 * runs, and `test-runs/` and `report/` unattended ones. The page replays the session's choices on its own kernel, and
 * sends each click back as a plan line (`app/tool-pages/attach/live`).
 */
import type { Command } from '#cli/command.ts';
import { ATTACH_FLAGS } from './flags.ts';

/** This command does not use `defineCommand`, because it passes unknown flags on to the program. */
export const attach: Command = {
  name: 'attach',
  positionals: '[options] <program> [program arguments]',
  about: 'Runs your own program, written in any language, as the servers of a cluster, and shows the run live.',
  flags: ATTACH_FLAGS,
  // Loaded on demand, because no other command needs this code.
  run: async (args, context) => (await import('./modes.ts')).runAttach(args, context),
};
