/** One click can make several choices. A saved run lists only the choices, so they are grouped again here. */
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Scenario, Scripted } from '#model/trace.ts';

/** Whether a server's card may make this choice before it sends a request: `vote no`, giving up, or placing a client. */
export function mayPrecedeRequest({ servers }: Scenario, choice: Choice): boolean {
  if (choice.type === 'request') return servers.includes(choice.node);
  return choice.type === 'client' || (choice.type === 'fire' && choice.timer === 'deadline');
}

/** Whether `next` belongs to the request that `previous` prepared, given that it follows at once. */
export function continuesRequest(scenario: Scenario, previous: Choice, next: Choice): boolean {
  if (!mayPrecedeRequest(scenario, previous)) return false;
  return next.type === 'request' ? !scenario.servers.includes(next.node) : mayPrecedeRequest(scenario, next);
}

/** The first choice of each action. Repairs at the same time count as one press of Heal. */
export function startsOfActions(scenario: Scenario, script: readonly Scripted[]): readonly Scripted[] {
  const isRepair = ({ type }: Choice): boolean => CATEGORY[type] === 'repair' && type !== 'skip';
  return script.filter(([seq, at, choice], index) => {
    const previous = script[index - 1];
    if (previous?.[0] !== seq - 1 || previous[1] !== at) return true;
    return !continuesRequest(scenario, previous[2], choice) && !(isRepair(previous[2]) && isRepair(choice));
  });
}
