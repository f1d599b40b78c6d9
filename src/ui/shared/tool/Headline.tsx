/** The result of a tool page in one sentence, with the facts that support it and an answer to Why? */
import { Check, ChevronDown, TriangleAlert, X } from 'lucide-react';
import { useState, type KeyboardEvent, type ReactNode } from 'react';
import { displayWidth } from '#base/display-width.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { toolStrings } from './strings/en.ts';
import styles from './tool.module.css';

/** Harm is `warn` if it is allowed, and `bad` if it violates a guarantee. */
export type Tone = 'good' | 'warn' | 'bad';

const ICONS = { good: Check, warn: TriangleAlert, bad: X };
/** A longer sentence gets a smaller size. */
const LONG_COLUMNS = 140;

interface Props {
  /** The kind of result, such as "Conclusion". */
  readonly name: string;
  readonly text: string;
  /** The same sentence with colours. */
  readonly marked?: ReactNode;
  readonly why?: ReactNode;
  /** Shown at the end of the name's row. */
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
}

export function Headline({ name, text, marked, why, aside, children }: Props) {
  const strings = useStrings(toolStrings);
  const [isOpen, setOpen] = useState(false);
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !isOpen) return;
    event.preventDefault();
    event.currentTarget.querySelector<HTMLElement>('h2 + button')?.focus();
    setOpen(false);
  };
  return (
    <section className={styles.say} aria-label={name} data-part="headline" onKeyDown={closeOnEscape}>
      <div className={styles.row}>
        <h2>{name}</h2>
        {why && (
          <button type="button" className={styles.link} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {strings.why}
            <ChevronDown size={14} aria-hidden />
          </button>
        )}
        {aside && <div className={styles.end}>{aside}</div>}
      </div>
      <p className={styles.headline} role="status" data-line="say" data-long={displayWidth(text) > LONG_COLUMNS}>
        {marked ?? text}
      </p>
      {isOpen && why && (
        <div className={styles.why} role="note" tabIndex={0} aria-label={strings.why}>
          {why}
        </div>
      )}
      {children}
    </section>
  );
}

/** A line under the headline. */
export function Fact({ tone, children }: { readonly tone?: Tone | undefined; readonly children: ReactNode }) {
  const Icon = tone && ICONS[tone];
  return (
    <p className={styles.fact} data-line="fact">
      {Icon && <Icon size={16} className={styles[tone]} aria-hidden />}
      <span>{children}</span>
    </p>
  );
}
