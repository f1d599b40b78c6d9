/** The outcome of the run at the event on screen, in one line. */
import { CircleHelp, CircleMinus, CircleX, ShieldCheck, TriangleAlert } from 'lucide-react';
import type { RunOutcome } from '#app/narration/verdicts/outcome.ts';
import { useOutcome } from '#ui/run/panels/properties/property-status.ts';
import styles from './Outcome.module.css';

const ICONS = {
  holds: ShieldCheck,
  violated: CircleX,
  'failed-not-guaranteed': TriangleAlert,
  'not-applicable': CircleMinus,
  'not-checked': CircleHelp,
};

/** Shows the worst state by colour and shape, and says what happened. It wraps unless its parent forbids that. */
export function Outcome() {
  const outcome = useOutcome();
  return <OutcomeLabel state={outcome.state} text={outcome.text} />;
}

export function OutcomeLabel({ state, text }: Pick<RunOutcome, 'state' | 'text'>) {
  const Icon = ICONS[state];
  return (
    <span className={styles.outcome} data-outcome={state}>
      <Icon size="1.2em" aria-hidden />
      <span>{text}</span>
    </span>
  );
}
