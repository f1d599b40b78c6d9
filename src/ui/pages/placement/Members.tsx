/** The keyboard-accessible list of nodes, and the form that sets the initial nodes. */
import { Plus } from 'lucide-react';
import { useId, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { restartWith, applyChanges, placement, select } from '#app/tool-pages/placement/placement-store.ts';
import { newMembers, membersAfter, PLAN_LIMITS, rosterOf } from '#placement/lab/plan.ts';
import { member, type Member } from '#placement/placement.ts';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import { RowList, type RowListHandle } from '#ui/shared/page/RowList.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

const ROW = 30;
const ROWS = 7;

export function Members() {
  const strings = useStrings(placementViewStrings);
  const { plan, at, selected } = useStore(placement);
  const members = useMemo(() => membersAfter(plan, at), [plan, at]);
  const places = useMemo(() => new Map(rosterOf(plan).map((id, place) => [id, place])), [plan]);
  const list = useRef<RowListHandle>(null);
  const current = Math.max(
    0,
    members.findIndex(({ id }) => id === selected),
  );
  const go = (event: KeyboardEvent): void => {
    const to = { ArrowDown: current + 1, ArrowUp: current - 1, Home: 0, End: members.length - 1 }[event.key];
    const next = to === undefined ? undefined : members[to];
    if (next === undefined) return;
    event.preventDefault();
    select(next.id);
    list.current?.reveal(to!);
    const box = event.currentTarget;
    // The row may not have been rendered yet.
    requestAnimationFrame(() =>
      requestAnimationFrame(() => box.querySelector<HTMLElement>('[aria-selected=true]')?.focus()),
    );
  };
  return (
    <section className={styles.block} aria-label={strings.members.title(members.length)}>
      <h3>{strings.members.title(members.length)}</h3>
      <div
        role="listbox"
        tabIndex={-1}
        aria-label={strings.members.title(members.length)}
        className={styles.members}
        onKeyDown={go}
      >
        <RowList ref={list} style={{ height: ROW * Math.min(ROWS, members.length) }} data={members} rowHeight={ROW}>
          {(one, i) => (
            <Row key={one.id} one={one} place={places.get(one.id)!} on={one.id === selected} reached={i === current} />
          )}
        </RowList>
      </div>
      <Beginning />
    </section>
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
  const details = [weight === 1 ? '' : `× ${weight}`, rack].filter((text) => text !== '').join(' · ');
  return (
    <button
      type="button"
      role="option"
      aria-selected={on}
      tabIndex={reached ? 0 : -1}
      className={styles.row}
      data-down={!up || undefined}
      onClick={() => select(on ? null : id)}
    >
      <i style={{ background: memberColour(place) }} aria-hidden />
      <span>{id}</span>
      <small>{details}</small>
    </button>
  );
}

/** Forms that add a named node, or start over with N nodes assigned to racks in turn. */
function Beginning() {
  const { members: strings } = useStrings(placementViewStrings);
  const { plan, at } = useStore(placement);
  const [count, setCount] = useState(membersAfter(plan, at).length);
  const [racks, setRacks] = useState(0);
  const [name, setName] = useState('');
  const hint = useId();
  const fits =
    Number.isInteger(count) &&
    count >= 1 &&
    count <= PLAN_LIMITS.members &&
    Number.isInteger(racks) &&
    racks >= 0 &&
    racks <= 20;
  const wanted = name.trim();
  const free = wanted !== '' && !rosterOf(plan).includes(wanted);
  return (
    <>
      <form
        className={styles.line}
        onSubmit={(event) => {
          event.preventDefault();
          if (free && applyChanges({ type: 'add', member: member(wanted) })) setName('');
        }}
      >
        <input
          type="text"
          className={controls.field}
          aria-label={strings.nameHint}
          placeholder={strings.nameHint}
          maxLength={PLAN_LIMITS.name}
          value={name}
          onChange={({ target }) => setName(target.value)}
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
      <form
        className={styles.line}
        onSubmit={(event) => {
          event.preventDefault();
          if (fits) restartWith(newMembers([], count, racks));
        }}
      >
        <label className={`${page.field} ${styles.field}`}>
          {strings.many}
          <NumberInput value={count} onChange={setCount} min={1} max={PLAN_LIMITS.members} />
        </label>
        <label className={`${page.field} ${styles.field}`}>
          {strings.racks}
          <NumberInput value={racks} onChange={setRacks} min={0} max={20} />
        </label>
        <button type="submit" className={controls.button} aria-describedby={hint} disabled={!fits}>
          {strings.set}
        </button>
      </form>
      <small id={hint} className={styles.soft}>
        {strings.manyHint}
      </small>
    </>
  );
}
