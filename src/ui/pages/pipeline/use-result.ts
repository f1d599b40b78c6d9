import { useStore } from 'zustand';
import { pipeline, type PageJob } from '#app/tool-pages/pipeline/pipeline-store.ts';
import type { PipelineResult } from '#chunking/pipeline.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { pipelineStrings } from './strings/en.ts';

interface ShownResult extends PipelineResult {
  readonly job: PageJob;
  /** The labels of the files. Those with the same file name are numbered. */
  readonly names: readonly string[];
  readonly fileNames: readonly string[];
  readonly restored: readonly Blob[];
}

/** The latest result, with the job that produced it and the names of that job's files. */
export function useResult(): ShownResult | null {
  const { versions, version } = useStrings(pipelineStrings);
  const shown = useStore(pipeline, (state) => state.shown);
  if (shown === null || !('result' in shown.outcome)) return null;
  const fileNames = shown.job.files.map((file, at) => (file instanceof File ? file.name : versions[at]!));
  const names = fileNames.map((name, at) => {
    const count = (list: readonly string[]) => list.filter((other) => other === name).length;
    return count(fileNames) === 1 ? name : version(name, count(fileNames.slice(0, at + 1)));
  });
  return { ...shown.outcome.result, job: shown.job, names, fileNames, restored: shown.outcome.restored };
}
