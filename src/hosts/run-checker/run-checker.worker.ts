/** A worker that judges what clients saw of a run, by the specification of its exhibit. */
import { runToEnd } from '#base/run-to-end.ts';
import { judgeRunInSlices, type RunJudgement } from '#checks/whole-run.ts';
import type { RunQuestion } from './run-checker.ts';

async function judged({ protocol, disks, events, configurations }: RunQuestion): Promise<RunJudgement> {
  const { exhibits, attachedSource } = await import('#protocols/index.ts');
  const exhibit = await [...exhibits, attachedSource].find(({ name }) => name === protocol)?.load();
  if (exhibit?.spec == null) throw new Error(`there is nothing to judge ${protocol} by`);
  return runToEnd(judgeRunInSlices(exhibit.spec, disks, events, configurations));
}

self.onmessage = ({ data }: MessageEvent<RunQuestion>) => {
  judged(data).then((judgement) => self.postMessage(judgement), reportError);
};
