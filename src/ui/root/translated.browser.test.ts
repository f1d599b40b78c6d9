/** Opens every part of the page in a pseudo-language that marks each text of a string table, and reports unmarked texts. */
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { openFragment } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { Lab } from '#app/lab.ts';
import type { OpenHost } from '#app/run/workers.ts';
import { followKey, openPanel, openPlan, placement, select } from '#app/tool-pages/placement/placement-store.ts';
import { lessonNamed } from '#app/learn/course/course.ts';
import { openLesson } from '#app/learn/open/lesson.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { EXAMPLES } from '#app/tool-pages/placement/examples.ts';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { loadLanguage, provideTranslations } from '#app/screen/languages.ts';
import { languageFor } from '#app/screen/preferences.ts';
import { DEFAULT_PREFERENCES, type Page } from '#app/state.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { parse, parsePlan } from '#model/text.ts';
import { linkId } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { all, button, clickAll, drawn, pageShown, seen, until } from '#testing/languages/page-walk.ts';
import { MARKED, markedTranslation } from '#testing/languages/pseudo-language.ts';
import { allDialogs, HISTORY, LOG, PAUSED_HOLDER, SUBPAGES } from '#testing/languages/translation-inputs.ts';
import { learnNames, allowTexts } from '#testing/languages/untranslated.ts';
import { exercisePageStrings } from '#ui/pages/course/exercises/strings/en.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { sample } from '#testing/vitest/sample.ts';
import { dividePanels, TERMS } from '#ui/run/panels/tabs.ts';
import { exploreStrings } from '#ui/pages/explore/strings/en.ts';
import { App } from './App.tsx';
import { navigationStrings } from './navigation/strings/en.ts';
import { pageNames } from './routes.ts';
import { shellStrings } from './strings/en.ts';
import { providePlugins } from '#ui/shared/loading/plugins.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import { worksheetStrings } from '#ui/pages/course/worksheet/strings/en.ts';
import '#ui/shared/theme/tokens.css';
import '#ui/shared/theme/page.css';

/** A generous timeout, because each test renders many pages. */
const LONG = 180_000;
vi.setConfig({ testTimeout: LONG });

const openHost: OpenHost = async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null });
let lab: Lab;
let remove: () => void;

// Pages and worksheets show the messages of any subject, whether or not an earlier test has opened it.
beforeAll(async () => {
  for (const plugin of await Promise.all(plugins.map(({ load }) => load()))) {
    const { scenario } = plugin.scenarios[0]!;
    learnNames(plugin, [...play(plugin.protocol, scenario, clockScheduler(scenario), 400)]);
  }
});

beforeEach(async () => {
  await page.viewport(1_600, 1_000);
  providePlugins(plugins);
  provideTranslations({ [MARKED]: async () => markedTranslation });
  await loadLanguage(MARKED);
  const plugin = await plugins[0]!.load();
  const { scenario, id } = plugin.scenarios[0]!;
  lab = new Lab(openHost, plugin, scenario, { scenarioId: id, language: MARKED });
  const element = document.createElement('div');
  document.body.append(element);
  const root = createRoot(element);
  root.render(createElement(LabContext, { value: lab }, createElement(App)));
  remove = () => {
    root.unmount();
    lab.dispose();
    element.remove();
  };
  await run(plugins[0]!.name, 150);
  lab.screen.drawers.setState({ timeline: true, timelineView: 'time' });
  await expect.element(page.getByRole('separator').first()).toBeVisible();
});

afterEach(() => {
  remove();
  seen.untranslated(); // Clears the findings for the next test.
});

/** Opens the first `length` events of a protocol's first scenario, or of a plan on the same cluster. */
async function run(protocol: string, length: number, plan?: string): Promise<void> {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  const { id, scenario: first } = plugin.scenarios[0]!;
  const scenario = plan === undefined ? first : { ...first, plan: parsePlan(plan) };
  const trace = { version: 1, scenario, script: [], length } as const;
  await lab.openShared(plugin, { trace, position: length, checksum: null }, id);
  learnNames(plugin, lab.store.getState().branch.moments);
  await drawn();
}

