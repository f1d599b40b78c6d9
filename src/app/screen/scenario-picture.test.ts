/** @module-tag slow */
import { afterEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { showPictureOfLink } from '#app/site/address/screen-place.ts';
import { startAgain } from '#app/site/address/start-again.ts';
import { summarise } from '#app/site/web-page/summary.ts';
import { plugins } from '#protocols/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { panelIdsIn, scenarioPictureOf } from './scenario-picture.ts';

const PICTURE = 'panels.logs.costs';
const plain = presetOf(twoPhase, 'one-transaction');
const preset = presetOf(twoPhase, 'presumed-commit');
const pictureOf = (lab: Lab): string | null => lab.screen.drawers.getState().picture;

afterEach(() => void vi.unstubAllGlobals());

async function open(link = `#/two-phase/${preset.id}`): Promise<Lab> {
  const lab = await idleLab(twoPhase, plain.scenario);
  expect(await openFragment(lab, plugins, link)).toBe(true);
  expect(lab.store.getState().problem).toBeNull();
  return lab;
}

test.for(plugins)('the panels that the scenarios of $name list exist from start to end', async ({ load }) => {
  const plugin = await load();
  for (const { id, scenario, panels } of plugin.scenarios) {
    if (panels === undefined) continue;
    expect(panelIdsIn(scenarioPictureOf({ plugin, original: { scenarioId: id, scenario } })), id).toEqual(panels);
    const branch = playedBranch(plugin, id);
    const started = branch.moments.findLastIndex(({ world }) => world.now === 0);
    for (const seq of [started, branch.moments.length - 1]) {
      const ids = panelsOf(branch, seq, 'en').map((panel) => panel.id);
      expect(ids, `${id} at event ${seq}`).toEqual(expect.arrayContaining([...panels]));
    }
  }
});

test('a scenario opens with its picture, which the next scenario does not inherit', async () => {
  const lab = await open();
  expect(pictureOf(lab)).toBe(PICTURE);
  await beginScenario(lab, twoPhase, plain);
  expect(pictureOf(lab)).toBeNull();
  await beginScenario(lab, twoPhase, preset);
  expect(pictureOf(lab)).toBe(PICTURE);
});

test.for([PICTURE, null])('a link, Start again and Undo keep the picture %s', async (picture) => {
  const lab = await open();
  await goTo(lab, 200);
  lab.screen.drawers.setState({ picture });
  expect(pictureOf(await open(`#${(await linkTo(lab)).fragment}`))).toBe(picture);
  await startAgain(lab, plugins);
  expect(pictureOf(lab)).toBe(picture);
  lab.undo();
  await settled(lab);
  expect(pictureOf(lab)).toBe(picture);
});

test.for([false, true])('only a link without open= gets the scenario’s picture (small window: %s)', async (matches) => {
  vi.stubGlobal('matchMedia', () => ({ matches }));
  const run = `#${(await linkTo(await open())).fragment.replace(/&open=.*/, '')}`;
  const lab = await open(`${run}&open=none`);
  expect(pictureOf(lab)).toBeNull();
  await openFragment(lab, plugins, run);
  expect(pictureOf(lab)).toBe(PICTURE);
});

test.for(['lesson', 'exercise', 'ask'])('a link with %s= shows the main picture', async (name) => {
  const lab = await open();
  showPictureOfLink(lab, new URLSearchParams({ [name]: '' }));
  expect(pictureOf(lab)).toBeNull();
});

test('a comparison keeps the picture, unless the other run has another protocol', async () => {
  const lab = await open();
  await compareWith(lab, { plugin: twoPhase, scenario: plain.scenario });
  expect(pictureOf(lab)).toBe(PICTURE);
  await compareWith(lab, { plugin: threePhase, scenario: threePhase.scenarios[0]!.scenario });
  expect(pictureOf(lab)).toBeNull();
});

test('a saved page that opens at its result shows the scenario’s picture', async () => {
  const options = { plugins, fragment: '#s=', language: 'en', note: '', opensAtResult: true } as const;
  const { summary } = await summarise([playedBranch(twoPhase, preset.id)], options);
  expect(summary).toContain(`open=conclusion.picture-${PICTURE}"`);
});
