/**
 * All switches of all protocols in one list: what each rule is for, what breaks without it, and a run that shows it.
 */
import { useDeferredValue, useEffect, useRef, useState } from 'react';
import { VIOLATIONS } from '#app/rule-lab/violations.ts';
import { usePlugins, type LoadedPlugin } from '#ui/shared/loading/plugins.ts';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { matches, rowsOf, type Row } from './rows.ts';
import styles from './rule-lab.module.css';
import { RuleRow } from './RuleRow.tsx';
import { ruleLabStrings } from './strings/strings.ts';

export function RuleLab({ title }: PageProps) {
  const strings = useStrings(ruleLabStrings);
  const language = useLabState((state) => state.language);
  const { known, retry } = usePlugins();
  const [only, setOnly] = useState<string | null>(null);
  const [typed, setTyped] = useState('');
  const sought = useDeferredValue(typed);
  const groups = known
    .filter(({ name }) => only === null || name === only)
    .map((one) => ({
      ...one,
      rows: one.plugin === null ? [] : rowsOf(one.plugin, language, VIOLATIONS).filter((row) => matches(row, sought)),
    }));
  const total = known.reduce((sum, { plugin }) => sum + (plugin?.rules.length ?? 0), 0);
  const violated = VIOLATIONS.filter(({ protocol }) =>
    known.some(({ name, plugin }) => name === protocol && plugin !== null),
  ).length;
  const shown = groups.reduce((sum, { rows }) => sum + rows.length, 0);
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    body.current?.scrollTo(0, 0);
  }, [only, sought]);
  return (
    <ViewFrame title={title} text={strings.text} close={strings.close} fill>
      <div ref={body} className={styles.body}>
        <div className={styles.tools}>
          <input
            className={controls.field}
            type="search"
            aria-label={strings.search}
            placeholder={strings.search}
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
          <div className={styles.filters} role="group" aria-label={strings.columns.rule}>
            <Filter name={strings.all} on={only === null} choose={() => setOnly(null)} />
            {known.map(({ name, plugin }) => (
              <Filter
                key={name}
                name={plugin?.strings[language].name ?? name}
                on={only === name}
                choose={() => setOnly(name)}
              />
            ))}
          </div>
          <span className={styles.count} role="status">
            {strings.shown(shown, total)}
            {shown === total && ` · ${strings.violated(violated, total)}`}
          </span>
        </div>
        <div className={styles.list}>
          {groups.map((group) => (
            <Group key={group.name} known={group} rows={group.rows} retry={retry} />
          ))}
          {shown === 0 && total > 0 && <p className={styles.soft}>{strings.none}</p>}
        </div>
      </div>
    </ViewFrame>
  );
}

function Filter({ name, on, choose }: { readonly name: string; readonly on: boolean; readonly choose: () => void }) {
  return (
    <button type="button" className={styles.filter} aria-pressed={on} onClick={choose}>
      {name}
    </button>
  );
}

function Group({
  known: { name, plugin, failed },
  rows,
  retry,
}: {
  readonly known: LoadedPlugin;
  readonly rows: readonly Row[];
  readonly retry: () => void;
}) {
  const strings = useStrings(ruleLabStrings);
  const language = useLabState((state) => state.language);
  if (plugin !== null && rows.length === 0) return null;
  return (
    <section className={styles.group} aria-label={plugin?.strings[language].name ?? name}>
      <header className={styles.head}>
        <h3 className={styles.name}>{plugin?.strings[language].name ?? name}</h3>
        {plugin !== null && (
          <>
            <span className={styles.column}>{strings.columns.property}</span>
            <span className={styles.column}>{strings.columns.violation}</span>
          </>
        )}
      </header>
      {plugin === null && (
        <p className={styles.soft}>
          {failed ? strings.failed : strings.coming}
          {failed && (
            <button type="button" className={controls.button} onClick={retry}>
              {strings.again}
            </button>
          )}
        </p>
      )}
      <ul className={styles.rows}>
        {plugin !== null && rows.map((row) => <RuleRow key={row.id} row={row} plugin={plugin} />)}
      </ul>
    </section>
  );
}