/** Opens every picture with its legend, and every tab. */
async function showAllPanels(): Promise<void> {
  const { plugin, branch, cursor } = lab.store.getState();
  const panels = viewOf(plugin, MARKED).panels(branch.moments[cursor]!, branch.checkStates[cursor]!.observed);
  const { pictures } = dividePanels(panels, panels[0], String);
  const tabs = (['steps', 'network', 'state', 'clients', 'laws', 'rules', 'settings'] as const).map((tab) => ({ tab }));
  for (const opened of [...[...pictures.map(({ id }) => id), TERMS, null].map((picture) => ({ picture })), ...tabs]) {
    lab.screen.drawers.setState(opened);
    await drawn();
    await clickAll('[data-part=tabs] [aria-pressed=false], [role=tabpanel] summary');
  }
}

test('the page uses the chosen language, or else the first available browser language', async () => {
  const browser = (...languages: readonly string[]) => languageFor(DEFAULT_PREFERENCES, languages);
  expect([browser('de', MARKED, 'en'), browser('de', 'en-GB'), browser()]).toEqual([MARKED, 'en', 'en']);
  expect(languageFor({ ...DEFAULT_PREFERENCES, language: MARKED }, ['en'])).toBe(MARKED);
  expect(document.documentElement.lang).toBe(MARKED);
  await button(navigationStrings[MARKED].menu).click();
  await page.getByRole('menuitemradio', { name: 'English', exact: true }).click();
  await until(() => expect(document.documentElement.lang).toBe('en'));
  expect(lab.store.getState().preferences.language).toBe('en');
  await expect.element(button(shellStrings.en.copyLink)).toBeVisible();
});

test('the panels and selections of every protocol are translated', async () => {
  for (const { name } of sample('translated panels', plugins, { oneIn: 30, always: (one) => one.name === 'raft' })) {
    seen.place = name;
    await run(name, 150);
    await showAllPanels();
    const { scenario, moments } = lab.store.getState().branch;
    const [first, second] = scenario.servers;
    const sent = moments.findLast(({ world }) => world.packets.length > 0)!.world;
    const called = moments.flatMap(({ effects }) => effects).find((effect) => effect.type === 'invoke');
    lab.select({ type: 'node', node: first! });
    await drawn();
    lab.screen.drawers.setState({ tab: 'state' }); // This tab shows the selection in full.
    for (const choose of [
      () => lab.select({ type: 'node', node: scenario.clients[0]! }),
      () => lab.select({ type: 'link', link: linkId(first!, second!) }),
      () => lab.select(called === undefined ? null : { type: 'operation', op: called.op }),
      () => lab.seek(sent.seq),
      () => lab.select({ type: 'packet', packet: sent.packets[0]!.id, seq: sent.packets[0]!.seq }),
    ]) {
      choose();
      await drawn();
    }
  }
  expect(seen.untranslated()).toEqual([]);
});

test('the lock view is translated, with two holders and a rejected write', async () => {
  seen.place = 'locks';
  for (const length of [34, 53]) {
    await run('row-lock', length, PAUSED_HOLDER);
    await until(() => expect(all('[data-kind=stale][role=img]')).toHaveLength(1));
    await showAllPanels();
    lab.screen.drawers.setState({ tab: null });
  }
  expect(seen.untranslated()).toEqual([]);
});

test('menus are translated on desktop and phone', async () => {
  const close = (): Promise<void> => userEvent.keyboard('{Escape}');
  seen.place = 'desk';
  lab.select({ type: 'node', node: 'n1' });
  await drawn();
  await clickAll('[aria-haspopup]', close);
  for (const element of all('main svg [role=button]').slice(0, 3)) {
    element.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX: 300, clientY: 300 }));
    await drawn();
    await close();
  }
  seen.place = 'phone';
  await page.viewport(390, 800);
  await drawn(10);
  await clickAll('[role=tab]');
  await clickAll('[aria-haspopup]', close);
  expect(seen.untranslated()).toEqual([]);
});

test('dialogs are translated', async () => {
  await lab.choose(parse('crash n2'));
  lab.seek(120);
  await drawn();
  await lab.choose(parse('pause n3'));
  const { packets } = lab.store.getState().branch.moments.findLast(({ world }) => world.packets.length > 0)!.world;
  for (const dialog of allDialogs(packets[0]!.id)) {
    seen.place = dialog.type;
    lab.openDialog(dialog);
    await expect.element(page.getByRole('dialog')).toBeVisible();
    await drawn(6);
    await clickAll('[role=dialog] summary');
    for (const field of all('[role=dialog] :is(input:not([type]), input[type=text], input[type=number], textarea)')) {
      if (field.matches('[readonly]')) continue;
      await userEvent.fill(field, field.matches('[type=number]') ? '-1' : '?');
      await drawn(1);
    }
    lab.openDialog(null);
    await drawn();
  }
  expect(seen.untranslated()).toEqual([]);
});

