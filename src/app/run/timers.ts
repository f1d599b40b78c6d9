/** The timers that the user can fire, so that working manually needs no time to pass. */
import { isBuiltIn } from '#app/plugins/notation.ts';
import { clockReading } from '#kernel/clock.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { kindOfTimer, type NodeId } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import { serversIn } from '#model/servers.ts';
import type { Moment, World } from '#model/world.ts';
import type { Branch } from './branch.ts';

interface OfferedTimer {
  readonly purpose: 'fire' | 'retry' | 'giveUp' | 'heartbeat';
  readonly timer: string;
  readonly refused?: Refusal;
}

const RETRY: OfferedTimer = { purpose: 'retry', timer: 'retry' };

/** What a node would do if its timer fired now. */
export function previewTimer(
  { protocol }: ProtocolPlugin,
  { nodes, now }: World,
  node: NodeId,
  timer: string,
): Moment['effects'] {
  const { state, clock } = nodes[node]!;
  return protocol.step(state, { type: 'timer', timer, clock: clockReading(clock, now) })[1];
}

/** The timers on a node's card. The first one has the shortcut. */
export function offeredTimers(
  { plugin, scenario }: Pick<Branch, 'plugin' | 'scenario'>,
  world: World,
  node: NodeId,
): readonly OfferedTimer[] {
  const record = world.nodes[node]!;
  const { timers } = record;
  const { timer, tone } = plugin.views[FIXED_LANGUAGE].node(record, node);
  const main: OfferedTimer[] = timer !== null && timer in timers ? [{ purpose: 'fire', timer }] : [];
  if (serversIn(world, scenario).includes(node)) {
    const kinds = isBuiltIn(plugin) ? ['heartbeat', 'tick'] : ['heartbeat'];
    const heartbeat = Object.keys(timers).find((name) => kinds.includes(kindOfTimer(name)));
    if (tone !== 'leading' || heartbeat === undefined) return main;
    return [...main.filter((one) => one.timer !== heartbeat), { purpose: 'heartbeat', timer: heartbeat }];
  }
  if (tone === 'idle' || !('retry' in timers)) return main;
  // A client that cannot safely repeat its write gives up at either timer.
  if (previewTimer(plugin, world, node, 'retry').some(({ type }) => type === 'reply'))
    return scenario.config['sessions'] === false ? [...main, { ...RETRY, refused: { kind: 'no-session' } }] : main;
  const others: OfferedTimer[] = 'deadline' in timers ? [{ purpose: 'giveUp', timer: 'deadline' }] : main;
  return [RETRY, ...others];
}
