/** Clauses that name the user's latest action. Each can follow "since" or "after". */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';

export const latestActionStrings = defineStrings('latest-action', {
  crash: (node: NodeId) => `${node} crashed`,
  pause: (node: NodeId) => `${node} was paused`,
  restart: (node: NodeId) => `${node} restarted`,
  resume: (node: NodeId) => `${node} resumed`,
  isolate: (node: NodeId) => `${node} was cut off`,
  command: (command: string) => `the command “${command}”`,
  repair: 'the repair',
  fault: 'the last fault',
  other: 'the last action',
});
