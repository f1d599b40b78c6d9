/** Shows the state after an event and highlights the changes. Unchanged parts are collapsed. */
import { useMemo } from 'react';
import type { Execution } from '#app/tool-pages/traces/trace.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { partsOf, type Part } from './changes.ts';
import { cut } from './cut.ts';
import styles from './traces.module.css';
import { traceViewStrings } from './strings/en.ts';

/** Values longer than this many characters get their own line. */
const SHORT = 34;

export function WholeState({ execution: { states }, at }: { readonly execution: Execution; readonly at: number }) {
  const strings = useStrings(traceViewStrings).state;
  const narrow = useMedia('(width < 700px)');
  const parts = useMemo(
    () => (states[at] === undefined ? [] : partsOf(states[at], states[at - 1] ?? null)),
    [states, at],
  );
  if (parts.length === 0) return null;
  return (
    <details className={styles.state} open={!narrow}>
      <summary>{strings.title(at)}</summary>
      <Parts parts={parts} />
    </details>
  );
}

function Parts({ parts }: { readonly parts: readonly Part[] }) {
  return (
    <ul>
      {parts.map((part, index) => (
        <li key={index} data-change={part.change}>
          <OnePart part={part} />
        </li>
      ))}
    </ul>
  );
}

function OnePart({ part: { name, change, text, was, parts } }: { readonly part: Part }) {
  const strings = useStrings(traceViewStrings).state;
  if (change === 'changed' && parts.some((inner) => inner.change !== 'same'))
    return (
      <>
        <b>{name}</b>
        <Parts parts={parts} />
      </>
    );
  if (change === 'same' && text.length > SHORT) {
    return (
      <details>
        <summary>
          <b>{name}</b> <code>{text.slice(0, SHORT)}…</code>
        </summary>
        {parts.length > 0 ? <Parts parts={parts} /> : <code>{cut(text)}</code>}
      </details>
    );
  }
  return (
    <>
      <b>{name}</b> <code>{cut(text)}</code>
      {change !== 'same' && <small>{change === 'changed' ? strings.was(cut(was ?? '')) : strings[change]}</small>}
    </>
  );
}
