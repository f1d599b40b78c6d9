/** Keeps plan lines pointing at the right packets while a run is shrunk. Almost any change to a run renumbers them. */
import { play } from '#kernel/replay.ts';
import { clockScheduler, scriptScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, Protocol } from '#model/protocol.ts';
import type { Planned, Scenario, Trace } from '#model/trace.ts';
import type { Packet, World } from '#model/world.ts';

/** The packet that each line of a plan named, and how long that packet had been in flight. */
export type NamedPackets = ReadonlyMap<Choice, { readonly packet: Packet; readonly age: Millis }>;

/** The type of a message, or of the message that it wraps. */
export function typeOfMessage(message: unknown): string {
  const { type, message: inner } = (message ?? {}) as { type?: string; message?: { type?: string } };
  return inner?.type ?? type ?? '';
}

/** Calls `visit` just before each plan line that names a packet. */
function watchPacketLines(
  scenario: Scenario,
  visit: (world: World, at: Millis, line: Extract<Choice, { packet: string }>) => void,
): Scheduler {
  const clock = clockScheduler(scenario);
  return (world) => {
    const next = clock(world);
    const line = next?.[1].type === 'plan' ? scenario.plan[world.planned] : undefined;
    if (line !== undefined && line[0] === next![0] && 'packet' in line[1]) visit(world, line[0], line[1]);
    return next;
  };
}

export function findNamedPackets(
  protocol: Protocol,
  { scenario, script, length }: Omit<Trace, 'version'>,
): NamedPackets {
  const named = new Map<Choice, { packet: Packet; age: Millis }>();
  if (!scenario.plan.some(([, line]) => 'packet' in line)) return named;
  const scheduler = watchPacketLines(scenario, ({ packets }, at, line) => {
    const packet = packets.find(({ id }) => id === line.packet);
    if (packet !== undefined) named.set(line, { packet, age: at - packet.sent });
  });
  for (const _ of play(protocol, scenario, scriptScheduler(script, scheduler), length));
  return named;
}

/**
 * Returns a copy of the scenario and its scheduler. As the run proceeds, the scheduler rewrites the copy's lines to name
 * the packet with the same link and type and the nearest age, so that the copy then replays by itself.
 */
export function withMatchedPackets(given: Scenario, named: NamedPackets): readonly [Scenario, Scheduler] {
  const plan: Planned[] = [...given.plan];
  const scenario = { ...given, plan };
  const scheduler = watchPacketLines(scenario, ({ packets, planned }, at, line) => {
    const wanted = named.get(line);
    if (wanted === undefined) return;
    const distance = ({ id, sent }: Packet) => 2 * Math.abs(at - sent - wanted.age) + (id === line.packet ? 0 : 1);
    const [nearest] = packets.filter((one) => isAlike(one, wanted.packet)).sort((a, b) => distance(a) - distance(b));
    if (nearest !== undefined) plan[planned] = [at, { ...line, packet: nearest.id }];
  });
  return [scenario, scheduler];
}

function isAlike(a: Packet, b: Packet): boolean {
  return (
    a.from === b.from && a.to === b.to && a.held === b.held && typeOfMessage(a.message) === typeOfMessage(b.message)
  );
}
