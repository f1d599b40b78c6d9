/** The page of a parsed trace: what it shows, its leaders, the selected event and how it was read. */
import { ClipboardPaste, EyeOff, FileText, FolderOpen, List, Regex, UnfoldHorizontal } from 'lucide-react';
import { useMemo, useState } from 'react';
import { tellLeadership, type ToldLeadership } from '#app/tool-pages/traces/leader-text.ts';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import { leaderStrings } from '#app/tool-pages/traces/strings/leaders.ts';
import { closeTrace } from '#app/tool-pages/traces/trace-store.ts';
import type { ForeignTrace, TraceNote } from '#app/tool-pages/traces/trace.ts';
import { joinSentences } from '#base/prose.ts';
import { openFile, openFolder } from '#ui/shared/file-chooser.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Fact, Headline } from '#ui/shared/tool/Headline.tsx';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { ToolPage } from '#ui/shared/tool/ToolPage.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Details, MissingFeatures, Notes } from './Details.tsx';
import { Leaders } from './Leaders.tsx';
import { traceViewStrings } from './strings/en.ts';
import { TraceDiagram } from './TraceDiagram.tsx';
import { useSelection, type Selection } from './use-selection.ts';

interface Props {
  readonly title: string;
  readonly name: string;
  readonly trace: ForeignTrace;
  readonly notes: readonly TraceNote[];
  readonly ask: (() => void) | null;
}

export function TracePage({ title, name, trace, notes, ask }: Props) {
  const lab = useLab();
  const strings = useStrings(traceViewStrings);
  const leaders = useStrings(leaderStrings);
  const assumptions = notes.map(useStrings(traceStrings).note);
  const language = useLabState((state) => state.language);
  const [panel, setPanel] = useState<string | null>(null);
  const selection = useSelection(trace);
  const { execution, selected, folds, toggle } = selection;
  const told = useMemo(
    () => execution.leadership && tellLeadership(execution, execution.leadership, language),
    [execution, language],
  );
  const hasMoment = (usePhone() && panel === null) || told !== undefined;
  const label = told ? leaders.title : strings.walk;
  const main = (
    <>
      {told && <Leaders {...selection} told={told} />}
      {!told && <Details {...selection} />}
      {assumptions.length > 0 && <h3>{strings.assumptions}</h3>}
      <Notes sentences={assumptions} />
    </>
  );
  return (
    <ToolPage
      title={title}
      headline={<TraceHeadline trace={trace} told={told} selection={selection} />}
      settings={{ label, title: label, icon: List, main }}
      moment={hasMoment && selected !== null ? <Details {...selection} /> : undefined}
      primary={
        <button type="button" className={controls.primary} onClick={() => openFile(lab)}>
          <FileText size={16} aria-hidden />
          {strings.open}
        </button>
      }
      actions={[
        { label: strings.openFolder, icon: FolderOpen, run: () => openFolder(lab) },
        { label: strings.paste, icon: ClipboardPaste, run: () => closeTrace(lab) },
        ...(ask === null ? [] : [{ label: strings.expression, icon: Regex, run: ask }]),
        ...(execution.arrows.length === 0
          ? []
          : [{ label: strings.collapse, icon: UnfoldHorizontal, run: toggle, pressed: folds }]),
      ]}
      drawers={[
        {
          id: 'lacks',
          label: strings.lacks.title,
          icon: EyeOff,
          content: <MissingFeatures format={trace.format} execution={execution} />,
        },
      ]}
      open={panel}
      onOpen={setPanel}
    >
      <TraceDiagram name={name} selection={selection} />
    </ToolPage>
  );
}

interface HeadlineProps {
  readonly trace: ForeignTrace;
  readonly told: ToldLeadership | undefined;
  readonly selection: Selection;
}

function TraceHeadline({ trace, told, selection: { execution, number, choose } }: HeadlineProps) {
  const strings = useStrings(traceViewStrings);
  const { events, lanes, loop } = execution;
  const [text, ...facts] = told ? [...told.findings, told.elections] : [strings.summary(events.length, lanes.length)];
  const options = trace.executions.map(({ name }, index) => [index, name || strings.unnamed(index + 1)] as const);
  return (
    <Headline
      name={strings.formats[trace.format]}
      text={text!}
      aside={
        options.length > 1 && (
          <label>
            {strings.execution} <Select value={number} options={options} onChange={choose} />
          </label>
        )
      }
    >
      {facts.length > 0 && <Fact>{joinSentences(facts)}</Fact>}
      {loop !== undefined && <Fact>{strings.loop(loop)}</Fact>}
      {!told && trace.format === 'log' && <Fact>{strings.noRoles}</Fact>}
      {told && <p className={tool.note}>{joinSentences(told.caveats)}</p>}
    </Headline>
  );
}
