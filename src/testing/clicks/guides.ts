/** Makes a click during a guide or a lesson, in a real lab, and checks what the guide says and offers afterwards. */
import type { Lab } from '#app/lab.ts';
import { startGuide } from '#app/learn/open/guide.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import { openFragment } from '#app/site/address/address.ts';
import { momentOf } from '#app/state.ts';
import { isolate } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import type { Choice } from '#model/choice.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import { print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';

const MOST_PRESSES = 30;
/** Larger clusters, such as the store, are represented by this many servers. */
const MOST_SERVERS = 7;

export interface GuideClick {
  readonly name: string;
  readonly address: string;
  /** The number of presses before the click. */
  readonly presses: number;
  readonly isAtTask: boolean;
  readonly choices: readonly Choice[];
}

async function open(address: string): Promise<Lab> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  await openFragment(lab, plugins, address);
  // Some guides open only from older links.
  if (controllerOf(lab).guide === null) await startGuide(lab);
  return lab;
}

const phaseOf = (lab: Lab) => controllerOf(lab).guide!.store.getState().phase;

/** Every fault, lost message and action of a card, at every screen of the guide. */
export async function clicksIn(address: string): Promise<readonly GuideClick[]> {
  const lab = await open(address);
  const clicks: GuideClick[] = [];
  for (let presses = 0; phaseOf(lab) !== 'ended'; presses += 1) {
    const { branch, cursor, plugin } = lab.store.getState();
    const { world } = branch.moments[cursor]!;
    const { servers } = branch.scenario;
    const all = servers
      .filter((_, index) => index % Math.ceil(servers.length / MOST_SERVERS) === 0)
      .flatMap((node): (readonly Choice[])[] => [
        ...(['crash', 'pause', 'restart', 'resume'] as const).map((type) => [{ type, node }]),
        [isolate(Object.keys(world.nodes), node)],
        ...serverActions(branch, cursor, node).flatMap(({ choices, refused }) => (refused === null ? [choices] : [])),
      ])
      .concat(world.packets.map(({ id }) => [{ type: 'drop', packet: id }]));
    for (const choices of all) {
      if (refusal(branch.scenario, world, choices[0]!, plugin.protocol) !== null) continue;
      const name = `${choices.map((choice) => print(choice)).join('; ')} after ${presses} presses`;
      clicks.push({ name, address, presses, isAtTask: phaseOf(lab) === 'task', choices });
    }
    await pressOn(lab);
  }
  lab.dispose();
  return clicks;
}

/** Returns the mistakes. `plant` lets a test break the lab just before the click. */
export async function inspectGuide(click: GuideClick, plant?: (lab: Lab) => void): Promise<readonly string[]> {
  const lab = await open(click.address);
  const player = controllerOf(lab).guide!;
  for (let press = 0; press < click.presses; press += 1) await pressOn(lab);
  plant?.(lab);
  await lab.chooseAll(click.choices);
  await player.ready();
  const { acted, task } = player.standing;
  const isAccepted = click.isAtTask && (acted || player.store.getState().offers.some(({ left }) => left !== undefined));
  const mistakes = isAccepted ? [] : await followDetour(lab);
  if (isAccepted && !player.guide.tasks[task]!.solution.includes(click.choices.at(-1)!.type))
    mistakes.push('the task accepts another kind of action');
  if (phaseOf(lab) === 'elsewhere') {
    player.back();
    while (player.acting) await settled(lab);
  }
  for (let press = 0; press < 2 * MOST_PRESSES && phaseOf(lab) !== 'ended'; press += 1) await pressOn(lab);
  const { problem } = lab.store.getState();
  if (problem !== null || phaseOf(lab) !== 'ended')
    mistakes.push(`the guide cannot be finished: ${problem?.title ?? phaseOf(lab)}`);
  lab.dispose();
  return mistakes;
}

/** The scenario's own planned actions restart the count of presses. */
async function followDetour(lab: Lab): Promise<string[]> {
  const controller = controllerOf(lab);
  const planned = (): number => momentOf(lab.store.getState()).world.planned;
  for (let presses = 0; !controller.isConcluded; presses += 1) {
    const caption = controller.guide!.captionAt(lab.store.getState().cursor);
    if (caption !== null) return [`a caption follows the click: ${caption.say}`];
    if (presses === MOST_PRESSES) return ['there is no conclusion'];
    const before = planned();
    await nextRound(controller, { isAnimated: false });
    if (planned() > before) presses = -1;
  }
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const { conclusion } = (await conclusionsOf(reading)).at(branch, cursor, reading.ending(branch, cursor)!);
  return disagreements(lab, conclusion);
}

/** Compares the headline's claims about violations, leaders and crashed nodes with the state on screen. */
export function disagreements(lab: Lab, { text, rank }: Pick<Conclusion, 'text' | 'rank'>): string[] {
  const { branch, cursor, plugin } = lab.store.getState();
  const { nodes } = branch.moments[cursor]!.world;
  const named = (claim: string) =>
    [...text.matchAll(new RegExp(`\\b([a-z]+\\d\\w?) (?:${claim})\\b`, 'g'))].flatMap(([, id]) => nodes[id!] ?? []);
  const isRight =
    text !== '' &&
    (rank === 'harm' || branch.checkStates[cursor]!.violated.length === 0) &&
    named('leads|is the leader').every(({ state }) => state !== null && plugin.protocol.leads(state) !== null) &&
    named('is down').every(({ status }) => status === 'down') &&
    named('is paused').every(({ status }) => status === 'paused');
  return isRight ? [] : [`the headline disagrees with the state: ${text}`];
}