test('the comparison of two runs is translated', async () => {
  seen.place = 'comparison';
  await lab.choose(parse('crash n2'), 100);
  await compareWith(lab, lab.store.getState().branches[0]!);
  lab.screen.drawers.setState({ tab: 'table' });
  await expect.poll(() => all('[data-part=timeline] canvas').length, { timeout: LONG }).toBe(2);
  await comparisonOf(lab).getState()!.toFirstDifference();
  await drawn();
  await comparisonOf(lab).getState()!.keep(0);
  await drawn();
  expect(seen.untranslated()).toEqual([]);
});

test('model checking, its violations and random tests are translated', async () => {
  const strings = exploreStrings[MARKED];
  const job = () => exploration.store.getState().job;
  seen.place = 'every schedule';
  // Otherwise the page chooses the protocol in an effect, which resets the bounds that are set below.
  exploration.turnTo('raft');
  lab.openDialog({ type: 'search' });
  await expect.element(button(strings.start)).toBeVisible();
  exploration.change({ bounds: { timeouts: 1, crashes: 0 }, commands: [] });
  await drawn();
  await button(strings.start).click();
  await until(() => expect(job()?.status).toBe('done'));
  expect(job()).toMatchObject({ why: null, figures: { complete: true } });
  await drawn();
  await clickAll('[data-part=headline] button, [data-part=panel] > div > button, [data-page] [aria-pressed]');
  await button(strings.graph.draw).click();
  await until(() => expect(all('[role=application] circle').length).toBeGreaterThan(5));
  for (const state of document.querySelectorAll('[role=application] circle:nth-child(9n)')) {
    state.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await drawn(1);
  }
  await button(strings.forever.ask).click();
  await until(() => expect(job()?.forever).toBeTypeOf('object'));
  for (const kind of ['explore', 'fuzz'] as const) {
    seen.place = kind;
    exploration.turnTo('raft', ['vote-once']);
    exploration.change({ kind });
    await drawn();
    await exploration.start(lab.store.getState().plugin);
    await until(() => expect(job()?.status).toBe('done'));
    await until(() => expect(all('[data-page] li[data-kind=violation]')).not.toHaveLength(0));
    await drawn();
  }
  await button(strings.properties).click();
  exploration.change({ kind: 'explore', commands: ['nonsense'] });
  await drawn();
  expect(seen.untranslated()).toEqual([]);
});

test('every key placement example is translated', async () => {
  seen.place = 'placement';
  lab.openDialog({ type: 'placement' });
  for (const { id, plan } of sample('translated examples', EXAMPLES, {
    oneIn: 5,
    always: (one) => one.id === 'first',
  })) {
    seen.place = id;
    openPlan({ ...plan, keys: { kind: 'sequential', count: 200, seed: 1 } });
    followKey('key-1');
    select(plan.members[0]!.id);
    await until(() => expect(placement.getState()).toMatchObject({ working: false, answer: expect.anything() }));
    await drawn();
    for (const panel of ['follow', 'all', ...(id === 'first' || id === 'racks' ? ['figures', null] : [])]) {
      openPanel(panel);
      await drawn();
    }
    if (id === 'first') await clickAll('[data-page] [data-part=headline] button');
  }
  expect(seen.untranslated()).toEqual([]);
});

test('the list of lessons and a lesson’s question are translated', async () => {
  seen.place = 'lessons';
  lab.openDialog({ type: 'learn' });
  await until(() => expect(document.querySelector('a[href^="#lesson="]')).not.toBeNull());
  await drawn();
  await openLesson(lab, plugins, lessonNamed('no-vote')!, { atQuestion: true });
  await until(() => expect(document.querySelector('[data-step=question]')).not.toBeNull());
  await drawn();
  controllerOf(lab).guide!.end();
  expect(seen.untranslated()).toEqual([]);
});

