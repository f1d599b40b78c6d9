/** One click can make several choices. A saved run lists only the choices, so they are grouped again here. */
import type { Choice } from '#model/choice.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import type { Branch } from './branch.ts';
import { dropsLastMessage } from './last-messages.ts';
import { isRepair, NO_OVERRIDES, recordChoice } from './overrides.ts';

/** The events of the choices that were made since their run was opened, as opposed to those from a link or a replay. */
export const madeOnPage = new WeakSet<Moment>();

/** Whether a server's card may make this choice before it sends a request: `vote no`, giving up, or placing a client. */
function mayPrecedeRequest({ servers }: Scenario, choice: Choice): boolean {
  if (choice.type === 'request') return servers.includes(choice.node);
  return choice.type === 'client' || (choice.type === 'fire' && choice.timer === 'deadline');
}

/** Whether `next` belongs to the request that `previous` prepared, given that it follows at once. */
function continuesRequest(scenario: Scenario, previous: Choice, next: Choice): boolean {
  if (!mayPrecedeRequest(scenario, previous)) return false;
  return next.type === 'request' ? !scenario.servers.includes(next.node) : mayPrecedeRequest(scenario, next);
}

/** The ring's card has its client read x before it writes it. */
function isReadThenWrite(read: Choice, write: Choice): boolean {
  if (read.type !== 'request' || write.type !== 'request' || read.node !== write.node) return false;
  return read.command === 'get x' && write.command.startsWith('put x ');
}

/** Whether further choices of the same click may follow this one, if it is not a repair. */
export function mayContinue(scenario: Scenario, world: World, choice: Choice): boolean {
  return dropsLastMessage(world, choice) || mayPrecedeRequest(scenario, choice);
}

/** Whether `next`, which follows at once, belongs to the same click, other than a press of Heal. */
export function continuesAction(scenario: Scenario, world: World, previous: Choice, next: Choice): boolean {
  return (
    continuesRequest(scenario, previous, next) ||
    isReadThenWrite(previous, next) ||
    (dropsLastMessage(world, previous) && dropsLastMessage(world, next))
  );
}

/** The choices of the script that end a fault. */
export function repairsMadeIn({ scenario, script, moments }: Branch): ReadonlySet<Choice> {
  const repairs = new Set<Choice>();
  let overrides = NO_OVERRIDES;
  for (const [seq, , choice] of script) {
    if (seq >= moments.length) break;
    if (isRepair(scenario, overrides, choice)) repairs.add(choice);
    overrides = recordChoice(scenario, overrides, moments[seq]!.world, choice);
  }
  return repairs;
}

/** The first choice of each action. Consecutive repairs count as one press of Heal. */
export function startsOfActions(branch: Branch, script: readonly Scripted[]): readonly Scripted[] {
  const { scenario, moments } = branch;
  const repairs = repairsMadeIn(branch);
  return script.filter(([seq, at, choice], index) => {
    const previous = script[index - 1];
    if (previous?.[0] !== seq - 1 || previous[1] !== at) return true;
    if (repairs.has(previous[2]) && repairs.has(choice)) return false;
    return !continuesAction(scenario, moments[seq]!.world, previous[2], choice);
  });
}
