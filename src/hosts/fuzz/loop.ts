/** The main loop of a fuzzing worker. It works in slices, so that it can receive messages and report progress. */
import { Fuzzer, type SeedSearch } from '#checks/fuzz/fuzzer.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { atMostEvery, Pausable } from '#hosts/event-loop.ts';
import type { FromFuzzer, FuzzerState, SeedRange, ToFuzzer } from './wire.ts';

/** Events per slice, which take a few tens of milliseconds. */
const SLICE_EVENTS = 2_000;
/** Milliseconds between progress reports. */
const REPORT_INTERVAL_MS = 200;

/** `load` finds a plugin by its protocol's name, and `post` sends a response. */
export function fuzzLoop(
  load: (protocol: string) => Promise<ProtocolPlugin>,
  post: (message: FromFuzzer) => void,
): (message: ToFuzzer) => void {
  const work = new Pausable();
  let last = Infinity;
  let hunt: SeedSearch | null = null;

  const runHunt = async (plugin: ProtocolPlugin, { last: end, deep, ...params }: SeedRange): Promise<void> => {
    last = Math.min(last, end ?? Infinity);
    const Search = deep ? (await import('#checks/fuzz/deep/deep-fuzzer.ts')).DeepFuzzer : Fuzzer;
    const running = new Search(plugin, await plugin.randomTests(), params);
    hunt = running;
    const report = atMostEvery(REPORT_INTERVAL_MS, () => post({ type: 'hunting', state: stateOf(running) }));
    for (await work.nextSlice(); running.seed <= last; await work.nextSlice()) {
      running.last = last;
      const found = running.advance(SLICE_EVENTS);
      if (found !== null) return post({ type: 'hunted', state: stateOf(running), found });
      report();
    }
    post({ type: 'hunted', state: stateOf(running), found: null });
  };

  const runShrink = async (
    plugin: ProtocolPlugin,
    { trace, property }: Extract<ToFuzzer, { type: 'shrink' }>,
  ): Promise<void> => {
    const shrink = new Shrink(plugin, trace, property, { audit: (await plugin.randomTests()).audit });
    const report = atMostEvery(REPORT_INTERVAL_MS, () => post({ type: 'shrinking', progress: shrink.progress }));
    while (!shrink.advance(SLICE_EVENTS)) {
      report();
      await work.nextSlice();
    }
    post({ type: 'shrunk', progress: shrink.progress, trace: shrink.trace });
  };

  const run = async (protocol: string, task: (plugin: ProtocolPlugin) => Promise<void>): Promise<void> => {
    try {
      await task(await load(protocol));
    } catch (error) {
      // Posted, because a page does not learn of unhandled errors in its workers.
      const why = `a worker failed: ${error instanceof Error ? error.message : String(error)}`;
      post({ type: 'failed', why, state: hunt === null ? null : stateOf(hunt) });
    }
  };

  return (message) => {
    switch (message.type) {
      case 'hunt':
        return void run(message.lane.protocol, (plugin) => runHunt(plugin, message.lane));
      case 'shrink':
        return void run(message.protocol, (plugin) => runShrink(plugin, message));
      case 'until':
        last = Math.min(last, message.last);
        return;
      case 'pause':
        return work.pause();
      case 'resume':
        return work.resume();
    }
  };
}

function stateOf({ tally, seed, fired }: SeedSearch): FuzzerState {
  return { tally, next: seed, fired: [...fired] };
}
