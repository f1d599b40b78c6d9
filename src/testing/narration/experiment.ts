/** Makes a user's clicks in a subject's first story, and steps on to the conclusion. */
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { loseLastMessages } from '#app/play/stepping/lose-messages.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import { trafficChoices } from '#app/play/stepping/traffic-toggle.ts';
import { momentOf } from '#app/state.ts';
import { isolate } from '#kernel/partitions.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';

export const ALL_ROUNDS = 40;

/**
 * A number is that many presses of Next round, and `500ms` lets that time pass. `Traffic`, `Heal`, `Lose` and `Isolate n1` are
 * buttons. Any other text is a choice, in which `n1>n2` is the held or else the latest message on that link.
 */
export type Step = number | string;

export async function runExperiment(
  plugin: ProtocolPlugin,
  steps: readonly Step[],
  scenario = openingScenario(plugin).scenario,
): Promise<Lab> {
  const lab = await idleLab(plugin, scenario);
  for (const step of [...steps, ALL_ROUNDS]) {
    if (typeof step === 'number') await pressNextRound(lab, step);
    else if (step === 'Lose') await loseMessages(lab);
    else if (/^\d+ms$/.test(step)) await goTo(lab, lab.store.getState().time + Number.parseInt(step));
    else
      for (const choice of await choicesOf(lab, step))
        if (!(await lab.choose(choice))) throw new Error(`“${step}” was refused.`);
  }
  return lab;
}

async function pressNextRound(lab: Lab, presses: number): Promise<void> {
  const controller = controllerOf(lab);
  for (let left = presses; left > 0 && !controller.isConcluded; left--)
    await nextRound(controller, { isAnimated: false });
}

async function loseMessages(lab: Lab): Promise<void> {
  const { branch, cursor } = lab.store.getState();
  await loseLastMessages(controllerOf(lab), (await readingOf(branch, 'en')).latest(branch, cursor)!.round);
}

export async function choicesOf(lab: Lab, step: string): Promise<readonly Choice[]> {
  const { branch, cursor } = lab.store.getState();
  const { world } = momentOf(lab.store.getState());
  const [button, node] = step.split(' ');
  if (button === 'Traffic') return trafficChoices(await readingOf(branch, 'en'), branch, cursor);
  if (button === 'Heal') return allRepairsAt(branch, cursor);
  if (button === 'Isolate') return [isolate(Object.keys(world.nodes), node!)];
  const messageOn = (link: string): string => {
    const packets = world.packets.filter(({ from, to }) => `${from}>${to}` === link);
    return (packets.find(({ held }) => held) ?? packets.at(-1)!).id;
  };
  return [parse(step.replace(/[nc]\d>n\d$/, messageOn))];
}
