/** Voice control finds a control by the words that it shows, so its accessible name must begin with them. */
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const subjects = sample('visible names', plugins, {
  oneIn: 5,
  name: ({ name }) => name,
  groups: ({ name }) => [CORE.includes(name) ? name : 'other'],
});

for (const { name: subject, load } of subjects) {
  test(`${subject}: the names of servers, messages and entries begin with their text`, async ({ lab, page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await lab.open(`#/${subject}/${(await load()).scenarios[0]!.id}`);
    await lab.settles();
    for (let round = 0; round < 8 && (await lab.canGoOn()); round++) {
      await lab.goOn();
      const wrong = await page.locator('svg [role=button][data-key], [data-cell][role=gridcell]').evaluateAll((marks) =>
        marks.flatMap((mark) => {
          const [shown, name] = [mark.textContent, mark.ariaLabel ?? ''].map((text) => text.replace(/[\s,]/g, ''));
          return name !== '' && name!.startsWith(shown!) ? [] : [[mark.textContent, mark.ariaLabel]];
        }),
      );
      expect(wrong).toEqual([]);
    }
    expect(await findings(lab, undefined, ['label-content-name-mismatch'])).toEqual([]);
  });
}
