/** The keyboard-accessible list of servers, and the forms that change it. */
import { Plus } from 'lucide-react';
import { useEffect, useMemo, useRef, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { placement, select } from '#app/tool-pages/placement/placement-store.ts';
import { readJoiningServers } from '#app/tool-pages/placement/typed-servers.ts';
import { givenRingOf } from '#placement/lab/keys.ts';
import { membersAfter, rosterOf } from '#placement/lab/plan.ts';
import type { Member } from '#placement/placement.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { RowList, type RowListHandle } from '#ui/shared/page/RowList.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import { SelectedServer } from './SelectedServer.tsx';
import { explainServersProblem } from './servers-problem.ts';
import { StartOverForm } from './StartOverForm.tsx';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

const ROW_PX = { wide: 30, phone: 44 } as const;
/** Half a row shows that the list goes on. */
const ROWS = 7.5;

/** The names of the next servers, which the toolbar's button also uses. */
interface NewServerProps {
  readonly name: string;
  readonly onName: (name: string) => void;
  readonly onAdd: () => void;
}

export function Members(newServer: NewServerProps) {
  const strings = useStrings(placementViewStrings);
  const { plan, at, selected, asking } = useStore(placement);
  const members = useMemo(() => membersAfter(plan, at), [plan, at]);
  const places = useMemo(() => new Map(rosterOf(plan).map((id, place) => [id, place])), [plan]);
  const list = useRef<RowListHandle>(null);
  const rowHeight = ROW_PX[usePhone() ? 'phone' : 'wide'];
  const listbox = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (asking === null) return;
    // The focus goes to the list, and returns to the toolbar's button once a server is chosen.
    const button = document.activeElement as HTMLElement | null;
    listbox.current!.focus({ preventScroll: true });
    return () => {
      if (document.activeElement === document.body) button?.focus();
    };
  }, [asking]);
  const current = Math.max(
    0,
    members.findIndex(({ id }) => id === selected),
  );
  const go = (event: KeyboardEvent): void => {
    const to = {
      ArrowDown: selected === null && event.target === listbox.current ? current : current + 1,
      ArrowUp: current - 1,
      Home: 0,
      End: members.length - 1,
    }[event.key];
    const next = to === undefined ? undefined : members[to];
    if (next === undefined) return;
    event.preventDefault();
    // Moving through the list does not yet choose a server to fail or remove.
    placement.setState({ selected: next.id });
    list.current?.reveal(to!);
    const box = event.currentTarget;
    // The row may not have been rendered yet.
    requestAnimationFrame(() =>
      requestAnimationFrame(() => box.querySelector<HTMLElement>('[aria-selected=true]')?.focus()),
    );
  };
  return (
    <>
      {asking && <p className={styles.prompt}>{strings.members.choose[asking]}</p>}
      <div
        ref={listbox}
        role="listbox"
        tabIndex={-1}
        aria-label={asking ? strings.members.choose[asking] : strings.members.title(members.length)}
        className={styles.members}
        onKeyDown={go}
      >
        <RowList
          ref={list}
          style={{ height: rowHeight * Math.min(ROWS, members.length) }}
          data={members}
          rowHeight={rowHeight}
        >
          {(one, i) => (
            <Row key={one.id} one={one} place={places.get(one.id)!} on={one.id === selected} reached={i === current} />
          )}
        </RowList>
      </div>
      {asking === null && <SelectedServer />}
      {asking === null && !givenRingOf(plan.keys) && <NamedServerForm {...newServer} />}
      {asking === null && !givenRingOf(plan.keys) && <StartOverForm />}
    </>
  );
}

/** `reached` is true for the row that is the list's tab stop. */
function Row({
  one: { id, weight, rack, up },
  place,
  on,
  reached,
}: {
  readonly one: Member;
  readonly place: number;
  readonly on: boolean;
  readonly reached: boolean;
}) {
  const { down } = useStrings(placementViewStrings).members;
  const details = [up ? '' : down, weight === 1 ? '' : `× ${weight}`, rack].filter((text) => text !== '').join(' · ');
  return (
    <button
      type="button"
      role="option"
      aria-selected={on}
      tabIndex={reached ? 0 : -1}
      className={styles.row}
      data-down={!up || undefined}
      onClick={() => select(on && placement.getState().asking === null ? null : id)}
    >
      <i style={{ background: memberColour(place) }} aria-hidden />
      <span>{id}</span>
      <small>{details}</small>
    </button>
  );
}

function NamedServerForm({ name, onName, onAdd }: NewServerProps) {
  const { members: strings } = useStrings(placementViewStrings);
  const { plan, at } = useStore(placement);
  const language = useLabState((state) => state.language);
  const { servers, problem } = readJoiningServers(name, plan, at);
  const free = servers.length > 0 && problem === null;
  return (
    <>
      <h3>{strings.add}</h3>
      <form
        className={styles.line}
        onSubmit={(event) => {
          event.preventDefault();
          if (free) onAdd();
        }}
      >
        <input
          type="text"
          className={controls.field}
          aria-label={strings.nameHint}
          placeholder={strings.nameHint}
          aria-invalid={problem !== null}
          value={name}
          onChange={({ target }) => onName(target.value)}
        />
        <button
          type="submit"
          className={controls.button}
          aria-label={strings.addNamed}
          title={strings.addNamed}
          disabled={!free}
        >
          <Plus size={14} aria-hidden />
        </button>
      </form>
      {problem !== null && (
        <p className={styles.soft} role="alert">
          {explainServersProblem(problem, language)}
        </p>
      )}
    </>
  );
}
