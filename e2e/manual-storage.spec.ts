// Follows the numbered steps with which the manual's storage pages open.
import { sample } from '#testing/vitest/sample.ts';
import { followInstructions, PAGES_WITH_WALKS, readWalk } from '#tools/manual-walks.ts';
import { expect, test } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 650 } });

/** What each page says about its picture. */
const PICTURES: { readonly [page: string]: RegExp } = {
  replication: /Lost: “put y 2” and “put z 3”/,
  'multi-primary': /Lost updates.*put x 3/,
  recovery: /b = 2.*replayed.*Lost.*d = 4.*restore to here/,
  sharding: /shard 2.*not served.*waiting/,
  'load-balancing': /s1.*3× slower/,
  'file-store': /s1.*dead/,
};

for (const name of sample('manual walks', PAGES_WITH_WALKS, { oneIn: 6 }))
  test(`a reader of ${name}.md reaches its picture`, async ({ lab }) => {
    const { address, instructions } = readWalk(name);
    expect(instructions.at(-1)?.kind).toBe('stepUntil');
    await lab.open(address);
    await lab.settles();
    await followInstructions(lab.page, instructions);
    await expect(lab.picture).toContainText(PICTURES[name]!);
  });
