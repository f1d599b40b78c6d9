/** A repair belongs to its fault. If `crash leader` hits another server in another run, `restart n3` restarts that one. */
import { renameNodes } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { hasSlowDisk } from '#model/slow-disk.ts';
import { sideOf } from './cast.ts';
import type { Situation } from './counterpart.ts';

type Fault = 'down' | 'paused' | 'isolated' | 'slowDisk';

function hasFault(at: Situation, id: NodeId, fault: Fault): boolean {
  if (!serversIn(at.world, at.scenario).includes(id)) return false;
  if (fault === 'slowDisk') return hasSlowDisk(at.world, id);
  return fault === 'isolated' ? sideOf(at, id).length === 1 : at.world.nodes[id]!.status === fault;
}

/** Returns the server that has the fault only in `to`, if `node` has it only in `from`. Otherwise it returns `node`. */
export function followFault(node: NodeId, fault: Fault, from: Situation, to: Situation): NodeId {
  const has = (at: Situation, id: NodeId): boolean => hasFault(at, id, fault);
  if (!has(from, node) || has(to, node)) return node;
  return serversIn(to.world, to.scenario).find((id) => has(to, id) && !has(from, id)) ?? node;
}

function faultEndedBy(choice: Choice): Fault | null {
  if (choice.type === 'restart') return 'down';
  if (choice.type === 'resume') return 'paused';
  if (choice.type === 'slowDisk' && choice.latency === null) return 'slowDisk';
  return choice.type === 'mend' && choice.keepsCuts === true ? 'isolated' : null;
}

export function followRepair(choice: Choice, from: Situation, to: Situation): Choice {
  const fault = faultEndedBy(choice);
  return fault === null ? choice : renameNodes(choice, (id) => followFault(id, fault, from, to));
}
