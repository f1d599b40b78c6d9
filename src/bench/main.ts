/** `npm run bench`: measures the selected parts and prints their figures. A missed target is not an error. */
import { PARTS } from './parts.ts';
import { runParts } from './run.ts';
import { selectParts } from './selection.ts';

const selection = selectParts(process.argv.slice(2), PARTS);
if (selection.type === 'run') process.exitCode = await runParts(selection.parts, selection.mode);
else if (selection.type === 'help') process.stdout.write(`${selection.text}\n`);
else {
  process.stderr.write(`${selection.text}\n`);
  process.exitCode = 2;
}
