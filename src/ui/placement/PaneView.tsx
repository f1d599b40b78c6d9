/** One scheme: its picture, and the numbers by which schemes are compared. */
import { appWords } from '#app/strings/strings.ts';
import type { Pane } from '#placement/lab/plan.ts';
import type { Answer, Survey, SurveyError } from '#placement/lab/stats.ts';
import { placementWords } from '#placement/strings/strings.ts';
import { useWords } from '#ui/use-lab.ts';
import { ChartView } from './ChartView.tsx';
import { SchemeFigures } from './SchemeFigures.tsx';
import styles from './placement.module.css';
import { placementViewWords } from './strings/strings.ts';

export function PaneView({
  pane,
  index,
  answer,
}: {
  /** The one that the answer is about, once there is an answer. */
  readonly pane: Pane;
  readonly index: number;
  readonly answer: Answer | null;
}) {
  const schemes = useWords(placementWords);
  const { name, text } = schemes.schemes[pane.scheme]!;
  const survey: Survey | SurveyError | undefined = answer?.surveys[index];
  return (
    <section className={styles.pane} aria-label={name}>
      <header className={styles.paneHead}>
        <h3>{name}</h3>
        <p>{text}</p>
      </header>
      <Drawn name={name} survey={survey} answer={answer} index={index} />
    </section>
  );
}

/** A short text while it is computed for the first time; or why it cannot be. */
function Drawn({
  name,
  survey,
  answer,
  index,
}: {
  readonly name: string;
  readonly survey: Survey | SurveyError | undefined;
  readonly answer: Answer | null;
  readonly index: number;
}) {
  const { errors } = useWords(placementWords);
  const { sentence } = useWords(appWords);
  const words = useWords(placementViewWords);
  if (survey === undefined || answer === null)
    return (
      <p className={styles.soft} role="status">
        {words.working}
      </p>
    );
  if ('id' in survey)
    return (
      <p className={styles.problem} role="alert">
        {sentence(errors[survey.id]!(survey.terms))}
      </p>
    );
  return (
    <>
      <ChartView name={name} survey={survey} answer={answer} index={index} />
      <SchemeFigures survey={survey} />
    </>
  );
}
