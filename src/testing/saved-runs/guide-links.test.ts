/**
 * Every link in `testdata/guide-links.txt` still opens its guide or lesson at the same event, answer and task.
 * @module-tag slow
 */
import { describe, expect, test, vi } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { blocksOfKind, parseBlocks } from './fields.ts';
import { describePosition } from './guide-position.ts';
import { labInFakePage, SOURCES } from './page.ts';
import { textOf } from './saved.ts';

const BLOCKS = parseBlocks(textOf('guide-links.txt'));

describe.each(['written guide', 'generated guide', 'lesson'])('links into the %s', (kind) => {
  test.each(blocksOfKind(BLOCKS, kind))('%s', async (_, lines) => {
    for (const line of lines) {
      const [, position = '', link = ''] = /^(.*) (#\S+)$/.exec(line)!;
      const lab = await labInFakePage();
      expect(await openFragment(lab, SOURCES, link), link).toBe(true);
      expect(lab.store.getState().problem, link).toBeNull();
      // A guide notices a detour only after it has looked ahead.
      await vi.waitFor(() => expect(describePosition(lab), link).toMatchObject(JSON.parse(position)), 10_000);
    }
  });
});
