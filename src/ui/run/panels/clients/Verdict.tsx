/** The verdict on the client history at the current event, with links to the operations that it mentions. */
import { CircleHelp, CircleX, Route, ShieldCheck, TriangleAlert } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { Branch } from '#app/run/branch.ts';
import { sequentialAt } from '#app/run/checkers/guarantee.ts';
import { lostAt, MOST_WAYS, verdictAt, type Verdict as Known } from '#app/narration/verdicts/verdict.ts';
import { convergenceAt } from '#app/narration/verdicts/verdict-details.ts';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { useOutcome } from '#ui/run/panels/properties/property-status.ts';
import type { OpId } from '#model/protocol.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useTimeline, useStrings } from '#ui/shared/use-lab.ts';
import { useNow } from '#ui/run/now.ts';
import { drawerStrings, type VerdictStrings } from '#ui/run/panels/strings/drawers.ts';
import { goToFirstWrong } from './first-wrong.ts';
import { OperationEvents } from './OperationEvents.tsx';
import { operationOf } from './operations.ts';
import { ToOperations } from './ToOperations.tsx';
import styles from './Verdict.module.css';
import { wrongText } from './wrong-text.ts';

export function Verdict() {
  const lab = useLab();
  const {
    clients: { verdict: strings },
  } = useStrings(drawerStrings);
  const { branch, cursor, history } = useNow();
  const verdict = verdictAt(branch, cursor);
  const later = useLabState(({ length }) =>
    verdict.wrong === null ? (branch.monitors[length - 1]?.wrong?.seq ?? null) : null,
  );
  const shows = useTimeline(({ order }) => order);
  const bad = verdict.violated !== null;
  const isEmpty = verdict.state === 'holds' && !verdict.hasResults;
  const shown = isEmpty ? 'unjudged' : verdict.state;
  // For attached programs, the workload's properties check the client history.
  if (verdict.state === 'unjudged' && branch.plugin.protocol.attached !== undefined) return null;
  return (
    <section className={styles.verdict} data-state={bad ? 'broken' : shown} aria-label={strings.name}>
      <h3 className={styles.title}>
        <Icon state={shown} bad={bad} />
        {titleOf(verdict, isEmpty ? 0 : history.operations.length, strings)}
      </h3>
      {verdict.wrong !== null && <p>{wrongText(verdict.wrong, strings)}</p>}
      {verdict.state === 'asking' && <p>{strings.askingText(MOST_WAYS)}</p>}
      {verdict.state === 'lost' && <p>{strings.lostText}</p>}
      {verdict.unchecked !== null && <p>{strings.uncheckedText[verdict.unchecked]}</p>}
      <Promised branch={branch} cursor={cursor} verdict={verdict} />
      {verdict.wrong !== null && <InsideWrong op={verdict.wrong.op} />}
      <Lost />
      <div className={styles.tools}>
        {verdict.wrong !== null && verdict.wrong.seq !== cursor && (
          <button type="button" className={controls.button} onClick={() => goToFirstWrong(lab)}>
            {strings.toWrong(verdict.wrong.seq)}
          </button>
        )}
        {later !== null && (
          <button type="button" className={`${controls.link} ${styles.link}`} onClick={() => goToFirstWrong(lab)}>
            {strings.wrongLater(later)}
          </button>
        )}
        {verdict.state !== 'unjudged' && (
          <button
            type="button"
            className={styles.toggle}
            aria-pressed={shows}
            title={strings.orderHint}
            onClick={() => {
              lab.timeline.setState({ order: !shows });
              if (!shows) lab.screen.drawers.setState({ timelineView: 'time' });
            }}
          >
            <Route size={14} aria-hidden />
            {strings.showOrder}
          </button>
        )}
      </div>
    </section>
  );
}

/** Links to the acknowledged writes that were lost. */
function Lost() {
  const {
    clients: { verdict: strings },
  } = useStrings(drawerStrings);
  const { branch, cursor, history } = useNow();
  const lost = lostAt(branch, cursor);
  if (lost.length === 0) return null;
  return (
    <>
      <p className={styles.weaker} data-state="false">
        {strings.lostWrites(lost.length)}
      </p>
      <ToOperations history={history} ops={lost} />
    </>
  );
}

