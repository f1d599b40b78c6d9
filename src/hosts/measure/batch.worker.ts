/** The entry point of the command line's measuring threads. It measures one whole run at a time, and keeps no checkpoints. */
import { measuring } from '#checks/measure/measure.ts';
import { CHECKPOINT_MS } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { importPlugin } from '#protocols/registry.ts';
import type { FromBatchWorker, ToBatchWorker } from './wire.ts';

const say = (message: FromBatchWorker): void => self.postMessage(message);

self.onmessage = async ({ data: { scenario, until, warmUp } }: MessageEvent<ToBatchWorker>) => {
  const plugin = (await importPlugin(scenario.protocol)).default as ProtocolPlugin;
  const run = measuring(plugin, scenario, { until, warmUp });
  let next = run.next();
  for (; next.done !== true; next = run.next())
    if (next.value.at % CHECKPOINT_MS === 0) say({ reached: next.value.at });
  say({ report: next.value });
};
