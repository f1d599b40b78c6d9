/** Names for the servers that are added during a run. */
import { isClientName } from './clients.ts';
import { findNameProblem } from './names.ts';
import type { NodeId } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** A free name that differs from `model` in its last number, such as `dub-3` for `dub-1`. */
export function freeServerName(scenario: Scenario, model: NodeId): NodeId {
  const { servers, clients, sites } = scenario;
  const taken = [...servers, ...clients, ...Object.values(sites?.of ?? {})];
  const [, start = `${model}-`, digits = '1', end = ''] = /^(.*?)(\d{1,9})(\D*)$/.exec(model) ?? [];
  for (let number = Number(digits) + 1; ; number++) {
    const name = start + String(number).padStart(digits.length, '0') + end;
    if (findNameProblem(name) !== null) return freeServerName(scenario, 'n0');
    if (!taken.includes(name) && !isClientName(name)) return name;
  }
}
