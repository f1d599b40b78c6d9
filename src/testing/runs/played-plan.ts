/** Runs a plan without any checker, for tests that assert what the clients see. */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { World } from '#model/world.ts';

interface Played {
  readonly world: World;
  /** The results of the operations that succeeded, in order. */
  readonly results: readonly Plain[];
}

/** Runs until a second after the plan's last line. Throws if a line was impossible or a node threw. */
export function playPlan(plugin: ProtocolPlugin, plan: string, parts: ScenarioParts): Played {
  const { scenario, loadErrors } = assemble(plugin, { plan: plan.split(/;\s*/), ...parts });
  if (loadErrors.length > 0) throw new Error(explain(loadErrors[0]!, 'en'));
  const scheduler = clockSchedulerUntil(scenario, scenario.plan.at(-1)![0] + 1_000);
  const results: Plain[] = [];
  let last: World | undefined;
  for (const { refused, node, effects, world } of play(plugin.protocol, scenario, scheduler, 200_000)) {
    const error = node === null ? null : world.nodes[node]!.error;
    if (refused !== null || error !== null) throw new Error(error ?? JSON.stringify(refused));
    for (const effect of effects) if (effect.type === 'reply' && effect.outcome === 'ok') results.push(effect.result);
    last = world;
  }
  return { world: last!, results };
}
