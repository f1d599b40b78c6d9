/** The entry point of `npm run translations`; see `docs/contributing/translating.md`. */
import { root } from '#setup/dependencies.mjs';
import { runCommand } from './command.ts';

try {
  const { lines, isComplete } = await runCommand(root, process.argv.slice(2));
  console.log(lines.join('\n'));
  process.exitCode = isComplete ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
