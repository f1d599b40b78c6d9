/** Seeded runs that are clicked through the page's own cards and buttons. */
import { Lab } from '#app/lab.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { nodeFaults } from '#app/play/faults/faults.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { sendTyped } from '#app/play/requests/send.ts';
import { routeAction } from '#app/play/requests/route-action.ts';
import { foundersOf } from '#app/play/start/founders.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import type { Branch } from '#app/run/branch.ts';
import { momentOf } from '#app/state.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { addCuts } from '#kernel/cuts.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';

/** Each is listed as often as it should be drawn. */
const CLICKS = [
  'status',
  'status',
  'speed',
  'isolate',
  'split',
  'link',
  'request',
  'request',
  'typed',
  'heal',
  'repair',
] as const;
const CLICKS_WITH_MESSAGES = [...CLICKS, 'message', 'message', 'message'] as const;

const CARD_BUTTONS = {
  status: ['crash', 'restart', 'resume'],
  speed: ['pause', 'slowDown', 'fire', 'restoreSpeed'],
  isolate: ['isolate'],
  request: ['write', 'read', 'propose', 'transact', 'voteNo'],
  repair: ['restart', 'resume', 'rejoin'],
};

export async function clickedRun(setup: Setup, scenarioId: string, seed: number): Promise<Branch> {
  const lab = await clickedLab(setup, scenarioId, seed);
  const { branch } = lab.store.getState();
  lab.dispose();
  return branch;
}

export async function clickedLab({ plugin, scenario }: Setup, scenarioId: string, seed: number): Promise<Lab> {
  const openHost = async (protocol: Protocol) => ({ host: new InPlaceHost(protocol), fallback: null });
  const lab = new Lab(openHost, plugin, scenario, { scenarioId });
  await clickAround(lab, seed);
  return lab;
}

/** Three to eight clicks, with up to six presses of Next round before each. Even seeds also act on single messages. */
export async function clickAround(lab: Lab, seed: number): Promise<void> {
  const draws = new Draws(seed);
  const pressNext = async (times: number): Promise<void> => {
    for (let press = 0; press < times; press++) await nextRound(controllerOf(lab), { isAnimated: false });
  };
  await pressNext(2);
  for (let left = 3 + draws.below(6); left > 0; left--) {
    await pressNext(draws.below(7));
    await click(lab, draws, seed % 2 === 0 ? CLICKS_WITH_MESSAGES : CLICKS, left + 10);
  }
  await pressNext(6);
}

async function click(
  lab: Lab,
  draws: Draws,
  kinds: readonly (typeof CLICKS_WITH_MESSAGES)[number][],
  value: number,
): Promise<unknown> {
  const state = lab.store.getState();
  const { plugin, scenario } = state.branch;
  const { world } = momentOf(state);
  const members = foundersOf(plugin, scenario);
  const leader = leaderOf(plugin.protocol, world);
  const node = leader !== null && draws.chance(0.4) ? leader : draws.pick(members);
  const kind = draws.pick(kinds);
  switch (kind) {
    case 'split': {
      const side = [node, ...members.filter((id) => id !== node && draws.chance(0.3))];
      const rest = Object.keys(world.nodes).filter((id) => !side.includes(id));
      const cut = side.length < members.length ? addCuts(world, { type: 'partition', groups: [side, rest] }) : null;
      return cut && lab.choose(cut);
    }
    case 'link': {
      const other = draws.pick(members.filter((id) => id !== node));
      const links = [linkId(node, other), linkId(other, node)];
      return lab.choose({ type: world.links[links[0]!]?.cut ? 'mend' : 'cut', links });
    }
    case 'typed': {
      const command = plugin.actions?.usualCommand?.({ scenario, world, used: '' }) ?? `put x ${value}`;
      return sendTyped(lab, { command, client: scenario.clients[0]!, to: null, anyClient: true });
    }
    case 'heal':
      return lab.chooseAll(allRepairsAt(state.branch, state.cursor), false, true);
    case 'repair': {
      const broken = members.filter((id) => nodeFaults(state, id).some((one) => CARD_BUTTONS.repair.includes(one.id)));
      return broken.length > 0 && pressOnCard(lab, draws, draws.pick(broken), CARD_BUTTONS.repair);
    }
    case 'message': {
      if (world.packets.length === 0) return null;
      const { id: packet, held } = draws.pick(world.packets);
      const type = held ? 'release' : draws.pick(['drop', 'drop', 'deliver', 'hold', 'duplicate'] as const);
      return lab.choose({ type, packet });
    }
    default:
      return pressOnCard(lab, draws, node, CARD_BUTTONS[kind]);
  }
}

async function pressOnCard(lab: Lab, draws: Draws, node: NodeId, buttons: readonly string[]): Promise<void> {
  const offers = nodeFaults(lab.store.getState(), node).filter(({ id, refused }) => buttons.includes(id) && !refused);
  if (offers.length === 0) return;
  const { does } = draws.pick(offers);
  if ('choice' in does) await lab.choose(does.choice);
  if ('action' in does) await lab.chooseAll(routeAction(lab, does.action));
}
