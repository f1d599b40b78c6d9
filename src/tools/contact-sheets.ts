/** Saves pictures of the scenarios' main events with the narration hidden, to check whether each one shows its point. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { withSite } from '#bench/site.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { listedScenarios } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { stopOfMainEvent } from '#testing/presses.ts';
import { CORE_SUBJECTS } from '#testing/walk/actions.ts';
import { openRun, setUpAsNewUser, waitUntilIdle } from './page-steps.ts';

const WINDOW = { width: 1_366, height: 768 };
const PICTURES_PER_SHEET = 6;
const MAX_PRESSES = 100;
const SHEET_STYLE = `
  body { display: grid; grid-template-columns: 1fr 1fr; gap: 8px; background: #333; color: #fff; font: 18px sans-serif }
  img { display: block; width: 100% }`;

interface Shot {
  readonly name: string;
  readonly image: Buffer;
  readonly narration: string;
}

async function shootMainEvent(page: Page, plugin: ProtocolPlugin, id: string): Promise<Shot> {
  const name = `${plugin.protocol.name}/${id}`;
  const stop = await stopOfMainEvent(plugin, id);
  await openRun(page, `/${name}`);
  await page.waitForFunction((wanted) => window.lab.store.getState().scenarioId === wanted, id);
  await waitUntilIdle(page);
  for (let presses = 0; (await page.evaluate(() => window.lab.store.getState().cursor)) < stop; presses++) {
    if (presses === MAX_PRESSES) throw new Error(`${name} does not reach its main event`);
    // A task's last button carries out the whole task.
    const task = page.locator('[data-phase=task] [data-actions] button').last();
    await ((await task.count()) > 0 ? task : page.locator('[data-next]')).dispatchEvent('click');
    await waitUntilIdle(page);
  }
  const image = await page.screenshot({ animations: 'disabled', style: '[data-part=round] { opacity: 0 }' });
  const lines = await page.locator('[data-part=round]').innerText();
  return { name, image, narration: lines.replaceAll(/\n+/g, ' | ') };
}

async function saveSheets(page: Page, shots: readonly Shot[], prefix: string): Promise<void> {
  await page.setViewportSize({ width: 2_000, height: 500 });
  for (let sheet = 0; sheet * PICTURES_PER_SHEET < shots.length; sheet++) {
    const cells = shots
      .slice(sheet * PICTURES_PER_SHEET, (sheet + 1) * PICTURES_PER_SHEET)
      .map(({ name, image }) => `<div>${name}<img src="data:image/png;base64,${image.toString('base64')}"></div>`);
    await page.setContent(`<style>${SHEET_STYLE}</style>${cells.join('')}`);
    await page.screenshot({ path: `${prefix}-${sheet + 1}.png`, fullPage: true });
  }
  writeFileSync(`${prefix}.txt`, shots.map(({ name, narration }) => `${name}: ${narration}\n`).join(''));
}

/** `names` are core subjects, such as `raft`, or their scenarios, such as `raft/lease`. An empty list selects all. */
export async function saveContactSheets(folder: string, names: readonly string[]): Promise<void> {
  const core = await Promise.all(plugins.filter(({ name }) => CORE_SUBJECTS.includes(name)).map(({ load }) => load()));
  const listed = core.flatMap((plugin) =>
    listedScenarios(plugin)
      .filter(({ unlisted }) => !unlisted)
      .map(({ id }) => ({ plugin, id, selectors: [plugin.protocol.name, `${plugin.protocol.name}/${id}`] })),
  );
  const unknown = names.find((name) => !listed.some(({ selectors }) => selectors.includes(name)));
  if (unknown !== undefined) throw new Error(`${unknown} is neither a core subject nor one of their listed scenarios`);
  const chosen = listed.filter(({ selectors }) => names.length === 0 || selectors.some((one) => names.includes(one)));

  mkdirSync(folder, { recursive: true });
  await withSite(async (inPage) => {
    for (const plugin of new Set(chosen.map((one) => one.plugin))) {
      const shots: Shot[] = [];
      await inPage(async (page) => {
        await setUpAsNewUser(page, WINDOW);
        for (const one of chosen) if (one.plugin === plugin) shots.push(await shootMainEvent(page, plugin, one.id));
      });
      const prefix = join(folder, plugin.protocol.name);
      await inPage((page) => saveSheets(page, shots, prefix));
      console.log(`Saved ${prefix}-*.png, and the hidden sentences in ${prefix}.txt`);
    }
  });
}
