/** The form that asks the user how to parse a log. */
import { COLLECTED_LOG_EXPRESSIONS, KNOWN_EXPRESSIONS, type Expressions } from '#app/tool-pages/traces/trace.ts';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './traces.module.css';
import { traceViewStrings } from './strings/en.ts';

const OFFERED: readonly string[] = [...KNOWN_EXPRESSIONS.map(({ lines }) => lines), ...COLLECTED_LOG_EXPRESSIONS];

/** The number of lines from the file that are shown beside the form. */
const SAMPLE = 8;

interface Props {
  readonly name: string;
  readonly text: string;
  readonly given: Expressions;
  readonly wrong: string | null;
  readonly working: boolean;
  readonly aside: boolean;
  readonly read: (expressions: Expressions) => void;
  readonly cancel: (() => void) | null;
}

export function ExpressionForm({ name, text, given, wrong, working, aside, read, cancel }: Props) {
  const strings = useStrings(traceViewStrings).form;
  const [{ lines, executions }, setTyped] = useKeptState(`expressions ${name} ${text.length}`, given);
  const setLines = (typed: string): void => setTyped({ lines: typed, executions });
  return (
    <form
      className={styles.form}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        read({ lines, executions });
      }}
    >
      <h3>{strings.title}</h3>
      <p>{strings.text}</p>
      <FirstLines name={name} text={text} />
      {wrong !== null && !working && (
        <p className={page.problem} role="alert">
          {wrong}
        </p>
      )}
      <KnownExpressions chosen={lines} choose={setLines} />
      <label className={styles.field}>
        <span>{strings.lines}</span>
        <textarea
          className={controls.field}
          value={lines}
          spellCheck={false}
          autoCapitalize="off"
          onChange={(event) => setLines(event.target.value)}
        />
      </label>
      <label className={styles.field}>
        <span>{strings.executions}</span>
        <input
          type="text"
          className={controls.field}
          value={executions}
          spellCheck={false}
          autoCapitalize="off"
          onChange={(event) => setTyped({ lines, executions: event.target.value })}
        />
        <small>{strings.executionsHint}</small>
      </label>
      {!aside && <p>{strings.unguarded}</p>}
      <div className={styles.actions}>
        {cancel !== null && (
          <button
            type="button"
            className={controls.button}
            onClick={() => {
              setTyped(null);
              cancel();
            }}
          >
            {strings.cancel}
          </button>
        )}
        <button type="submit" className={controls.primary} disabled={working}>
          {working ? strings.reading : strings.read}
        </button>
      </div>
    </form>
  );
}

function FirstLines({ name, text }: Pick<Props, 'name' | 'text'>) {
  return (
    <pre className={styles.sample} aria-label={name} tabIndex={0} role="region">
      {text
        .split('\n', SAMPLE)
        .map((line) => line.slice(0, 200))
        .join('\n')}
    </pre>
  );
}

/** Offers the expressions for logs written by other tools and by the lab itself. */
function KnownExpressions({ chosen, choose }: { readonly chosen: string; readonly choose: (lines: string) => void }) {
  const strings = useStrings(traceViewStrings).form;
  return (
    <label className={styles.field}>
      <span>{strings.known}</span>
      <select
        className={controls.field}
        value={OFFERED.indexOf(chosen)}
        onChange={(event) => choose(OFFERED[Number(event.target.value)] ?? '')}
      >
        {OFFERED.map((lines, index) => (
          <option key={lines} value={index}>
            {lines}
          </option>
        ))}
        <option value={-1}>{strings.own}</option>
      </select>
    </label>
  );
}
