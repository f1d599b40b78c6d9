/** The storage pipeline page. */
import { ArrowRight, FilePlus } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { draftsOf } from '#app/screen/drafts.ts';
import { updatePage } from '#app/site/address/history.ts';
import { EXPERIMENTS } from '#app/tool-pages/pipeline/experiments.ts';
import { keepFiles } from '#app/tool-pages/pipeline/kept-files.ts';
import { encodePipelineQuery } from '#app/tool-pages/pipeline/pipeline-address.ts';
import {
  addFiles,
  hasOwnInput,
  openExperiment,
  openPipelineQuery,
  pipeline,
  watchPipeline,
  type Refusal,
} from '#app/tool-pages/pipeline/pipeline-store.ts';
import { PIPELINE_LIMITS } from '#chunking/pipeline.ts';
import { useLocalContent } from '#ui/shared/copy/local-content.ts';
import content from '#ui/shared/page/content.module.css';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { Chunks } from './Chunks.tsx';
import styles from './pipeline.module.css';
import { ReadBack, ReadSummary } from './ReadBack.tsx';
import { Stages } from './Stages.tsx';
import { pipelineStrings, type en } from './strings/en.ts';

/**
 * Takes the files that are dropped anywhere in the window, which the site would otherwise try to open as a run or a log.
 * Returns whether files are being dragged over the window.
 */
function useDroppedFiles(onDrop: (files: readonly File[]) => void): boolean {
  const [isDragging, setDragging] = useState(false);
  useEffect(() => {
    const handle = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault();
      event.stopPropagation();
      setDragging(event.type === 'dragover' || (event.type === 'dragleave' && event.relatedTarget !== null));
      if (event.type === 'drop') onDrop([...event.dataTransfer.files]);
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      window.addEventListener(type, handle, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [onDrop]);
  return isDragging;
}

/** Applies the settings in the address, and rewrites the address when they change. A bad address stays until then. */
function useAddress(query: string): void {
  const lab = useLab();
  useEffect(() => {
    const write = (): void => {
      const state = pipeline.getState();
      if (state.refusal?.kind !== 'address')
        updatePage(lab, { name: 'pipeline', path: 'tools/pipeline' }, encodePipelineQuery(state));
    };
    draftsOf(lab).follow('pipeline', pipeline, ['copies']);
    openPipelineQuery(query);
    write();
    return pipeline.subscribe(write);
  }, [lab, query]);
}

function refusalText({ refusals }: typeof en, refusal: Refusal): string {
  if (refusal.kind === 'address') return refusals.address(refusal.name, refusal.value, refusal.allowed);
  if (refusal.kind === 'tooLarge') return refusals.tooLarge(refusal.bytes, PIPELINE_LIMITS.bytes);
  if (refusal.kind === 'unreadable') return refusals.unreadable(refusal.name);
  if (refusal.kind === 'tooMany') return refusals.tooMany(PIPELINE_LIMITS.files);
  return refusals.tooLong(PIPELINE_LIMITS.typedCharacters);
}

/** Says why the user's input was refused, or why the pipeline has no result. */
function Problem() {
  const strings = useStrings(pipelineStrings);
  const refusal = useStore(pipeline, (state) => state.refusal);
  const problem = useStore(pipeline, ({ shown }) =>
    shown !== null && 'problem' in shown.outcome ? shown.outcome.problem : null,
  );
  const element = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (refusal !== null) element.current?.scrollIntoView({ block: 'nearest' });
  }, [refusal]);
  const failure = problem && (problem.kind === 'failed' ? strings.failed(problem.detail) : strings.noEncryption);
  const text = refusal === null ? failure : refusalText(strings, refusal);
  if (text === null) return null;
  return (
    <p ref={element} className={page.problem} role="alert">
      {text}
    </p>
  );
}

export function PipelinePage({ title, query }: PageProps) {
  const strings = useStrings(pipelineStrings);
  const experiment = useStore(pipeline, (state) => state.experiment);
  const isBusy = useStore(pipeline, (state) => state.isBusy);
  const lab = useLab();
  useAddress(query);
  useEffect(() => keepFiles(draftsOf(lab)), [lab]);
  useLocalContent(useStore(pipeline, hasOwnInput) ? 'input' : null);
  useEffect(() => watchPipeline(), []);
  const isDragging = useDroppedFiles(addFiles);
  return (
    <ViewFrame
      title={title}
      text={strings.text}
      actions={
        <a className={`${controls.plain} ${content.action}`} href="#/file-store">
          {strings.fileStore}
          <ArrowRight size={14} aria-hidden />
        </a>
      }
    >
      <div className={styles.page} data-busy={isBusy}>
        <div className={styles.toolbar}>
          <div className={styles.experiments} role="group" aria-label={strings.experimentsLabel}>
            {EXPERIMENTS.map((name) => (
              <button
                key={name}
                type="button"
                className={controls.button}
                aria-pressed={name === experiment}
                onClick={() => openExperiment(name)}
              >
                {strings.experiments[name].title}
              </button>
            ))}
          </div>
          <AddFilesButton />
        </div>
        <div className={styles.explanation}>
          <p>{experiment === null ? strings.custom : strings.experiments[experiment].text}</p>
          <ReadSummary />
        </div>
        <span className={styles.working} aria-hidden>
          {strings.working}
        </span>
        {isDragging && <div className={styles.dropOverlay}>{strings.dropNow}</div>}
        <Problem />
        <Stages />
        <div className={styles.panels}>
          <Chunks />
          <ReadBack />
        </div>
      </div>
    </ViewFrame>
  );
}

function AddFilesButton() {
  const strings = useStrings(pipelineStrings);
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className={controls.primary} onClick={() => input.current!.click()}>
        <FilePlus size={15} aria-hidden />
        {strings.addFiles}
      </button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          void addFiles([...(target.files ?? [])]);
          target.value = ''; // The same file can then be chosen again.
        }}
      />
    </>
  );
}
