/** Saves pictures of the scenarios' main events with the narration hidden, to check whether each one shows its point. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { withSite } from '#bench/site.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { listedScenarios, type ScenarioPreset } from '#model/scenario-preset.ts';
import { scenarioMenu } from '#model/scenario-menu.ts';
import { plugins } from '#protocols/index.ts';
import { importSubject } from '#protocols/subjects.ts';
import { CORE_SUBJECTS } from '#testing/walk/actions.ts';
import { openRun, setUpAsNewUser, waitUntilIdle } from './page-steps.ts';
import { findTellingEvent, MAX_PRESSES } from './telling-event.ts';

const WINDOW = { width: 1_366, height: 768 };
const PICTURES_PER_SHEET = 6;
const SHEET_STYLE = `
  body { display: grid; grid-template-columns: 1fr 1fr; gap: 8px; background: #333; color: #fff; font: 18px sans-serif }
  img { display: block; width: 100% }`;

interface Shot {
  readonly name: string;
  readonly image: Buffer;
  /** Why this event was chosen, and what the page says about it. */
  readonly narration: string;
  /** The zoom at which the main picture is drawn. Below 1, its text has shrunk to fit. */
  readonly scale: number;
}

async function shootMainEvent(page: Page, plugin: ProtocolPlugin, preset: ScenarioPreset): Promise<Shot> {
  const { id } = preset;
  const name = `${plugin.protocol.name}/${id}`;
  const { seq: stop, reason } = await findTellingEvent(plugin, preset);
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
  const narration = page.locator('[data-part=round]');
  // The page's content security policy would block a style sheet that hides the narration.
  const image = await page.screenshot({ animations: 'disabled', mask: [narration], maskColor: '#888' });
  const lines = `${reason} | ${await narration.innerText()}`;
  const zooms = await page
    .locator('[data-fitted] [style*=zoom]')
    .evaluateAll((all) => all.map((one) => Number((one as HTMLElement).style.zoom)));
  return { name, image, narration: lines.replaceAll(/\n+/g, ' | '), scale: Math.min(1, ...zooms) };
}

const captionOf = ({ name, scale }: Shot): string =>
  scale < 1 ? `${name} (text shrunk to ${Math.round(100 * scale)}%)` : name;

async function saveSheets(page: Page, shots: readonly Shot[], prefix: string): Promise<void> {
  await page.setViewportSize({ width: 2_000, height: 500 });
  for (let sheet = 0; sheet * PICTURES_PER_SHEET < shots.length; sheet++) {
    const cells = shots
      .slice(sheet * PICTURES_PER_SHEET, (sheet + 1) * PICTURES_PER_SHEET)
      .map((shot) => `<div>${captionOf(shot)}<img src="data:image/png;base64,${shot.image.toString('base64')}"></div>`);
    await page.setContent(`<style>${SHEET_STYLE}</style>${cells.join('')}`);
    await page.screenshot({ path: `${prefix}-${sheet + 1}.png`, fullPage: true });
  }
  writeFileSync(`${prefix}.txt`, shots.map((shot) => `${captionOf(shot)}: ${shot.narration}\n`).join(''));
}

/** All listed scenarios of a core subject, and the featured ones of any other. */
async function usualScenarios(plugin: ProtocolPlugin): Promise<readonly ScenarioPreset[]> {
  const { name } = plugin.protocol;
  const isListed = ({ unlisted }: ScenarioPreset): boolean => !unlisted;
  if (CORE_SUBJECTS.includes(name)) return listedScenarios(plugin).filter(isListed);
  return scenarioMenu(plugin.scenarios, await importSubject(name), isListed).featured;
}

/** `name` is a subject, such as `raft`, or any scenario, such as `raft/lease`. */
async function scenariosNamed(name: string) {
  const [subject, id] = name.split('/');
  const plugin = await plugins.find((source) => source.name === subject)?.load();
  const presets =
    plugin && (id === undefined ? await usualScenarios(plugin) : plugin.scenarios.filter((one) => one.id === id));
  if (!presets?.length) throw new Error(`${name} is neither a subject nor a scenario, such as raft or raft/lease`);
  return presets.map((preset) => ({ plugin: plugin!, preset }));
}

/** An empty list of names selects all subjects. */
export async function saveContactSheets(folder: string, names: readonly string[]): Promise<void> {
  const wanted = names.length > 0 ? names : plugins.map(({ name }) => name);
  const chosen = (await Promise.all(wanted.map(scenariosNamed))).flat();
  mkdirSync(folder, { recursive: true });
  await withSite(async (inPage) => {
    for (const plugin of new Set(chosen.map((one) => one.plugin))) {
      const shots: Shot[] = [];
      await inPage(async (page) => {
        await setUpAsNewUser(page, WINDOW);
        for (const one of chosen) if (one.plugin === plugin) shots.push(await shootMainEvent(page, plugin, one.preset));
      });
      const prefix = join(folder, plugin.protocol.name);
      await inPage((page) => saveSheets(page, shots, prefix));
      console.log(`Saved ${prefix}-*.png, and the hidden sentences in ${prefix}.txt`);
      for (const shot of shots) if (shot.scale < 1) console.log(`  ${captionOf(shot)}`);
    }
  });
}
