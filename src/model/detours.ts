/** How a plan adapts when the run does not go as its author expected. */
import { CATEGORY, LEADER, type Choice } from './choice.ts';
import type { Millis, NodeId, Protocol, Setting } from './protocol.ts';
import { isLinkOpen, reaches } from './reach.ts';
import type { Scenario } from './trace.ts';
import type { World } from './world.ts';

/** The kernel applies this setting. */
export const WAIT_FOR_LEADER = {
  key: 'waitForLeader',
  kind: 'switch',
  value: false,
  later: { since: 6, before: false },
} as const satisfies Setting;

type Service = Pick<Protocol, 'serves'>;

/** Whether the server would handle a request that the client sent now, and could respond to it. */
export function canServe(protocol: Service, world: World, server: NodeId, client: NodeId): boolean {
  if (!reaches(world, client, server) || !isLinkOpen(world, server, client)) return false;
  const { state } = world.nodes[server]!;
  return state !== null && protocol.serves?.(state) !== false;
}

/** Whether a line of the plan is a request that goes to the leader, and waits for one if necessary. */
export function waitsForLeader({ config }: Scenario, world: World, line: Choice, protocol: Service = {}): boolean {
  if (line.type === 'request' && line.held) return line.to === undefined || line.to === LEADER;
  if (config[WAIT_FOR_LEADER.key] !== true || line.type !== 'request' || line.to === undefined) return false;
  return line.to === LEADER || (line.to in world.nodes && !canServe(protocol, world, line.to, line.node));
}

export const isHeldRequest = (choice: Choice): boolean => choice.type === 'request' && choice.held === true;

export const cancelsRequests = (choice: Choice): boolean => choice.type === 'skip' && choice.lines === 'requests';

/** The requests that are being held for a client, in order. */
export function heldFor({ postponed }: World, client: NodeId): readonly Choice[] {
  return postponed?.requests.filter((one) => one.type === 'request' && one.held && one.node === client) ?? [];
}

/** Whether a `skip` has cancelled this line. Repairs and forced timeouts make no sense without their faults. */
export function isSkipped({ skipsFaults, skipsRequests }: World, { type }: Choice): boolean {
  return (CATEGORY[type] === 'request' ? skipsRequests : skipsFaults) !== undefined;
}

/** The lines of the plan whose time has not come yet, without those that will be skipped. */
export function* linesAhead({ plan }: Scenario, world: World): Generator<Choice> {
  for (let index = world.planned; index < plan.length; index++) {
    const [, line] = plan[index]!;
    if (!isSkipped(world, line)) yield line;
  }
}

/** When the first postponed request is due, or null if none is due before the plan's next line. */
export function postponedUntil({ plan }: Scenario, { postponed, planned }: World): Millis | null {
  const due = postponed?.due ?? null;
  if (due === null) return null;
  const next = plan[planned];
  if (next === undefined || due <= next[0]) return due;
  // A later request must not overtake it.
  return next[1].type === 'request' ? next[0] : null;
}
