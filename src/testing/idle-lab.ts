/** A lab without a page, whose nodes live in place. */
import { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export async function idleLab(plugin: ProtocolPlugin, scenario: Scenario, time: Millis = 0): Promise<Lab> {
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), plugin, scenario, {});
  await goTo(lab, time);
  return lab;
}

/** With every run on its screen. */
export async function goTo(lab: Lab, time: Millis): Promise<void> {
  await lab.screen.act(lab.run, () => lab.run.reach(time), 'stuck');
}

/** When all that was asked of it is done. */
export function settled(lab: Lab): Promise<void> {
  return lab.screen.queue(() => Promise.resolve());
}
