/** Checks for every guide with a question that nothing on the page reveals the answer while the question is open. */
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { cutAfter, firstBranch, type Branch } from '#app/run/branch.ts';
import { lookAhead, type Forecast } from '#app/learn/guide/look-ahead.ts';
import { parsePlace } from '#app/learn/guide/place.ts';
import { startGuide } from '#app/learn/open/guide.ts';
import { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide, Question } from '#model/story/guide.ts';
import { plugins } from '#protocols/index.ts';
import { groupOfSubject } from '#testing/subjects/subject-group.ts';
import { sample } from '#testing/vitest/sample.ts';
import { nowOf } from '#ui/run/now.ts';
import { describeMoment } from '#ui/run/panels/why/describe-moment.ts';
import { App } from '#ui/root/App.tsx';
import { providePlugins } from '#ui/shared/loading/plugins.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import '#ui/shared/theme/tokens.css';
import '#ui/shared/theme/page.css';

let lab: Lab;

beforeAll(async () => {
  await page.viewport(1_440, 900);
  providePlugins(plugins);
  const plugin = await plugins[0]!.load();
  lab = new Lab(
    async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
    plugin,
    plugin.scenarios[0]!.scenario,
    {},
  );
  const element = document.createElement('div');
  document.body.append(element);
  createRoot(element).render(createElement(LabContext, { value: lab }, createElement(App)));
});
afterAll(() => lab.dispose());

/**
 * Returns all visible text outside the guide and the live region. A rule that is off is the question's premise, so its
 * label is left out too. A canvas counts as the word "canvas".
 */
function shown(): string {
  const words: string[] = [];
  for (const element of document.body.querySelectorAll('*')) {
    if (
      element.closest('[data-phase], [data-part=announcer], [data-part=rules-off], script, style') !== null ||
      !element.checkVisibility({ visibilityProperty: true })
    )
      continue;
    words.push(...['aria-label', 'aria-description', 'title'].map((name) => element.getAttribute(name) ?? ''));
    words.push(...[...element.childNodes].filter((node) => node instanceof Text).map(({ data }) => data));
    if (element instanceof HTMLCanvasElement) words.push('canvas');
  }
  return words.filter(Boolean).join('\n').toLowerCase();
}

/** What the live region says apart from the guide's own lines, which it repeats after a moment. */
function announcedBesidesGuide(): string {
  return [...document.querySelectorAll('[data-phase] :is(p, h3)')]
    .reduce(
      (text, line) => text.replace(line.textContent.trim(), ''),
      document.querySelector('[data-part=announcer]')!.textContent,
    )
    .trim();
}

/**
 * Returns the parts of a text that reveal the answer: the scenario's title, descriptions of its events, the violated
 * properties, and the right option (unless another option is visible too).
 */
function givenAway(text: string, { options }: Question, { option, seq }: NonNullable<Forecast['answer']>, run: Branch) {
  const { properties, scenarios, name } = run.plugin.strings.en;
  const plain = (words: string) =>
    ` ${words
      .toLowerCase()
      .replace(/[^\p{L}\d]+/gu, ' ')
      .trim()} `;
  const all = plain(text).replaceAll(plain(name), ' ');
  const stands = (words: string) => all.includes(plain(words));
  const { notes, said } = describeMoment(nowOf(run, seq), 'en');
  const { violated } = run.checkStates[seq]!;
  const events = [
    scenarios[lab.store.getState().scenarioId!]!.title,
    said.title,
    ...notes.map(({ title }) => title),
    ...violated.map(({ property }) => properties[property]!.title),
  ];
  const answers = options.map((one) =>
    'say' in one && !/^(yes|no)$/i.test(one.say) && stands(one.say) ? one.say : '',
  );
  const named = answers[option] !== '' && answers.filter(Boolean).length === 1;
  return [...events.filter(stands), ...(named ? [answers[option]!] : []), ...(stands('canvas') ? ['canvas'] : [])];
}

/** Returns the run up to the answer, and the position at which the question is asked. */
function answered(plugin: ProtocolPlugin, { scenario, until }: ScenarioPreset, { stops, question }: Guide) {
  const start = firstBranch(plugin, scenario);
  const looking = lookAhead(start, 0, { stops, next: 0, question: question! }, until + 6_000);
  let step = looking.next();
  while (step.done !== true) step = looking.next();
  const { arrivals, answer } = step.value;
  return { asked: arrivals.find(({ index }) => index === question!.before - 1)?.seq ?? 0, answer: answer! };
}

const SUBJECTS = sample('questions', plugins, { oneIn: 20, groups: ({ name }) => [groupOfSubject(name)] });

test.each(SUBJECTS)('questions about $name', { timeout: 120_000 }, async ({ name, load }) => {
  const plugin = await load();
  const found: Record<string, readonly string[]> = {};
  let hasControl = false;
  const guides = Object.entries((await plugin.guides!()).en).filter(([, { question }]) => question !== undefined);
  for (const [id, guide] of sample(`questions about ${name}`, guides, { oneIn: 8 })) {
    const preset = plugin.scenarios.find((other) => other.id === id)!;
    const { asked, answer } = answered(plugin, preset, guide);
    const trace = { version: 1, scenario: preset.scenario, script: [], length: answer.seq } as const;
    lab.screen.drawers.setState({ timeline: false, tab: null });
    // Simulate a user who went past the question and came back.
    await lab.openShared(plugin, { trace, position: asked, checksum: null }, id);
    const { branch } = lab.store.getState();
    const player = await startGuide(lab, parsePlace(id));
    await vi.waitFor(
      () =>
        expect(document.querySelector('[data-phase]')?.textContent).toContain(player!.store.getState().question!.ask),
      { timeout: 20_000 },
    );
    lab.screen.drawers.setState({ timeline: true, timelineView: 'time', tab: 'laws' });
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const run = cutAfter(branch, answer.seq);
    const away = givenAway(shown(), guide.question!, answer, run);
    if (away.length > 0) found[id] = away;
    await expect.poll(announcedBesidesGuide).toBe('');
    if (hasControl) continue; // One control is enough, and drawing the drawers is expensive.
    // Without the question, the same moment shows the scenario's title and the drawers.
    player!.end();
    await vi.waitFor(() => expect(document.querySelector('[data-part=timeline] canvas')).not.toBeNull(), {
      timeout: 20_000,
    });
    expect(givenAway(shown(), guide.question!, answer, run)).toEqual(
      expect.arrayContaining([run.plugin.strings.en.scenarios[id]!.title, 'canvas']),
    );
    const planted = {
      ...guide.question!,
      options: guide.question!.options.map((one, i) => ({ ...one, say: `Option ${i}` })),
    };
    expect(givenAway(`It is option ${answer.option}.`, planted, answer, run)).toEqual([`Option ${answer.option}`]);
    hasControl = true;
  }
  expect(found).toEqual({});
  expect(hasControl, 'the page as it is without a question').toBe(true);
  expect(guides).not.toEqual([]);
});
