/** A worker that answers the questions of the placement lab. */
import { PlacementWorker, type Question } from '#placement/lab/stats.ts';
import type { FromPlacementWorker } from './placement-worker.ts';

const placementWorker = new PlacementWorker(() => performance.now());
const say = (message: FromPlacementWorker): void => self.postMessage(message);
self.onmessage = ({ data }: MessageEvent<Question>) => say({ paneStats: placementWorker.computeStats(data) });
