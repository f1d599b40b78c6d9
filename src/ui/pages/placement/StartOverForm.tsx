/** Starts over with a number of servers or a list of their names. They are assigned to racks in turn. */
import { useId } from 'react';
import { useStore } from 'zustand';
import { placement, restartWith } from '#app/tool-pages/placement/placement-store.ts';
import { readTypedServers } from '#app/tool-pages/placement/typed-servers.ts';
import { membersAfter, newMembers, PLAN_LIMITS } from '#placement/lab/plan.ts';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './placement.module.css';
import { explainServersProblem } from './servers-problem.ts';
import { placementViewStrings } from './strings/en.ts';

const MAX_RACKS = 20;

const isWithin = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max;

export function StartOverForm() {
  const { members: strings } = useStrings(placementViewStrings);
  const { plan, at } = useStore(placement);
  const [typedCount, setCount] = useKeptState('server count', membersAfter(plan, at).length);
  const [racks, setRacks] = useKeptState('racks', 0);
  const [list, setList] = useKeptState('server names', '');
  const hint = useId();
  const language = useLabState((state) => state.language);
  const { servers, problem } = readTypedServers(list);
  const count = servers.length || typedCount;
  const fits = problem === null && isWithin(count, 1, PLAN_LIMITS.members) && isWithin(racks, 0, MAX_RACKS);
  return (
    <>
      <h3>{strings.own}</h3>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!fits) return;
          restartWith(
            newMembers([], count, racks).map((one, index) => ({ ...(servers[index] ?? one), rack: one.rack })),
          );
          setCount(null);
        }}
      >
        <div className={styles.line}>
          <label className={page.field}>
            {strings.names}
            <textarea
              rows={2}
              className={controls.field}
              placeholder={strings.exampleNames}
              spellCheck={false}
              autoCapitalize="off"
              aria-describedby={hint}
              aria-invalid={problem !== null}
              value={list}
              onChange={({ target }) => setList(target.value)}
            />
          </label>
        </div>
        <div className={styles.line}>
          <label className={page.field}>
            {strings.count}
            {servers.length > 0 ? (
              <input className={controls.field} value={count} disabled />
            ) : (
              <NumberInput value={count} onChange={setCount} min={1} max={PLAN_LIMITS.members} />
            )}
          </label>
          <label className={page.field}>
            {strings.racks}
            <NumberInput value={racks} onChange={setRacks} min={0} max={MAX_RACKS} />
          </label>
          <button type="submit" className={controls.button} aria-describedby={hint} disabled={!fits}>
            {strings.set}
          </button>
        </div>
      </form>
      <p id={hint} className={styles.soft} aria-live="polite">
        {problem === null ? strings.manyHint : explainServersProblem(problem, language)}
      </p>
    </>
  );
}
