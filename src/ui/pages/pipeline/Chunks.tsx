/** The chunks of each file as they reach the index, and the editor for the sample's second version. */
import { X } from 'lucide-react';
import { useId, useState } from 'react';
import { useStore } from 'zustand';
import { editCopy, ORIGINALS, pipeline, removeFile } from '#app/tool-pages/pipeline/pipeline-store.ts';
import { PIPELINE_LIMITS, type IndexedChunk } from '#chunking/pipeline.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './pipeline.module.css';
import { pipelineStrings } from './strings/en.ts';
import { Strip } from './Strip.tsx';
import { useResult } from './use-result.ts';

const sizeOf = (chunks: readonly IndexedChunk[]): number => chunks.reduce((sum, { bytes }) => sum + bytes, 0);

export function Chunks() {
  const strings = useStrings(pipelineStrings);
  const source = useStore(pipeline, (state) => state.source);
  const heading = useId();
  return (
    <section className={styles.panel} aria-labelledby={heading}>
      <div className={styles.panelHead}>
        <h2 id={heading}>{strings.chunksTitle}</h2>
        <p className={styles.legend}>
          <span data-mark="new">{strings.legend.isNew}</span>
          <span data-mark="known">{strings.legend.isKnown}</span>
          <span>{strings.legend.colour}</span>
        </p>
      </div>
      <Files />
      {source === 'files' ? <p className={styles.dropZone}>{strings.dropHere}</p> : <Editor sample={source} />}
      <p className={styles.note}>{strings.privacy(PIPELINE_LIMITS.files, PIPELINE_LIMITS.bytes)}</p>
    </section>
  );
}

function Files() {
  const strings = useStrings(pipelineStrings);
  const result = useResult();
  const [pointedAt, setPointedAt] = useState<IndexedChunk>();
  if (result === null || result.chunks.length === 0) return null;
  const { job, names, lookups } = result;
  const scale = Math.max(1, ...result.chunks.map(sizeOf));
  const all = result.chunks.flat();
  // The chunk under the pointer may belong to an earlier result.
  const pointed = all.find((chunk) => chunk === pointedAt);
  const uses = all.filter(({ digest }) => digest === pointed?.digest).length;
  return (
    <>
      <ul className={styles.files}>
        {result.chunks.map((chunks, at) => {
          const added = chunks.filter(({ isNew }) => isNew);
          return (
            <li key={at}>
              <div className={styles.fileHead}>
                <h3>{names[at]}</h3>
                <span>{strings.fileSummary(chunks.length, added.length, sizeOf(added))}</span>
                {job.source === 'files' && (
                  <IconButton label={strings.remove(names[at]!)} onClick={() => removeFile(job.files[at]!)}>
                    <X size={14} aria-hidden />
                  </IconButton>
                )}
              </div>
              <Strip
                label={names[at]!}
                chunks={chunks}
                scale={scale}
                highlighted={pointed?.digest}
                onPoint={setPointedAt}
              />
            </li>
          );
        })}
      </ul>
      <p className={styles.detail}>
        {pointed === undefined
          ? strings.lookups(lookups.total, lookups.avoided, lookups.falsePositives)
          : strings.chunkDetail(pointed.bytes, pointed.offset, pointed.digest.slice(0, 12), uses)}
      </p>
    </>
  );
}

function Editor({ sample }: { readonly sample: keyof typeof ORIGINALS }) {
  const strings = useStrings(pipelineStrings);
  const text = useStore(pipeline, ({ copies }) => copies[sample]);
  const id = useId();
  return (
    <div className={styles.editor}>
      <label htmlFor={id}>{strings.editor}</label>
      <button type="button" className={controls.link} onClick={() => editCopy(sample, ORIGINALS[sample])}>
        {strings.revert}
      </button>
      <textarea
        id={id}
        className={controls.field}
        rows={5}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        value={text}
        onChange={({ target }) => editCopy(sample, target.value)}
      />
    </div>
  );
}
