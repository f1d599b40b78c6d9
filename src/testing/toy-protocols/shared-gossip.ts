/** Runs of the gossip protocol that include manual choices, as a user might share them. */
import { replayWithMoments } from '#app/share/replaying.ts';
import type { Opened, Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { explain } from '#app/share/strings/strings.ts';
import { initialWorld, completeSettings } from '#kernel/initial-world.ts';
import { apply, initialMoment } from '#kernel/kernel.ts';
import { refusal } from '#kernel/permits.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parse } from '#model/text.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import { gossipScenario } from './gossip.ts';
import { gossipPlugin } from './gossip-plugin.ts';

const { protocol } = gossipPlugin;
export const CONFIG = completeSettings(protocol, {});

/** A gossip run with manual actions. Each number in `rng` determines when the next action happens and what it is. */
export function runManually(
  rng: readonly number[],
  length: number,
  scenario = { ...gossipScenario, config: CONFIG },
): Trace {
  const script: Scripted[] = [];
  const scheduler = clockScheduler(scenario);
  let { world } = initialMoment(initialWorld(protocol, scenario));
  for (const [index, die] of rng.entries()) {
    const due = Math.floor(((index + 1) * length) / (rng.length + 1));
    while (world.seq < due) {
      const next = scheduler(world)!;
      ({ world } = apply(protocol, scenario, world, next[1], next[0]));
    }
    const ideas = [
      ...world.packets
        .slice(0, 6)
        .flatMap(({ id }) => [`deliver ${id}`, `drop ${id}`, `hold ${id}`, `duplicate ${id}`, `delay ${id} 40ms`]),
      ...scenario.servers.flatMap((id) => [
        `crash ${id}`,
        `restart ${id}`,
        `pause ${id}`,
        `resume ${id}`,
        `fire ${id} tick`,
        `clock ${id} rate 1.5`,
      ]),
      'partition n1,n2 | n3,n4,n5',
      'heal',
      'cut n1>n2',
      'cut n1-n3',
      'request c1 hello',
      'loss 12.5%',
    ]
      .map(parse)
      .filter((choice) => refusal(scenario, world, choice) === null);
    const choice = ideas[die % ideas.length]!;
    script.push([world.seq, world.now, choice]);
    ({ world } = apply(protocol, scenario, world, choice));
  }
  while (world.seq < length) {
    const next = scheduler(world)!;
    ({ world } = apply(protocol, scenario, world, next[1], next[0]));
  }
  return { version: 1, scenario, script, length };
}

export function shared(trace: Trace, position = trace.length): Shared {
  return {
    trace,
    position,
    checksum: signature(replayWithMoments(gossipPlugin, { trace, position, checksum: null }).moments.at(-1)!.world),
  };
}

/** Describes the load error of an opened run, or returns null. */
export function loadErrorText({ loadError }: Opened): string | null {
  return loadError === null ? null : `${loadError.kind}: ${explain(loadError, 'en')}`;
}
