/**
 * What is wrong with a line of a plan whatever the world may be when its time comes: names that the scenario does not
 * have, a command that is none. What only a world can say (`refusal`) is found when the line is carried out.
 */
import { nodesOf } from '#model/choice-nodes.ts';
import { LEADER, type Choice } from '#model/choice.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { detailed } from './strings/strings.ts';

/** null: nothing is wrong. May throw the TextError of the exhibit's command language. */
export function planLineProblem(exhibit: Exhibit, { servers, clients }: Scenario, choice: Choice): Sentence | null {
  if (choice.type === 'plan') return detailed((words) => words.planInPlan);
  const known = [...servers, ...clients];
  const named = nodesOf(choice);
  const stranger = named.find((id) => id !== LEADER && !known.includes(id));
  if (stranger !== undefined) return detailed((words) => words.noNode(stranger, known));
  if (choice.type === 'partition' && !named.includes(LEADER) && new Set(named).size < named.length)
    return detailed((words) => words.twoGroups);
  if (choice.type !== 'request') return null;
  const { node, command } = choice;
  const operates = exhibit.protocol.operates?.(command) === true;
  if (!clients.includes(node)) return operates ? null : detailed((words) => words.notAClient(node, clients));
  try {
    exhibit.commands.parse(command);
    return null;
  } catch (error) {
    if (!operates) throw error;
    return detailed((words) => words.forServers(node, command, servers[0]!));
  }
}
