/** The page that shows a trace written by another tool, and explains what the trace cannot show. */
import { ClipboardPaste, FolderOpen } from 'lucide-react';
import { useLayoutEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { TRACE_SAMPLES } from '#app/tool-pages/traces/samples.ts';
import { closeTrace, readAgain, restoreTrace, showTrace, traceOf } from '#app/tool-pages/traces/trace-store.ts';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import { useLocalContent } from '#ui/shared/copy/local-content.ts';
import { openFolder } from '#ui/shared/file-chooser.ts';
import { TextEntry } from '#ui/shared/page/TextEntry.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { ExpressionForm } from './ExpressionForm.tsx';
import { TracePage } from './TracePage.tsx';
import { traceViewStrings } from './strings/en.ts';

export function TraceView({ title }: PageProps) {
  const strings = useStrings(traceViewStrings);
  const lab = useLab();
  const { files, reading, working } = useStore(traceOf(lab));
  useLayoutEffect(() => void restoreTrace(lab), [lab]);
  useLocalContent(reading === null ? null : 'input');
  if (reading !== null)
    return <Opened key={files.map(({ path, text }) => `${path} ${text.length}`).join()} title={title} />;
  return (
    <FormPage title={title}>{working ? <p role="status">{strings.reading}</p> : <Entry problem={null} />}</FormPage>
  );
}

function FormPage({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const lab = useLab();
  const strings = useStrings(traceViewStrings);
  const { reading } = useStore(traceOf(lab));
  const actions = (
    <>
      {reading !== null && (
        <button type="button" className={controls.button} onClick={() => closeTrace(lab)}>
          <ClipboardPaste size={16} aria-hidden />
          {strings.paste}
        </button>
      )}
      <button type="button" className={controls.button} onClick={() => openFolder(lab)}>
        <FolderOpen size={16} aria-hidden />
        {strings.openFolder}
      </button>
    </>
  );
  return (
    <ViewFrame title={title} text={strings.text} actions={actions}>
      {children}
    </ViewFrame>
  );
}

function Entry({ problem }: { readonly problem: { readonly name: string; readonly detail: string } | null }) {
  const lab = useLab();
  return (
    <TextEntry
      draftName="trace box"
      strings={useStrings(traceViewStrings).entry}
      samples={TRACE_SAMPLES}
      problem={problem === null ? null : { ...problem, title: `${problem.name}:` }}
      open={(text, path) => void showTrace(lab, [{ path, text }])}
    />
  );
}

/** Shows the parsed trace or, for an unrecognised log, asks how to parse it. */
function Opened({ title }: { readonly title: string }) {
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
      <FormPage title={title}>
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
      </FormPage>
    );
  }
  if ('wrong' in reading)
    return (
      <FormPage title={title}>
        <Entry problem={{ name, detail: wrong! }} />
      </FormPage>
    );
  return (
    <TracePage
      key={JSON.stringify(reading.expressions)}
      title={title}
      name={name}
      trace={reading.trace}
      notes={[...(reading.trace.notes ?? []), ...notes]}
      ask={reading.expressions === null ? null : () => setAsking(true)}
    />
  );
}
