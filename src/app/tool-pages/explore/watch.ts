/** Opens a search finding as a run, or turns it into a link. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { play } from '#kernel/replay.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { Trace } from '#model/trace.ts';
import { encodeLink } from '#app/share/codec.ts';
import { asFinding, type Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import type { Lab } from '#app/lab.ts';
import { startNodes } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Finding } from './job.ts';

/** Wraps the whole run for sharing. */
function shared(plugin: ProtocolPlugin, trace: Trace, position = trace.length): Shared {
  const { protocol } = plugin;
  let world = initialWorld(protocol, trace.scenario);
  for (const moment of play(
    protocol,
    trace.scenario,
    scriptScheduler(trace.script, clockScheduler(trace.scenario)),
    trace.length,
  ))
    world = moment.world;
  return asFinding(plugin, { trace, position, checksum: signature(world) });
}

/** The maximum number of events to play back. */
const WATCHED = 100;

/** Waits for Next round. Without guides, it plays the run to its end, and starts a long one near that end. */
function playOut(lab: Lab): void {
  const { length, embedded, preferences } = lab.store.getState();
  if (preferences.guides && !embedded) return void startNodes(lab);
  lab.seek(Math.max(0, length - 1 - WATCHED));
  lab.play();
}

/**
 * Opens a run at its beginning and guides the user to the violation. `open` resolves to false if the run cannot be
 * opened.
 */
export async function guideThrough(lab: Lab, property: string, open: () => Promise<boolean>): Promise<boolean> {
  const { embedded, preferences } = lab.store.getState();
  const guided = !embedded && preferences.guides;
  return controllerOf(lab).whileLoading(async () => {
    const opened = await open();
    const leads =
      opened && guided && (await (await import('#app/learn/open/guide.ts')).startViolation(lab, property)) !== null;
    if (opened && !leads) playOut(lab);
    return opened;
  });
}

/** Plays a run that was found. `property` is the one violated at its end, if any. */
export async function watchFinding(
  lab: Lab,
  plugin: ProtocolPlugin,
  { trace, property }: Pick<Finding, 'trace'> & Partial<Pick<Finding, 'property'>>,
): Promise<void> {
  const open = async () => (await lab.openShared(plugin, shared(plugin, trace, 0), null)) === null;
  if (property !== undefined) {
    await guideThrough(lab, property, open);
    return;
  }
  await open();
  playOut(lab);
}

/** Opens a finding at its last event, where the property is violated. */
export async function openAtEnd(lab: Lab, plugin: ProtocolPlugin, { trace }: Pick<Finding, 'trace'>): Promise<void> {
  await lab.openShared(plugin, shared(plugin, trace), null);
}

export async function linkOf(plugin: ProtocolPlugin, trace: Trace): Promise<string> {
  const { fragment } = await encodeLink(plugin, shared(plugin, trace));
  return `#${fragment}`;
}
