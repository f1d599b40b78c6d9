/** Plays comparisons as a user would, and prints their conclusions. */
import type { Lab } from '#app/lab.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import type { PairEnding } from '#app/play/compare/ending.ts';
import { LETTERS, SIDES } from '#app/play/compare/pair.ts';
import { forPartner } from '#app/play/compare/partners.ts';
import { playOrWait } from '#app/play/compare/play-or-wait.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { openReadyMadePair, readyMadePairs } from '#app/play/compare/suggestions.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { openCells } from '#app/tool-pages/experiments/open.ts';
import type { Cell, Suite } from '#app/tool-pages/experiments/suite.ts';
import { lockSuite } from '#app/tool-pages/lock-services/suite.ts';
import { replicationSuite } from '#app/tool-pages/replication/suite.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, presetNamed } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { choicesOf } from './experiment.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';

const MOST_PRESSES = 250;

const load = (name: string): Promise<ProtocolPlugin> => plugins.find((one) => one.name === name)!.load();

/**
 * `start` is `row ROW A B`, `pair subject/scenario`, a subject, or `subject/scenario`. A step is a number of presses, `all`,
 * `Card n1 write`, an action of `experiment.ts`, or `Compare` with a protocol, `off=RULE` or `SETTING=JSON`.
 */
export async function playComparison(start: string, steps: readonly string[]): Promise<Lab> {
  const lab = await open(start);
  for (const step of [...steps, 'all']) {
    const { branch, cursor } = lab.store.getState();
    const controller = controllerOf(lab);
    const [word = '', target = '', kind] = step.split(' ');
    if (/^(all|\d+)$/.test(word))
      for (let left = Number(word) || MOST_PRESSES; left > 0 && controller.canAdvance; left--) await controller.next();
    else if (word === 'Compare') await compare(lab, target);
    else if (word === 'Card')
      await controller.act(serverActions(branch, cursor, target).find((one) => one.kind === kind)!.choices);
    else await controller.act(await choicesOf(lab, step));
    await settled(lab);
  }
  return lab;
}

async function open(start: string): Promise<Lab> {
  const [name = '', id, a, b] = start.split(/[ /]/);
  if (name === 'pair') return openPair(await load(id!), a!);
  if (name !== 'row') {
    const plugin = await load(name);
    return idleLab(plugin, (id === undefined ? openingScenario(plugin) : presetNamed(plugin, id)!).scenario);
  }
  const cells = [await runCell(a!, id!), await runCell(b!, id!)] as const;
  const lab = await idleLab(cells[0].plugin, cells[0].scenario);
  await openCells(lab, ...cells, id!);
  return lab;
}

async function openPair(plugin: ProtocolPlugin, id: string): Promise<Lab> {
  const pair = readyMadePairs(plugin).find(({ preset }) => preset.id === id)!;
  const lab = await idleLab(plugin, pair.withRule);
  await openReadyMadePair(lab, plugin, pair);
  await playOrWait(lab);
  return lab;
}

async function runCell(system: string, row: string): Promise<Cell> {
  const suite: Suite = lockSuite.systems.some((one) => one === system) ? lockSuite : replicationSuite;
  const run = suite.run(await load(suite.protocolOf(system)), system, row);
  for (let next = run.next(); ; next = run.next()) if (next.done === true) return next.value;
}

async function compare(lab: Lab, other: string): Promise<void> {
  const { branch } = lab.store.getState();
  const { plugin, scenario } = branch;
  const [key = '', value] = other.split('=');
  if (value === undefined) await compareWith(lab, forPartner(branch, await load(key)));
  else {
    const change =
      key === 'off'
        ? { off: [...scenario.off, value] }
        : { config: { ...scenario.config, [key]: JSON.parse(value) as string } };
    await compareWith(lab, { plugin, scenario: { ...scenario, ...change } });
  }
  await playOrWait(lab);
}

export const endingOf = (lab: Lab): PairEnding | null => comparisonOf(lab).getState()!.store.getState().ending;

export function printEnding({ conclusions, steps, mismatches }: PairEnding): string {
  const columns = SIDES.flatMap((side) => {
    const { text, rank, facts } = conclusions[side];
    return [
      `${LETTERS[side]} [${rank}] ${text}`,
      ...facts.filter(({ isEssential }, index) => index < 2 || isEssential).map((fact) => `  ${fact.text}`),
      ...steps[side].map(({ at, title, request, notes }) => {
        const result = request === undefined ? '' : ` ${request.result} ${request.duration}`;
        return [`  ${at} ms: ${title}${result}`, ...notes].join(' · ');
      }),
    ];
  });
  return [...mismatches.map(({ text }) => text), ...columns].join('\n');
}
