/** The rules of one subject or of all: what each is for, what is violated without it, and a run that shows it. */
import { useDeferredValue, useState } from 'react';
import { draftsOf } from '#app/screen/drafts.ts';
import { updateAddress } from '#app/site/address/history.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import { groupByFamily, KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import { usePageLink } from '#ui/shared/copy/page-link.ts';
import { usePlugins, type LoadedPlugin } from '#ui/shared/loading/use-plugins.ts';
import { useSubjects } from '#ui/shared/loading/subjects.ts';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { matches, rowsOf, type Row } from './rows.ts';
import styles from './rule-lab.module.css';
import { RuleRow } from './RuleRow.tsx';
import { ruleLabStrings } from './strings/en.ts';

const ALL = 'all';

const addressOf = (subject: string, filter: string): string =>
  `#/tools/safeguards/${subject}${filter === '' ? '' : `?${new URLSearchParams({ find: filter })}`}`;

/** The path names the subject and defaults to the current run's. `?find=` fills in the filter. */
export function RuleLab({ title, path, query }: PageProps) {
  const strings = useStrings(ruleLabStrings);
  const { families } = useStrings(subjectStrings);
  const { language, current } = useLabState(({ language, plugin }) => ({ language, current: plugin.protocol.name }));
  const subjects = useSubjects().filter((subject) => subject !== KEY_PLACEMENT);
  const isChoice = (name: string): boolean => name === ALL || subjects.some((subject) => subject.name === name);
  const [chosen, setChosen] = useState([path, current].find(isChoice) ?? ALL);
  const [typed, setTyped] = useState(new URLSearchParams(query).get('find') ?? '');
  usePageLink(() => addressOf(chosen, typed));
  const drafts = draftsOf(useLab());
  const choose = (subject: string): void => {
    setChosen(subject);
    updateAddress(drafts, addressOf(subject, typed));
  };
  const type = (filter: string): void => {
    setTyped(filter);
    updateAddress(drafts, addressOf(chosen, filter));
  };
  return (
    <ViewFrame title={title} text={strings.text}>
      <div className={styles.tools}>
        <select
          className={controls.field}
          aria-label={strings.subject}
          value={chosen}
          onChange={({ target }) => choose(target.value)}
        >
          <option value={ALL}>{strings.all}</option>
          {groupByFamily(subjects).map(({ family, members }) => (
            <optgroup key={family} label={families[family]}>
              {members.map((subject) => (
                <option key={subject.name} value={subject.name}>
                  {subject.strings[language].title}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
        <input
          className={controls.field}
          type="search"
          aria-label={strings.search}
          placeholder={strings.search}
          value={typed}
          onChange={(event) => type(event.target.value)}
        />
      </div>
      <List key={chosen} only={chosen === ALL ? undefined : chosen} sought={useDeferredValue(typed)} />
    </ViewFrame>
  );
}

function List({ only, sought }: { readonly only: string | undefined; readonly sought: string }) {
  const strings = useStrings(ruleLabStrings);
  const language = useLabState((state) => state.language);
  const { known, retry } = usePlugins(only);
  const groups = known.map((one) => ({
    ...one,
    rows: one.plugin === null ? [] : rowsOf(one.plugin, language, VIOLATIONS).filter((row) => matches(row, sought)),
  }));
  const total = known.reduce((sum, { plugin }) => sum + (plugin?.rules.length ?? 0), 0);
  const shown = groups.reduce((sum, { rows }) => sum + rows.length, 0);
  return (
    <>
      <p className={styles.count} role="status">
        {total > 0 && (shown === 0 ? strings.none : strings.shown(shown, total))}
      </p>
      {groups.map((group) => (
        <Group key={group.name} known={group} rows={group.rows} retry={retry} />
      ))}
    </>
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
        <h2 className={styles.name}>{plugin?.strings[language].name ?? name}</h2>
        {plugin !== null && <span className={styles.column}>{strings.property}</span>}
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
