/** The entry point of the worker that computes the placement tool's statistics. */
import { StatsCalculator, type Question } from '#placement/lab/stats.ts';
import type { FromPlacementWorker } from './placement-worker.ts';

const calculator = new StatsCalculator(() => performance.now());
const say = (message: FromPlacementWorker): void => self.postMessage(message);
self.onmessage = ({ data }: MessageEvent<Question>) => say({ paneStats: calculator.computeStats(data) });