test('pictures, worksheets and the presentation are translated', async () => {
  const readPictures = async (count: number): Promise<void> => {
    const pictures = () => all('[role=dialog] img[src^="data:image/svg"]') as HTMLImageElement[];
    await until(() => expect(pictures().length).toBeGreaterThanOrEqual(count));
    for (const picture of pictures()) seen.seePicture(picture);
  };
  const choose = async (select: string, value: string): Promise<void> => {
    await userEvent.selectOptions(document.querySelector(`${select}:has(option[value="${value}"])`)!, value);
    await drawn();
  };
  seen.place = 'picture';
  lab.openDialog({ type: 'picture', parts: 'timeline' });
  await readPictures(1);
  await choose('[role=dialog] select', 'diagram');
  lab.openDialog(null);
  await drawn();
  lab.openDialog({ type: 'picture' });
  await readPictures(1);
  await choose('[role=dialog] select', 'gif');
  seen.place = 'worksheet';
  lab.openDialog({ type: 'learn', path: 'teachers' });
  await button(worksheetStrings[MARKED].button).click();
  await readPictures(2);
  for (const id of ['figure-7', 'adding-a-node']) {
    await choose('[role=dialog] select', id);
    await readPictures(2);
  }
  seen.place = 'presentation';
  lab.openDialog(null);
  lab.screen.store.setState({ presenting: true });
  await button(shellStrings[MARKED].results).click();
  await drawn();
  expect(seen.untranslated()).toEqual([]);
});

test('a link to a lesson may name a language; an unknown one is ignored', async () => {
  for (const [asked, used] of [
    ['xx', MARKED],
    ['en', 'en'],
    [MARKED, MARKED],
  ]) {
    await openFragment(lab, plugins, `#lesson=no-vote&lang=${asked}`);
    expect(lab.store.getState()).toMatchObject({ language: used, problem: null, preferences: { language: null } });
    const { guide } = controllerOf(lab).guide!;
    expect(guide.question!.ask.startsWith('⟦')).toBe(used === MARKED);
  }
});

test('the bar of a challenge is translated', async () => {
  seen.place = 'challenge';
  await openFragment(lab, plugins, '#challenge=first-leader');
  await until(() => expect(all('[data-phase=task]')).toHaveLength(1));
  await button(exercisePageStrings[MARKED].bar.hint).click();
  await lab.choose(parse('fire n3 election'));
  await lab.run.reach(100);
  await until(() => expect(all('[data-phase=ended]')).toHaveLength(1));
  expect(seen.untranslated()).toEqual([]);
});

test('the views of valid and invalid histories and traces are translated', async () => {
  const open = async (place: string, content: string): Promise<void> => {
    seen.place = place;
    await openFileText(lab, plugins, content, '1');
    await pageShown();
    await drawn(12);
  };
  allowTexts('read', 'write');
  await open('history', HISTORY);
  await clickAll('[data-page] li button, [data-page] button[aria-pressed]');
  await open('bad history', HISTORY.replace(':ok', ':strange'));
  await open('trace', LOG);
  await userEvent.keyboard('{ArrowRight}{ArrowRight}');
  await clickAll('[data-page] section button, [data-page] form button');
  await open('bad trace', LOG.replace('{"n1":2}', '{"n1":7}'));
  expect(seen.untranslated()).toEqual([]);
});

test('every page, the event table and error messages are translated', async () => {
  allowTexts('lb1', 'monitor'); // These are names of the store's nodes.
  const pages = [...pageNames.map((name): Page => ({ type: name })), ...SUBPAGES];
  for (const { type, path = '' } of sample('translated pages', pages, { oneIn: 3, name: JSON.stringify })) {
    seen.place = `${type} ${path}`;
    lab.openDialog({ type, path });
    await pageShown();
    if (type === 'load' || type === 'store')
      await until(() => expect(document.querySelector('[data-checksum]')).not.toBeNull());
    if (type === 'locks' || type === 'replication')
      await until(() => expect(document.querySelector('table[aria-busy=false]')).not.toBeNull());
    if (type === 'pipeline') await until(() => expect(document.querySelector('[data-good]')).not.toBeNull());
    await drawn(20);
  }
  lab.openDialog(null);
  seen.place = 'table';
  lab.timeline.setState({ shows: 'table' });
  await drawn(10);
  for (const [place, wrong] of [
    ['choice', () => lab.choose(parse('crash n9'))],
    ['link', () => openFragment(lab, plugins, '#s=1.xyz')],
    ['file', () => openFileText(lab, plugins, '{"consensusLab": 1}', '1')],
  ] as const) {
    seen.place = place;
    lab.showProblem(null);
    await wrong();
    await expect.element(page.getByRole('alert').first()).toBeVisible();
  }
  expect(seen.untranslated()).toEqual([]);
});
