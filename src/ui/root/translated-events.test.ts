/**
 * Explains and exports runs in the pseudo-language of translated.browser.test.ts, and reports unmarked texts.
 * @module-tag slow
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { runOf } from '#app/site/exports/events.ts';
import { loadSource } from '#app/play/diagram/source.ts';
import { mermaidByRound } from '#app/site/exports/mermaid-rounds.ts';
import { mermaid } from '#app/site/exports/mermaid.ts';
import { text } from '#app/site/exports/text.ts';
import { extend, firstBranch } from '#app/run/branch.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { addLanguage } from '#model/language.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { MARKED, markedTranslation, textsGiven } from '#testing/languages/pseudo-language.ts';
import { SeenTexts } from '#testing/languages/seen-texts.ts';
import { EVERYTHING } from '#testing/languages/translation-inputs.ts';
import { learnNames } from '#testing/languages/untranslated.ts';
import { sample } from '#testing/vitest/sample.ts';
import { nowOf } from '#ui/run/now.ts';
import { describeMoment } from '#ui/run/panels/why/describe-moment.ts';

const EVENTS = 400;

addLanguage(MARKED, markedTranslation);

beforeAll(() => {
  textsGiven.clear(); // Test files share their modules.
  vi.stubGlobal('location', { origin: 'https://lab.example' });
});
afterAll(() => void vi.unstubAllGlobals());

test.each(sample('translated events', plugins, { oneIn: 5, always: ({ name }) => name === 'raft' }))(
  '$name translates every event’s explanation and its exports',
  async ({ name, load }) => {
    const seen = new SeenTexts();
    seen.place = name;
    const plugin = await load();
    const { scenario: first } = plugin.scenarios[0]!;
    const scenario = name === 'raft' ? { ...first, plan: parsePlan(EVERYTHING) } : first;
    const branch = firstBranch(plugin, scenario);
    for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), EVENTS))
      if (moment.choice !== null) extend(branch, moment);
    learnNames(plugin, branch.moments);
    for (const { world } of branch.moments) {
      const { said, notes, sent, lost, changes } = describeMoment(nowOf(branch, world.seq), MARKED);
      for (const one of [said, ...notes]) seen.see(`${one.title} ${one.text ?? ''}`, 'why');
      for (const line of [...sent, ...lost, ...(changes ?? [])]) seen.see(line, 'why');
    }
    const exported = runOf(plugin, scenario, branch.moments, MARKED);
    for (const line of text(exported)) seen.see(line, 'line');
    for (const line of [...mermaid(exported), ...mermaidByRound(exported, await loadSource(branch, MARKED))])
      seen.see(
        line.replace(/-x|->>|--\)|:wrap/, ' ').replace(/^sequence.*|^ *(?:actor|participant|Note over) /, ''),
        'line',
      );
    expect(seen.untranslated()).toEqual([]);
  },
);

test('a text from outside the string tables is reported', () => {
  const seen = new SeenTexts();
  seen.see('⟦n1 crashes⟧ without a warning', 'why');
  expect(seen.untranslated()).toEqual([expect.stringContaining('without a warning')]);
});
