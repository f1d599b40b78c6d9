/** The flags with which `run` and `replay` give a run a title and save it as a web page. */
import { BadInput } from './command.ts';
import type { FlagTable, FlagValues } from './flags.ts';
import { cli } from './strings/strings.ts';

export const PAGE_FLAGS = {
  title: { value: 'TEXT', about: 'adds a title to the link and to whatever is saved' },
  html: { value: 'FILE', about: 'also saves the run as one web page, which opens without the lab or a network' },
  note: { value: 'TEXT', about: 'with --html, adds a remark at the moment at which the page opens' },
  'all-subjects': { about: 'with --html, includes every subject and the code editor, as for a hosted page' },
} as const satisfies FlagTable;

export function checkPageFlags(flags: FlagValues<typeof PAGE_FLAGS>): void {
  if (flags.html !== undefined && !/\.html?$/i.test(flags.html)) throw new BadInput(cli.wrong.htmlName(flags.html));
  for (const name of ['note', 'all-subjects'] as const)
    if (flags[name] !== undefined && flags.html === undefined) throw new BadInput(cli.wrong.needsHtml(name));
}
