/** The extra details that an event's card shows for attached programs. */
import { useMemo } from 'react';
import { valueTrail } from '#app/tool-pages/attach/value-trail.ts';
import type { Branch } from '#app/run/branch.ts';
import { choiceText } from '#app/play/choices/choice-text.ts';
import { useNow } from '#ui/run/now.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './attached.module.css';
import { attachedStrings } from './strings/en.ts';

type Verdict = Parameters<typeof valueTrail>[1];

/** The number of earlier events to search. */
const LOOK_BACK = 500;

/** Traces a lost value, if the violation concerns one. */
export function LostValue({ verdict }: { readonly verdict: Verdict }) {
  const lab = useLab();
  const { branch } = useNow();
  const language = useLabState((state) => state.language);
  const trail = useMemo(() => valueTrail(branch, verdict, language), [branch, verdict, language]);
  if (trail === null) return null;
  return (
    <div className={styles.trail}>
      <b>{trail.title}</b>
      <ul>
        {trail.lines.map(({ text, seq }, index) => (
          <li key={index}>
            {seq === null ? (
              text
            ) : (
              <button type="button" onClick={() => lab.seek(seq)}>
                {text}
              </button>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Links to the last message that the program received. Programs do not explain their output, so this is the most likely
 * cause.
 */
export function LatestInput() {
  const lab = useLab();
  const strings = useStrings(attachedStrings);
  const { branch, cursor, moment } = useNow();
  const language = useLabState((state) => state.language);
  const seq = useMemo(() => latestInput(branch, cursor), [branch, cursor]);
  if (seq === null) return null;
  const { title } = choiceText(branch.plugin, language, branch.moments[seq]!, branch.moments[seq - 1]!.world);
  return (
    <p className={styles.input}>
      <button type="button" onClick={() => lab.seek(seq)}>
        {strings.latestInput(moment.node!, seq)}
      </button>
      : {title}
    </p>
  );
}

function latestInput({ moments }: Branch, cursor: number): number | null {
  const { choice, node } = moments[cursor]!;
  if (choice?.type !== 'say') return null;
  for (let seq = cursor - 1; seq > Math.max(0, cursor - LOOK_BACK); seq--)
    if (moments[seq]!.packet !== null && moments[seq]!.node === node) return seq;
  return null;
}
