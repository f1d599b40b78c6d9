/**
 * Shows a checked history: its verdict, its operations as bars and as a list, the search and the selected operation.
 */
import { ClipboardPaste, FileUp, LocateFixed, Route } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { closeHistory, historyOf } from '#app/tool-pages/histories/history-store.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import { ZoomButtons } from '#ui/shared/drawing/ZoomButtons.tsx';
import { openFile } from '#ui/shared/file-chooser.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Diagram, SearchField } from '#ui/shared/tool/Diagram.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { ToolPage } from '#ui/shared/tool/ToolPage.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { Anomalies } from './anomalies/Anomalies.tsx';
import { ChartView } from './chart/ChartView.tsx';
import { Details, Legend } from './Details.tsx';
import styles from './histories.module.css';
import { OperationList } from './OperationList.tsx';
import { Settings } from './Settings.tsx';
import { historyStrings } from './strings/en.ts';
import { useChart, ZOOM } from './use-chart.ts';
import { Verdict } from './Verdict.tsx';

export function CheckedHistory({ title, opened }: { readonly title: string; readonly opened: OpenedHistory }) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  const { name, progress, problem, isInitialRefused } = useStore(historyOf(lab));
  const [panel, setPanel] = useState<string | null>(null);
  const view = useChart(opened);
  const { look, change, model, found, selected, go, toWrong } = view;
  const { checkResult } = opened;
  const toggleOrder = (): void => change({ showsOrder: !look.showsOrder });
  const main = (
    <>
      <Settings opened={opened} look={look} change={change} />
      <Details model={model} checkResult={checkResult} selected={selected} />
    </>
  );
  return (
    <ToolPage
      title={title}
      problem={
        problem &&
        (isInitialRefused
          ? strings.badInitial(problem)
          : strings.badChoice(problem, strings.models[opened.model] ?? opened.model))
      }
      headline={<Verdict opened={opened} progress={progress} />}
      settings={{ label: strings.settings, title: strings.settings, main }}
      moment={
        <>
          <div className={tool.row}>
            <h2>{strings.operations}</h2>
          </div>
          <OperationList model={model} found={found} selected={selected} choose={go} />
        </>
      }
      primary={
        <button type="button" className={controls.primary} onClick={() => openFile(lab)}>
          <FileUp size={16} aria-hidden />
          {strings.open}
        </button>
      }
      actions={[
        { label: strings.paste, icon: ClipboardPaste, run: () => closeHistory(lab), place: 'bar' },
        ...(checkResult.firstBad === null ? [] : [{ label: strings.toWrong, icon: LocateFixed, run: toWrong }]),
        ...(checkResult.order === null
          ? []
          : [{ label: strings.order, icon: Route, run: toggleOrder, pressed: look.showsOrder }]),
      ]}
      drawers={[]}
      open={panel}
      onOpen={setPanel}
    >
      <HistoryDiagram name={name} opened={opened} view={view} />
    </ToolPage>
  );
}

interface DiagramProps {
  readonly name: string;
  readonly opened: OpenedHistory;
  readonly view: ReturnType<typeof useChart>;
}

function HistoryDiagram({ name, opened, view }: DiagramProps) {
  const strings = useStrings(historyStrings);
  const { look, change, chart, search, model, found, selected, setSelected, go, toFound } = view;
  const { operations } = opened.checkResult;
  const processes = useMemo(() => new Set(operations.map(({ process }) => process)).size, [operations]);
  return (
    <Diagram
      name={name}
      remark={strings.about(strings.formats[opened.format], operations.length, processes)}
      search={
        <SearchField
          ref={search}
          label={strings.find}
          hint={strings.findHint}
          query={look.query}
          found={found && strings.found(found.size)}
          onChange={(query) => change({ query })}
          onStep={toFound}
        />
      }
      zoom={
        <ZoomButtons
          strings={strings}
          factor={ZOOM}
          zoom={(factor) => chart.current?.zoom(factor)}
          fit={() => chart.current?.fit()}
          size={16}
        />
      }
    >
      <div className={styles.evidence}>
        <ChartView
          handle={chart}
          shown={{ model, selected, found, showsOrder: look.showsOrder }}
          choose={setSelected}
        />
        {opened.transactions !== null && <Anomalies opened={opened} selected={selected} choose={go} />}
      </div>
      <Legend model={model} />
    </Diagram>
  );
}
