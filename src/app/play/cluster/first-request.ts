/** The plan with which a cluster of the user's own begins. */
import { serversAt } from '#app/play/start/layout-names.ts';
import { sparesOf } from '#app/play/start/spare-servers.ts';
import { leaderOf } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { longestDelay } from '#model/sites.ts';
import type { Planned, Scenario } from '#model/trace.ts';

/** A subject that has no leader after this many events does not elect one. */
const TRIAL_EVENTS = 400;
/** A new leader has told every server within this many message delays. */
const SETTLING_DELAYS = 6;
const TIME_STEP_MS = 100;

/** The first request of the subject's story. It goes to the leader once there is one, or else to a server near the client. */
export function firstRequest(plugin: ProtocolPlugin, scenario: Scenario): readonly Planned[] {
  const [, request] = openingScenario(plugin).scenario.plan.find(([, { type }]) => type === 'request') ?? [];
  const [node] = scenario.clients;
  if (request?.type !== 'request' || node === undefined) return [];
  const line = { type: 'request', node, command: request.command } as const;
  for (const { world } of play(plugin.protocol, scenario, clockScheduler(scenario), TRIAL_EVENTS)) {
    if (leaderOf(plugin.protocol, world) === null) continue;
    const settled = world.now === 0 ? TIME_STEP_MS : world.now + SETTLING_DELAYS * longestDelay(world.network);
    return [[Math.ceil(settled / TIME_STEP_MS) * TIME_STEP_MS, { ...line, held: true }]];
  }
  const spares = sparesOf(plugin, scenario);
  const nearest = [...serversAt(scenario, scenario.sites?.of[node]), ...scenario.servers];
  return [[TIME_STEP_MS, { ...line, to: nearest.find((id) => !spares.includes(id))! }]];
}
