/**
 * Translates a choice from one run to another. Nodes are matched by name or role, and messages by their endpoints and
 * type. Within one protocol, a fault is repeated by name, so that `restart n3` undoes `crash n3` in both runs.
 */
import { readdressRequest } from '#app/run/address-request.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { planLineProblem } from '#app/share/plan-line-problem.ts';
import { problemIn } from '#app/share/scenario.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { withCurrentNodes } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, Packet, World } from '#model/world.ts';

export interface Setup {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
}

export interface Situation extends Setup {
  readonly world: World;
}

/** Returns null if the other run has no such message, node or command. */
export function counterpart(choice: Choice, from: Situation, to: Situation): Choice | null {
  const scenario = withCurrentNodes(to.scenario, to.world);
  if (choice.type === 'request') {
    const request = readdressRequest(choice, from, to);
    return isUnderstood({ ...to, scenario }, request) ? request : null;
  }
  if (!('packet' in choice)) return choice.type === 'plan' || isUnderstood({ ...to, scenario }, choice) ? choice : null;
  const packet = from.world.packets.find(({ id }) => id === choice.packet);
  if (packet === undefined) return null;
  const isSameProtocol = from.scenario.protocol === to.scenario.protocol;
  // The same event may have sent another answer, for example because a rule is off.
  const isFromSameEvent = ({ id, seq, sent }: Packet): boolean =>
    id === packet.id && seq === packet.seq && sent === packet.sent;
  const alike = to.world.packets.filter(
    (other) =>
      kindOf(to, other) === kindOf(from, packet) &&
      (!isSameProtocol || isFromSameEvent(other) || contentOf(to, other) === contentOf(from, packet)),
  );
  const match = alike.find(({ id }) => id === packet.id) ?? alike[0];
  return match === undefined ? null : { ...choice, packet: match.id };
}

export function isUnderstood({ plugin, scenario }: Setup, choice: Choice): boolean {
  return problemIn(() => planLineProblem(plugin, scenario, choice)) === null;
}

export function kindOf({ plugin }: Setup, { from, to, message }: Packet): string {
  return `${from} ${to} ${viewOf(plugin, FIXED_LANGUAGE).message(message).type}`;
}

/** A heartbeat must not stand in for an entry, a refusal for a vote, or a moving message for a held one. Links store this. */
export function contentOf({ plugin }: Setup, { message, held }: Packet): string {
  const { type, kind, answer } = viewOf(plugin, FIXED_LANGUAGE).message(message);
  return [type, kind, answer, held ? 'held' : ''].join('|');
}

export const typeInContent = (content: string): string => content.split('|')[0]!;

/** Whether both events made the same choice at the same time, regardless of the outcome. */
export function isSameChoice(one: Moment | undefined, other: Moment | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return one.world.now === other.world.now && JSON.stringify(one.choice) === JSON.stringify(other.choice);
}
