/** The statements of a panel, each with its severity, its node and its source. */
import { Check, CircleSmall, CircleX, Info, TriangleAlert } from 'lucide-react';
import type { Conclusion, Severity, Statement } from '#model/panels/panels.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { Citation } from '#ui/shared/references/Citation.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { aroundName } from './about.ts';
import styles from './parts.module.css';
import { WEIGHTS } from './row-weights.ts';

/** Each severity has its own shape as well as its own colour. */
const ICONS = { plain: Info, good: Check, warn: TriangleAlert, bad: CircleX, muted: CircleSmall };

export function SeverityIcon({ mood, size = 14 }: { readonly mood: Severity; readonly size?: number }) {
  const Icon = ICONS[mood];
  return (
    <span className={styles.mood} data-mood={mood} aria-hidden>
      <Icon size={size} />
    </span>
  );
}

/** The sentence above a picture. It is hidden while a guide asks a question, because it may contain the answer. */
export function Summary({ statement: { mood, text } }: { readonly statement: Statement }) {
  const { moods } = useStrings(kindStrings);
  return (
    <p
      className={styles.summary}
      data-mood={mood}
      data-weight={mood === 'bad' ? WEIGHTS.verdict : undefined}
      data-conclusion
    >
      <SeverityIcon mood={mood} size={16} />
      <span>
        {moods[mood] !== '' && <span className={controls.hidden}>{moods[mood]} </span>}
        {text}
      </span>
    </p>
  );
}

/** The headline and the sentences below a main picture. */
export function Concluded({ mood, headline, lines }: Conclusion) {
  return (
    <div className={styles.conclusion} data-mood={mood} data-conclusion="below">
      <p>{headline}</p>
      <Lines lines={lines} />
    </div>
  );
}

/** `label` is the list's accessible name. Without one, the list belongs to the panel above it. */
export function Lines({ lines, label }: { readonly lines: readonly Statement[]; readonly label?: string }) {
  const { moods } = useStrings(kindStrings);
  if (lines.length === 0) return null;
  return (
    <ul className={styles.lines} aria-label={label}>
      {lines.map(({ node, mood, text, source }, index) => (
        <li key={index} className={styles.line} data-mood={mood}>
          <SeverityIcon mood={mood} />
          <span>
            {moods[mood] !== '' && <span className={controls.hidden}>{moods[mood]} </span>}
            {node === null ? <GlossaryText text={text} /> : <About node={node} text={text} />}
            {source !== undefined && (
              <>
                {' '}
                <span className={styles.source} data-citation>
                  <Citation text={source} />
                </span>
              </>
            )}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** A statement whose node name can be clicked to select the node. */
function About({ node, text }: { readonly node: string; readonly text: string }) {
  const lab = useLab();
  const [before, after] = aroundName(text, node);
  return (
    <>
      {before}
      <button type="button" className={styles.who} onClick={() => lab.select({ type: 'node', node })}>
        {node}
      </button>
      <GlossaryText text={after} />
    </>
  );
}

export function Empty({ text }: { readonly text: string }) {
  return <p className={styles.empty}>{text}</p>;
}