/** A collapsed list of the events during the first wrong operation. */
function InsideWrong({ op }: { readonly op: OpId }) {
  const {
    clients: { verdict: strings },
  } = useStrings(drawerStrings);
  const { history } = useNow();
  const operation = operationOf(history, op);
  if (operation === null) return null;
  return (
    <details className={styles.fold}>
      <summary>{strings.inside}</summary>
      <OperationEvents operation={operation} />
    </details>
  );
}

function Icon({ state, bad }: { readonly state: Known['state']; readonly bad: boolean }) {
  const Glyph = state === 'wrong' ? (bad ? CircleX : TriangleAlert) : state === 'holds' ? ShieldCheck : CircleHelp;
  return <Glyph size={16} aria-hidden />;
}

function titleOf({ state }: Known, operations: number, strings: VerdictStrings): string {
  switch (state) {
    case 'holds':
      return strings.holds(operations);
    case 'wrong':
      return strings.wrong;
    case 'asking':
      return strings.asking;
    case 'lost':
      return strings.lost;
    case 'unjudged':
      return strings.unchecked;
  }
}

/** Shows what this run guarantees. A weaker guarantee is checked when the stronger one does not hold. */
function Promised({
  branch,
  cursor,
  verdict: { state, promise },
}: {
  readonly branch: Branch;
  readonly cursor: number;
  readonly verdict: Known;
}) {
  const {
    clients: { verdict: strings },
  } = useStrings(drawerStrings);
  if (promise === 'sequential')
    return (
      <>
        <p className={styles.soft}>{strings.promisedLess}</p>
        {state !== 'holds' && <Sequential key={`${branch.id}.${cursor}`} branch={branch} cursor={cursor} />}
      </>
    );
  if (promise === 'convergent') return <Converges branch={branch} cursor={cursor} />;
  // A fault outside the protocol's assumptions also ends the guarantee.
  if (promise === null || (state === 'wrong' && branch.promises[cursor] === null))
    return state === 'wrong' ? <p className={styles.soft}>{strings.unpromised}</p> : null;
  return <p className={styles.soft}>{strings.promised}</p>;
}

/** Shows the state of the property that checks whether the copies converge. */
function Converges({ branch, cursor }: { readonly branch: Branch; readonly cursor: number }) {
  const lab = useLab();
  const {
    clients: { verdict: strings },
  } = useStrings(drawerStrings);
  const { states } = useStrings(outcomeStrings);
  const { property, violated } = convergenceAt(branch, cursor);
  const state = useOutcome().results.find(({ name }) => name === property)?.state ?? 'not-checked';
  return (
    <>
      <p className={styles.soft}>{strings.convergent}</p>
      <p className={styles.weaker} data-state={state === 'holds' ? true : violated === null ? undefined : false}>
        {strings.convergence(states[state])}
      </p>
      {violated !== null && violated !== cursor && (
        <button type="button" className={`${controls.link} ${styles.link}`} onClick={() => lab.seek(violated)}>
          {strings.toDifference(violated)}
        </button>
      )}
    </>
  );
}

/** Checks sequential consistency once the run rests on an event. The checker is loaded on first use. */
function Sequential({ branch, cursor }: { readonly branch: Branch; readonly cursor: number }) {
  const {
    clients: { verdict: strings },
  } = useStrings(drawerStrings);
  const [known, setKnown] = useState<boolean | 'unknown' | null>(null);
  useEffect(() => {
    let over = false;
    const timer = setTimeout(
      () =>
        void sequentialAt(branch, cursor).then((verdict) => {
          if (!over) setKnown(verdict);
        }),
      250,
    );
    return () => {
      over = true;
      clearTimeout(timer);
    };
  }, [branch, cursor]);
  return (
    <p className={styles.weaker} data-state={String(known)}>
      {strings.sequential[known === null ? 'asking' : known === 'unknown' ? 'unknown' : known ? 'true' : 'false']}
    </p>
  );
}
