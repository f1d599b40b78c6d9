/** The line below the rows: how to type them, or what is wrong with them. */
import type { RowProblem, StartContext } from '#app/play/start/draft.ts';
import { startStrings } from '#app/play/start/strings/en.ts';
import { sentenceIn } from '#model/sentence.ts';
import { LIMITS } from '#model/world.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './StartEditor.module.css';

interface Props {
  readonly context: StartContext;
  readonly problem: RowProblem | null;
  /** The number of rows in a pasted text that had too many. */
  readonly excess: number | null;
}

export function Remark({ context: { plugin, model }, problem, excess }: Props) {
  const [strings, language] = [useStrings(startStrings), useLabState((state) => state.language)];
  return (
    <div role="status">
      {excess !== null && <p className={styles.problem}>{strings.tooManyRows(excess, LIMITS.servers)}</p>}
      {problem === null ? (
        <p className={styles.hint}>{strings.hints[model.kind]}</p>
      ) : (
        <p className={styles.problem}>
          <b>
            {problem.isContradiction
              ? strings.impossible(plugin.strings[language].name)
              : strings.invalid(problem.cells[0]![0])}
          </b>
          {sentenceIn(problem.text, language)}
          <small>{strings.remedy}</small>
        </p>
      )}
    </div>
  );
}
