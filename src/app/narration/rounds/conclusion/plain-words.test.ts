/**
 * In the five core subjects and the lock services, a failure leads with its harm, and never with the checker's sentence.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { failureText } from '#app/narration/verdicts/outcome.ts';
import type { Branch } from '#app/run/branch.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { loadConclusions } from './conclude.ts';

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const chosen = plugins.filter(({ name }) => CORE.includes(name) || /lock$|chubby/.test(name));
const subjects = await Promise.all(chosen.map(async ({ name, load }) => [name, await load()] as const));

async function expectPlainHeadline(branch: Branch): Promise<void> {
  const { plugin, scenario, moments } = branch;
  const event = moments.length - 1;
  const conclusions = await loadConclusions(await loadVoice(plugin, scenario, 'en'));
  const { text } = conclusions.at(branch, event, { name: '', text: '' }).conclusion;
  const sentences = outcomeAt(branch, event, 'en').results.flatMap((one) => failureText(plugin, 'en', one) ?? []);
  expect(sentences.map((one) => nameOperations(one, branch, event, 'en'))).not.toContain(text);
  expect(text).not.toMatch(/undefined|null|NaN|\[object/);
}

describe.each(subjects)('%s', (name, plugin) => {
  const ids = plugin.scenarios.filter(({ violates }) => violates !== null).map(({ id }) => id);
  test.each(sample(`plain words in ${name}`, ids, { oneIn: 8, groups: () => [name] }))('tells the harm of %s', (id) =>
    expectPlainHeadline(playedBranch(plugin, id)),
  );
});

describe.each(subjects.filter(([name]) => CORE.includes(name)))('%s', (name, plugin) => {
  const { id, scenario } = openingScenario(plugin);
  const disturb = (off: readonly string[], ...lines: readonly string[]): Branch =>
    playedBranch(plugin, id, { off, plan: [...scenario.plan, ...parsePlan(lines.join('\n'))], until: 4_000 });
  const request = `request c1>n1 ${name === 'paxos' ? 'propose cake' : 'put x 2'}`;

  test('has plain words for every property', async () => {
    const concluder = await (await loadVoice(plugin, scenario, 'en')).roundTable!.concluder!();
    const harms = concluder.harmsIn!({ failures: [] } as never);
    const missing = plugin.properties.filter((one) => one.kind === 'always' && !(one.name in harms));
    // Paxos always tells these two in statements of its own.
    expect(missing.map((one) => one.name)).toEqual(name === 'paxos' ? ['Agreement', 'DecidedInTime'] : []);
  });

  test.each(['n2', 'n2,n3'])('tells the harm of replacing the disk of %s', (nodes) => {
    const restarts = nodes.split(',').map((node) => `2100ms restart ${node} empty`);
    return expectPlainHeadline(disturb(scenario.off, `2s crash ${nodes}`, ...restarts, `3s ${request}`));
  });

  const rules = plugin.rules.map((rule) => rule.id);
  test.each(sample(`plain words without rules of ${name}`, rules, { oneIn: 10, groups: () => [name] }))(
    'tells any harm of a restart without the rule %s',
    (rule) => expectPlainHeadline(disturb([rule], `2s ${request}`, '2050ms crash n1,n3', '2600ms restart n1,n3')),
  );
});
