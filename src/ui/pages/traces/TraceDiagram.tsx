/** A trace's diagram, with its search and legend. */
import { useMemo, useRef } from 'react';
import { zoneText } from '#app/tool-pages/traces/note-format.ts';
import { ZoomButtons } from '#ui/shared/drawing/ZoomButtons.tsx';
import { Diagram, SearchField } from '#ui/shared/tool/Diagram.tsx';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { BandLegend } from './Leaders.tsx';
import { nextFound } from './navigation.ts';
import { Picture } from './Picture.tsx';
import { matching } from './search.ts';
import { traceViewStrings } from './strings/en.ts';
import type { Selection } from './use-selection.ts';

export function TraceDiagram({ name, selection }: { readonly name: string; readonly selection: Selection }) {
  const strings = useStrings(traceViewStrings);
  const { execution, handle, selected, reveal } = selection;
  const { events, lanes, arrows, clock, leadership } = execution;
  const [query, setQuery] = useKeptState(`log filter ${name} ${events.length}`, '');
  const search = useRef<HTMLInputElement>(null);
  const found = useMemo(() => matching(execution, query), [execution, query]);
  const toFound = (direction: 1 | -1): void => {
    const next = found === null ? null : nextFound(found, selected, direction);
    if (next !== null) reveal(next);
  };
  const size = strings.size(events.length, lanes.length, arrows.length);
  return (
    <Diagram
      name={name}
      remark={clock?.offsetMinutes == null ? size : `${size} · ${strings.zone(zoneText(clock.offsetMinutes))}`}
      search={
        <SearchField
          ref={search}
          label={strings.search}
          hint={strings.searchHint}
          query={query}
          found={found && strings.found(found.size, events.length)}
          onChange={setQuery}
          onStep={toFound}
        />
      }
      zoom={
        <ZoomButtons
          strings={strings}
          factor={1.5}
          zoom={(factor) => handle.current?.zoom(factor)}
          fit={() => handle.current?.fit()}
          size={16}
        />
      }
    >
      <Picture {...selection} found={found} search={() => search.current?.focus()} toFound={toFound} />
      {clock && leadership && <BandLegend />}
    </Diagram>
  );
}
