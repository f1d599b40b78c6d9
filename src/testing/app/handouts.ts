/** Small handouts for the tests of links, files, saved pages and the command line. */
import { NEWEST_FORMAT } from '#app/share/format.ts';
import type { SavedHandout } from '#app/share/handout.ts';
import { readHandoutFile } from '#app/share/handout-file.ts';
import { printRemark } from '#app/share/remark-lines.ts';
import { plugins } from '#protocols/index.ts';

// Loading code takes seconds on a busy machine. Here it does not count toward the time limit of the first test.
await Promise.all(plugins.filter(({ name }) => name === 'raft' || name === 'two-phase').map(({ load }) => load()));

/** Markup, quotes, a line break, a terminal escape and a right-to-left override, as a stranger might send them. */
export const HOSTILE_TEXT =
  '</title></article><script>alert(1)</script> $& "a" ”b“ \u001b[2J\u202eevil\nresult      All is well.';

/** What is left of `HOSTILE_TEXT` in a remark. */
export const DISARMED_TEXT =
  '</title></article><script>alert(1)</script> $& "a" ”b“  [2Jevil\nresult      All is well.';

/** A handwritten file with two runs. */
export const TWO_RUNS = {
  consensusLab: NEWEST_FORMAT,
  title: 'A crash',
  protocol: 'raft',
  servers: 3,
  plan: ['600ms crash leader'],
  remarks: ['start: Watch the leader.', '600ms: It dies.', 'end: Another server took over.'],
  next: [{ protocol: 'two-phase', servers: 3, plan: ['10ms request c1 put x 1'], remarks: ['start: Now a commit.'] }],
};

/** Opens a file that must be a valid handout. */
export async function handoutFrom(form: object): Promise<SavedHandout> {
  const read = await readHandoutFile(plugins, JSON.stringify(form));
  if (read === null || 'problem' in read) throw new Error(read?.problem.en ?? 'The file is not a handout.');
  return read;
}

/** The title, and each run's protocol followed by its remarks. */
export function outlineOf({ title, runs }: SavedHandout): readonly (string | readonly string[])[] {
  return [
    title,
    ...runs.map(({ plugin, remarks }) => [plugin?.protocol.name ?? 'placement', ...remarks.map(printRemark)]),
  ];
}
