/** Creates a lab without a page, with its nodes in this process. */
import { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export async function idleLab(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  time: Millis = 0,
  scenarioId: string | null = null,
): Promise<Lab> {
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), plugin, scenario, {
    scenarioId,
  });
  await goTo(lab, time);
  return lab;
}

/** Advances all runs on the lab's screen to the given time. */
export async function goTo(lab: Lab, time: Millis): Promise<void> {
  await lab.screen.act(lab.run, () => lab.run.reach(time), 'stuck');
}

/** Resolves when the lab has finished all queued work. */
export function settled(lab: Lab): Promise<void> {
  return lab.screen.queue(() => Promise.resolve());
}
