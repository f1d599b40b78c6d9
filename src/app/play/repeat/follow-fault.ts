/** A repair belongs to its fault. If `crash leader` hits another server in another run, `restart n3` restarts that one. */
import { renameNodes } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { sideOf } from './cast.ts';
import type { Situation } from './counterpart.ts';

type Fault = 'down' | 'paused' | 'isolated';

/** Returns the server that has the fault only in `to`, if `node` has it only in `from`. Otherwise it returns `node`. */
export function followFault(node: NodeId, fault: Fault, from: Situation, to: Situation): NodeId {
  const has = (at: Situation, id: NodeId): boolean =>
    serversIn(at.world, at.scenario).includes(id) &&
    (fault === 'isolated' ? sideOf(at, id).length === 1 : at.world.nodes[id]!.status === fault);
  if (!has(from, node) || has(to, node)) return node;
  return serversIn(to.world, to.scenario).find((id) => has(to, id) && !has(from, id)) ?? node;
}

export function followRepair(choice: Choice, from: Situation, to: Situation): Choice {
  const isReconnect = choice.type === 'mend' && choice.keepsCuts === true;
  const fault = choice.type === 'restart' ? 'down' : choice.type === 'resume' ? 'paused' : isReconnect && 'isolated';
  return fault === false ? choice : renameNodes(choice, (id) => followFault(id, fault, from, to));
}
