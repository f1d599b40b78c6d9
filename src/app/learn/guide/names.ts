/** Resolves `leader`, `down` and `alone` to node names and inserts them into captions. */
import type { Guide, ActionTarget } from '#model/story/guide.ts';
import type { NodeId } from '#model/protocol.ts';
import { linkId } from '#model/world.ts';
import type { GuideDisplay } from './guide-state.ts';
import { momentOf, type RunState } from '#app/state.ts';

type At = Pick<RunState, 'branch' | 'cursor'>;

/** Returns the server with the highest epoch among those that think they are the leader. */
export function leaderAt(at: At): NodeId | null {
  const { plugin, scenario } = at.branch;
  const { nodes } = momentOf(at).world;
  let [leader, newest]: [NodeId | null, number] = [null, -Infinity];
  for (const id of scenario.servers) {
    const { state, status } = nodes[id]!;
    const epoch = state === null || status !== 'up' ? null : plugin.protocol.leads(state);
    if (epoch !== null && epoch > newest) [leader, newest] = [id, epoch];
  }
  return leader;
}

function epochAt(at: At): number | null {
  const leader = leaderAt(at);
  return leader === null ? null : at.branch.plugin.protocol.leads(momentOf(at).world.nodes[leader]!.state);
}

/** Returns the servers that a target currently refers to. */
export function serversMeant(at: At, whom: ActionTarget): readonly NodeId[] {
  const { servers, clients } = at.branch.scenario;
  const { nodes, links } = momentOf(at).world;
  const others = (id: NodeId) => servers.filter((other) => other !== id);
  switch (whom) {
    case 'any':
      return servers;
    case 'leader':
      return [leaderAt(at)].filter((id) => id !== null);
    case 'down':
      return servers.filter((id) => nodes[id]!.status === 'down');
    case 'alone':
      return servers.filter((id) => others(id).every((other) => links[linkId(id, other)]?.cut === true));
    default:
      return [...servers, ...clients].includes(whom) ? [whom] : [];
  }
}

/**
 * Fills in the names in a caption or plan line. `node` is the node that acted, and `on` is the one that the user chose.
 */
export function withNames(text: string, at: At, { node, on }: { node?: NodeId | null; on?: NodeId | null }): string {
  const name = (word: string): string | null | undefined => {
    if (word === 'node') return node;
    if (word === 'on') return on;
    if (word === 'sender') return momentOf(at).packet?.from;
    if (word === 'epoch') return epochAt(at)?.toString();
    if (word === 'others') return at.branch.scenario.servers.filter((id) => id !== on).join();
    return serversMeant(at, word as ActionTarget)[0];
  };
  return text.replace(/\{(\w+)\}/g, (whole, word: string) => name(word) ?? whole);
}

/** Returns the text of the question and its options. */
export function questionAt({ question }: Guide, at: At): GuideDisplay['question'] {
  if (question === undefined) return null;
  const options = question.options.map((option) => ('say' in option ? withNames(option.say, at, {}) : option.on));
  return { ask: withNames(question.ask, at, {}), options };
}
