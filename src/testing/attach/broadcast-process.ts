/** `numbered-broadcast.ts` as a real process. It repeats nothing, so that it does the same however slow the machine is. */
import { createInterface } from 'node:readline';
import { numberedBroadcast } from './numbered-broadcast.ts';

const receive = numberedBroadcast({ hasMistake: !process.argv.includes('corrected') })({
  write: (line) => void process.stdout.write(`${line}\n`),
  log: (line) => void process.stderr.write(`${line}\n`),
  after: () => undefined,
  exit: (code) => process.exit(code),
});
createInterface({ input: process.stdin }).on('line', receive);
process.stderr.write('<b>listening</b>\n');
