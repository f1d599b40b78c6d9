/** Links and files with a title, remarks and further runs still open with all of them. */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { remarkOnScreen } from '#app/play/remarks/on-screen.ts';
import { goToRun } from '#app/play/remarks/reader.ts';
import { handoutOf } from '#app/play/handout.ts';
import type { SavedRemark } from '#app/share/remark-lines.ts';
import { signature } from '#app/share/signature.ts';
import { openFragment } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { labInFakePage, SOURCES } from './page.ts';
import { textOf } from './saved.ts';

interface FrozenRun {
  readonly protocol: string;
  readonly events: number;
  readonly checksum: string;
}

/** A run, a comparison whose run B is `second`, or a key placement. */
type FrozenEntry = { readonly remarks: readonly SavedRemark[] } & (
  | (FrozenRun & { readonly second?: FrozenRun })
  | { readonly placement: object }
);

interface FrozenHandout {
  readonly name: string;
  /** Fragments of links, and names of files in `testdata/files`, that all have this content. */
  readonly sources: readonly string[];
  readonly title: string;
  readonly runs: readonly FrozenEntry[];
}

const CASES = (JSON.parse(textOf('handouts.json')) as readonly FrozenHandout[]).flatMap((handout) =>
  handout.sources.map((source) => ({ ...handout, source, kind: source.startsWith('#') ? 'link' : 'file' })),
);

function expectRun(lab: Lab, { protocol, events, checksum }: FrozenRun): void {
  const { branch, problem } = lab.store.getState();
  expect([problem, branch.scenario.protocol, signature(branch.moments[events]!.world)]).toEqual([
    null,
    protocol,
    checksum,
  ]);
}

function expectOnScreen(lab: Lab, entry: FrozenEntry): void {
  if ('placement' in entry) return expect(lab.screen.work.entry.placement).toMatchObject(entry.placement);
  expectRun(lab, entry);
  if (entry.second !== undefined) expectRun(comparisonOf(lab).getState()!.labs[1], entry.second);
}

test.each(CASES)('$kind: $name', async ({ kind, source, title, runs }) => {
  const lab = await labInFakePage();
  if (kind === 'link') await openFragment(lab, SOURCES, source);
  else await openFileText(lab, SOURCES, textOf(`files/${source}`), source);
  expect(handoutOf(lab).getState()).toMatchObject({ title, runs: runs.map(({ remarks }) => ({ remarks })) });
  expect(remarkOnScreen(lab)).toBe(runs[0]!.remarks[0]!.text);
  for (const [index, entry] of runs.entries()) {
    await goToRun(lab, index);
    expectOnScreen(lab, entry);
    for (const { place, where, text } of handoutOf(lab).getState()!.runs[index]!.remarks) {
      expect(place === null, where).toBe(where === 'unplaced');
      if (place === null) continue;
      await goToRun(lab, index, place);
      expect(remarkOnScreen(lab)).toBe(text);
    }
  }
});
