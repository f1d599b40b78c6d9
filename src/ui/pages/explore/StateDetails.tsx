/** Describes one state of the graph, with a button for each step that is possible from it. */
import { linesOf, stepOf, type StateGraph } from '#app/tool-pages/explore/graph.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { timerText } from '#model/protocol-strings.ts';
import { print } from '#model/text.ts';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import { exploreStrings, type ExplorePageStrings } from './strings/en.ts';

interface StepText {
  readonly text: string;
  /** For example 'term 1 · lastLogIndex 0'. Empty if the step has no message. */
  readonly fields: string;
}

/** Describes a search step the way the event table would, including the fields of its message. */
function stepText(
  action: string,
  plugin: ProtocolPlugin,
  language: Language,
  strings: ExplorePageStrings['graph'],
): StepText {
  const { choice, packet } = stepOf(action);
  const torn = 'cut' in choice && choice.cut !== undefined ? ` · ${strings.torn}` : '';
  if (choice.type === 'fire')
    return { text: strings.fire(timerText(plugin.strings[language], choice.timer), choice.node) + torn, fields: '' };
  if (packet === null || (choice.type !== 'deliver' && choice.type !== 'drop' && choice.type !== 'duplicate'))
    return { text: print(choice), fields: '' };
  const { type, fields } = viewOf(plugin, language).message(packet.message);
  return {
    text: strings[choice.type](type, packet.from, packet.to) + torn,
    fields: fields.map(({ name, value }) => `${name} ${value}`).join(' · '),
  };
}

export function StateDetails({
  graph: { states, edges },
  at,
  plugin,
  choose,
}: {
  readonly graph: StateGraph;
  readonly at: number;
  readonly plugin: ProtocolPlugin;
  readonly choose: (state: number) => void;
}) {
  const { graph: strings } = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  const out = edges.filter(({ from }) => from === at);
  return (
    <>
      <ul>
        {out.map(({ to, action }) => {
          const { text, fields } = stepText(action, plugin, language, strings);
          return (
            <li key={`${action} ${to}`}>
              <button
                type="button"
                className={`${page.listButton} ${styles.step}`}
                data-bad={states[to]!.violated || undefined}
                onClick={() => choose(to)}
              >
                {text}
                {states[to]!.violated && ` · ${strings.breaks}`}
                {fields !== '' && <small>{fields}</small>}
              </button>
            </li>
          );
        })}
      </ul>
      {out.length === 0 && <p className={styles.soft}>{strings.final}</p>}
      <pre>{linesOf(states[at]!.state)}</pre>
    </>
  );
}
