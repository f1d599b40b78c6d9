/** What the Traffic button does. It is loaded on the first click. */
import type { Reading } from '#app/narration/rounds/reading.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { routeTraffic } from '#app/play/faults/route-command.ts';
import type { Branch } from '#app/run/branch.ts';
import { momentOf } from '#app/state.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis } from '#model/protocol.ts';
import type { Controller } from './controller.ts';
import { meanDelayIn, trafficIn } from './traffic.ts';

/** A transaction takes about six message delays, so requests do not queue up. */
const DELAYS_PER_REQUEST = 7;
/** The followers of a new leader may need this many intervals before they can serve or redirect a client. */
const SETTLING_INTERVALS = 3;

/** Switching traffic on also starts Play. */
export async function toggleTraffic(controller: Controller): Promise<void> {
  const { store } = controller.lab;
  const reading = await readingOf(store.getState().branch, store.getState().language);
  const state = store.getState();
  const choices = trafficChoices(reading, state.branch, state.cursor);
  const isStarting = choices.length > 0 && trafficIn(momentOf(state).world).length === 0;
  if (isStarting && !controller.isPlaying) controller.togglePlay();
  return controller.act(choices);
}

/** Stops every workload, or starts one if there is none. Its writes wait for the run's first leader. */
export function trafficChoices({ voice }: Reading, branch: Branch, seq: number): readonly Choice[] {
  const { world } = branch.moments[seq]!;
  const busy = trafficIn(world);
  if (busy.length > 0) return busy.map((node) => ({ type: 'request', node, command: 'traffic off' }));
  const every = Math.ceil((DELAYS_PER_REQUEST * meanDelayIn(world)) / 10) * 10;
  const isEarly =
    voice.roundTable?.electsLeaders === true && world.now < firstLedAt(branch) + SETTLING_INTERVALS * every;
  return routeTraffic(branch, seq, every, isEarly);
}

function firstLedAt({ plugin, moments }: Branch): Millis {
  return moments.find(({ world }) => leaderOf(plugin.protocol, world) !== null)?.world.now ?? Infinity;
}
