/** Judges whether a repeated step means the same as the original, from the two runs alone and without the engine's rules. */
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { rosterOf, viewOf } from '#app/plugins/plugin-view.ts';
import { messagesFrom } from '#app/run/last-messages.ts';
import { groupsOf, isCut } from '#app/run/sides.ts';
import type { Repeated } from '#app/run/steps.ts';
import { buttonOf } from '#app/share/step-lines.ts';
import { leaderOf } from '#kernel/plan.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';

type Run = Setup & { readonly moments: readonly Moment[] };

/** The same meaning is the same action on servers with the same role, status and side of the majority. */
export function keepsMeaning(original: Run, run: Run, { step, seq, choices }: Repeated): boolean {
  if (step.isHeal) return isHealed(run.moments[seq + choices.length]!.world);
  if (choices.length === 0) return false;
  const lost = buttonOf(step.choices.at(-1)!);
  if (lost?.verb === 'lose messages')
    return messagesFrom(run.moments[seq + choices.length]!.world, nodesOf(choices.at(-1)!)[0]!).length === 0;
  const event = step.seq! + step.choices.length;
  const wanted = meaningOf(original, event, original.moments[event]!.choice!);
  const got = meaningOf(run, seq + choices.length, choices.at(-1)!);
  // A split that was made without a leader says nothing about the leader.
  return wanted.endsWith('|') ? got.startsWith(wanted) : got === wanted;
}

function isHealed({ nodes, links }: World): boolean {
  const areUp = Object.values(nodes).every(({ status, boots }) => status === 'up' || boots === 0);
  return areUp && Object.values(links).every(({ cut }) => !cut);
}

function meaningOf({ plugin, scenario, moments }: Run, event: number, choice: Choice): string {
  const was = moments[event - 1]!.world;
  const now = moments[event]!.world;
  const { members } = rosterOf({ plugin, scenario }, was);
  const sidesIn = ({ links }: World) => groupsOf(members, (a, b) => isCut(links, a, b));
  const isLarge = (side: readonly NodeId[] = []): boolean => 2 * side.length > members.length;
  const roleOf = (id: NodeId): string => {
    if (!members.includes(id)) return scenario.servers.includes(id) ? 'spare' : id;
    const { status, state } = was.nodes[id]!;
    const isLeader = status === 'up' && plugin.protocol.leads(state) !== null;
    return `${status} ${isLeader} ${isLarge(sidesIn(was).find((side) => side.includes(id)))}`;
  };
  if ('packet' in choice) {
    const packet = was.packets.find(({ id }) => id === choice.packet)!;
    const { type, kind, answer } = viewOf(plugin, 'en').message(packet.message);
    return `${choice.type} ${type} ${kind} ${answer} ${roleOf(packet.from)} ${roleOf(packet.to)}`;
  }
  const [before, after] = [sidesIn(was), sidesIn(now)];
  if ('groups' in choice || ('links' in choice && before.length !== after.length)) {
    const leader = leaderOf(plugin.protocol, was);
    const led = leader === null || choice.type === 'mend' ? '' : isLarge(after.find((side) => side.includes(leader)));
    return `sides ${after.length - before.length} ${after.some(isLarge)}|${led}`;
  }
  if (choice.type === 'mend' || (choice.type === 'slow' && choice.latency === null))
    return `${choice.type} ${JSON.stringify(now.links) === JSON.stringify(was.links)}`;
  if (!('links' in choice)) return `${choice.type} ${nodesOf(choice).map(roleOf).join()}`;
  const mentionsOf = (id: NodeId): number => nodesOf(choice).filter((other) => other === id).length;
  const most = Math.max(...members.map(mentionsOf));
  const roles = members.filter((id) => mentionsOf(id) === most).map(roleOf);
  return `${choice.type} ${roles.toSorted().join()}`;
}
