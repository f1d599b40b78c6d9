/** The page that shows a trace written by another tool, and explains what the trace cannot show. */
import { ClipboardPaste, FileText, FolderOpen } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { TRACE_SAMPLES } from '#app/tool-pages/traces/samples.ts';
import { closeTrace, readAgain, showTrace, traceOf } from '#app/tool-pages/traces/trace-store.ts';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import { openFile, openFolder } from '#ui/shared/files.ts';
import { TextEntry } from '#ui/shared/page/TextEntry.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import diagram from '#ui/shared/page/diagram.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { ExpressionForm } from './ExpressionForm.tsx';
import { TraceDiagram } from './TraceDiagram.tsx';
import styles from './traces.module.css';
import { traceViewStrings } from './strings/en.ts';

export function TraceView({ title }: PageProps) {
  const lab = useLab();
  const strings = useStrings(traceViewStrings);
  const { files, reading, working } = useStore(traceOf(lab));
  return (
    <ViewFrame
      title={title}
      text={strings.text}
      fill
      actions={
        <>
          {reading !== null && (
            <button
              type="button"
              className={controls.button}
              aria-label={strings.paste}
              onClick={() => closeTrace(lab)}
            >
              <ClipboardPaste size={16} aria-hidden />
              <span className={styles.label}>{strings.paste}</span>
            </button>
          )}
          <button type="button" className={controls.button} aria-label={strings.open} onClick={() => openFile(lab)}>
            <FileText size={16} aria-hidden />
            <span className={styles.label}>{strings.open}</span>
          </button>
          <button
            type="button"
            className={controls.button}
            aria-label={strings.openFolder}
            onClick={() => openFolder(lab)}
          >
            <FolderOpen size={16} aria-hidden />
            <span className={styles.label}>{strings.openFolder}</span>
          </button>
        </>
      }
    >
      {reading === null && working && (
        <p className={`${diagram.empty} ${styles.empty}`} role="status">
          {strings.reading}
        </p>
      )}
      {reading === null ? (
        !working && <Entry problem={null} />
      ) : (
        <Opened key={files.map(({ path, text }) => `${path} ${text.length}`).join()} />
      )}
    </ViewFrame>
  );
}

function Entry({ problem }: { readonly problem: { readonly name: string; readonly detail: string } | null }) {
  const lab = useLab();
  return (
    <TextEntry
      strings={useStrings(traceViewStrings).entry}
      samples={TRACE_SAMPLES}
      problem={problem === null ? null : { ...problem, title: `${problem.name}:` }}
      open={(text, path) => void showTrace(lab, [{ path, text }])}
    />
  );
}

/** Shows the parsed trace or, for an unrecognised log, asks how to parse it. */
function Opened() {
  const lab = useLab();
  const strings = useStrings(traceStrings);
  const { files, notes, reading, working, aside } = useStore(traceOf(lab));
  const [asking, setAsking] = useState(false);
  if (reading === null) return null;
  const wrong = 'wrong' in reading ? strings.wrong(reading.wrong, reading.path) : null;
  const name = files.length === 1 ? files[0]!.path : strings.files(files.length);
  if (reading.expressions !== null && (asking || wrong !== null)) {
    const read = (expressions: typeof reading.expressions & object): void =>
      void readAgain(lab, expressions).then(() => setAsking(false));
    const cancel = wrong === null ? () => setAsking(false) : null;
    return (
      <div className={`${diagram.opened} ${styles.opened}`}>
        <ExpressionForm
          name={name}
          text={files[0]?.text ?? ''}
          given={reading.expressions}
          wrong={wrong}
          working={working}
          aside={aside}
          read={read}
          cancel={cancel}
        />
      </div>
    );
  }
  if ('wrong' in reading) return <Entry problem={{ name, detail: wrong! }} />;
  return (
    <TraceDiagram
      key={JSON.stringify(reading.expressions)}
      name={name}
      trace={reading.trace}
      notes={[...(reading.trace.notes ?? []), ...notes]}
      ask={reading.expressions === null ? null : () => setAsking(true)}
    />
  );
}
