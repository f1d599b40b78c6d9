/** A worker that answers the questions of the placement lab. */
import { Surveyor, type Question } from '#placement/lab/stats.ts';
import type { FromSurveyor } from './placement-worker.ts';

const surveyor = new Surveyor(() => performance.now());
const say = (message: FromSurveyor): void => self.postMessage(message);
self.onmessage = ({ data }: MessageEvent<Question>) => say({ surveys: surveyor.survey(data) });
