/** Shows a parsed trace: its diagram, the search, and the details of the selected event. */
import { useCallback, useMemo, useRef, useState } from 'react';
import { zoneText } from '#app/tool-pages/traces/note-format.ts';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import type { Execution, ForeignTrace, TraceNote } from '#app/tool-pages/traces/trace.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import page from '#ui/shared/page/page.module.css';
import diagram from '#ui/shared/page/diagram.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Details, MissingFeatures } from './Details.tsx';
import { folded, type Fold } from './fold.ts';
import { BandLegend, Leaders } from './Leaders.tsx';
import { Picture, type PictureHandle } from './Picture.tsx';
import { matching } from './search.ts';
import { Tools } from './Tools.tsx';
import styles from './traces.module.css';
import { nextFound } from './navigation.ts';
import { traceViewStrings } from './strings/en.ts';

/** Lists what the log parser assumed or skipped, for example the server names and the time zone. */
function Assumptions({ notes }: { readonly notes: readonly TraceNote[] }) {
  const title = useStrings(traceViewStrings).assumptions;
  const sentences = new Set(notes.map(useStrings(traceStrings).note));
  const narrow = useMedia('(width < 700px)');
  if (sentences.size === 0) return null;
  return (
    <details className={`${styles.lacks} ${styles.assumptions}`} open={!narrow}>
      <summary>{title}</summary>
      <ul>
        {[...sentences].map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </details>
  );
}

const NONE: ReadonlySet<number> = new Set();

interface Props {
  readonly name: string;
  readonly trace: ForeignTrace;
  readonly notes: readonly TraceNote[];
  readonly ask: (() => void) | null;
}

export function TraceDiagram({ name, trace, notes, ask }: Props) {
  const [number, setNumber] = useState(0);
  const [query, setQuery] = useState('');
  const [folds, setFolds] = useState(false);
  const [open, setOpen] = useState(NONE);
  /** The index of the selected event. */
  const [selected, setSelected] = useState<number | null>(null);
  const picture = useRef<PictureHandle>(null);
  const search = useRef<HTMLInputElement>(null);
  const execution = trace.executions[number]!;
  const { leadership } = execution;
  const fold = useMemo(() => folded(execution, folds, open), [execution, folds, open]);
  const found = useMemo(() => matching(execution, query), [execution, query]);
  const reveal = useCallback((event: number) => {
    setSelected(event);
    picture.current?.reveal(event);
  }, []);
  const toFound = (direction: 1 | -1): void => {
    const next = found === null ? null : nextFound(found, selected, direction);
    if (next !== null) reveal(next);
  };
  const choose = (index: number): void => {
    setNumber(index);
    setSelected(null);
    setOpen(NONE);
  };
  const unfold = (): void => setOpen(withRunOf(selected, fold, open));
  return (
    <div className={`${diagram.opened} ${styles.opened}`}>
      <About name={name} format={trace.format} execution={execution} />
      <Tools
        trace={trace}
        number={number}
        choose={choose}
        field={search}
        query={query}
        setQuery={setQuery}
        found={found?.size ?? null}
        of={execution.events.length}
        toFound={toFound}
        folds={execution.arrows.length === 0 ? null : folds}
        setFolds={setFolds}
        picture={picture}
        ask={ask}
      />
      <div className={`${diagram.body} ${styles.body}`}>
        <Picture
          handle={picture}
          execution={execution}
          fold={fold}
          selected={selected}
          found={found}
          select={setSelected}
          search={() => search.current?.focus()}
          toFound={toFound}
          toggle={() => {
            if (execution.arrows.length > 0) setFolds(!folds);
          }}
          apart={unfold}
        />
        <div className={`${diagram.side} ${styles.side}`}>
          {leadership && <Leaders execution={execution} leadership={leadership} selected={selected} reveal={reveal} />}
          <Details execution={execution} fold={fold} selected={selected} reveal={reveal} apart={unfold} />
          <Assumptions notes={notes} />
          <MissingFeatures format={trace.format} execution={execution} />
        </div>
      </div>
    </div>
  );
}

function About({
  name,
  format,
  execution: { events, lanes, arrows, loop, clock, leadership },
}: Pick<ForeignTrace, 'format'> & { readonly name: string; readonly execution: Execution }) {
  const strings = useStrings(traceViewStrings);
  return (
    <div className={styles.about}>
      <h3>{name}</h3>
      <span className={page.chip}>{strings.formats[format]}</span>
      <p>
        {strings.size(events.length, lanes.length, arrows.length)}
        {loop !== undefined && ` ${strings.loop(loop)}`}
      </p>
      {clock?.offsetMinutes != null && <p className={styles.label}>· {strings.zone(zoneText(clock.offsetMinutes))}</p>}
      {clock && leadership && <BandLegend />}
    </div>
  );
}

/** Adds the selected event's collapsed group to `open`, so that its events are shown individually. */
function withRunOf(selected: number | null, fold: Fold, open: ReadonlySet<number>): ReadonlySet<number> {
  const mark = selected === null ? undefined : fold.marks[fold.markOf[selected]!];
  return mark === undefined || mark.events.length === 1 ? open : new Set([...open, mark.events[0]!]);
}
