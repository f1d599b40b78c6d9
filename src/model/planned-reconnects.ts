/** Turns a plan's `reconnect` lines into the `mend` lines that are saved. */
import { nodesOf } from './choice-nodes.ts';
import type { Choice } from './choice.ts';
import type { CutHistory } from './cut-history.ts';
import { isPlacement } from './servers.ts';
import type { Planned } from './trace.ts';

/**
 * Returns the sorted plan with a list of links in place of each line that `isReconnect`. Only the run knows what a role
 * means, or what the largest side is. From a cut that depends on either until the next `heal`, a line stays as it was
 * parsed, and returns its nodes to the largest side.
 */
export function resolveReconnects(
  plan: readonly Planned[],
  isReconnect: (line: Planned) => boolean,
  history: CutHistory,
): readonly Planned[] {
  let areCutsKnown = true;
  return plan.map((line) => {
    const [at, choice] = line;
    if (choice.type !== 'mend' || !choice.keepsCuts) {
      history.recordLine(choice);
      if (choice.type === 'heal') areCutsKnown = true;
      else if (history.hasCuts && changesCuts(choice))
        areCutsKnown &&= nodesOf(choice).every((id) => history.knows(id));
      return line;
    }
    areCutsKnown &&= isReconnect(line) || !history.hasCuts;
    if (!areCutsKnown || !isReconnect(line)) return line;
    const links = history.reconnect([...new Set(nodesOf(choice))]);
    // If all other nodes are isolated, the line keeps its links from each node to itself, and is reported as idle.
    return [at, { type: 'mend', links: links.length > 0 ? links : choice.links }];
  });
}

function changesCuts(choice: Choice): boolean {
  return choice.type === 'cut' || choice.type === 'partition' || choice.type === 'mend' || isPlacement(choice);
}
