/** One state of the graph in words, and the steps that it allows, each a way on. */
import { linesOf, type StateGraph } from '#app/explore/graph.ts';
import type { Exhibit } from '#model/plugin.ts';
import { useLabState, useWords } from '#ui/use-lab.ts';
import styles from './explore.module.css';
import { stepText } from './step-text.ts';
import { searchWords } from './strings/strings.ts';

export function StateDetails({
  graph: { states, edges },
  at,
  exhibit,
  choose,
}: {
  readonly graph: StateGraph;
  readonly at: number;
  readonly exhibit: Exhibit;
  readonly choose: (state: number) => void;
}) {
  const { graph: words } = useWords(searchWords);
  const language = useLabState((state) => state.language);
  const out = edges.filter(({ from }) => from === at);
  return (
    <>
      <ul>
        {out.map(({ to, action }) => {
          const { text, fields } = stepText(action, exhibit, language, words);
          return (
            <li key={`${action} ${to}`}>
              <button
                type="button"
                className={styles.step}
                data-bad={states[to]!.broken || undefined}
                onClick={() => choose(to)}
              >
                {text}
                {states[to]!.broken && ` · ${words.breaks}`}
                {fields !== '' && <small>{fields}</small>}
              </button>
            </li>
          );
        })}
      </ul>
      {out.length === 0 && <p className={styles.soft}>{words.final}</p>}
      <pre>{linesOf(states[at]!.state)}</pre>
    </>
  );
}
