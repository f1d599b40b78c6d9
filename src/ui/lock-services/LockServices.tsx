/** The view `#locks`: all lock services under the same faults, and the debate about Redlock. */
import { LOCK_SERVICES } from '#app/lock-services/experiments.ts';
import { useExhibits } from '#ui/shell/plugins.ts';
import { ViewFrame } from '#ui/shell/ViewFrame.tsx';
import controls from '#ui/theme/controls.module.css';
import { useWords } from '#ui/use-lab.ts';
import { Debate } from './Debate.tsx';
import { ExperimentTable } from './ExperimentTable.tsx';
import styles from './lock-services.module.css';
import { lockServicesViewWords } from './strings/strings.ts';

export function LockServices() {
  const words = useWords(lockServicesViewWords);
  const { known, retry } = useExhibits();
  const services = LOCK_SERVICES.flatMap((service) => known.filter(({ name }) => name === service));
  return (
    <ViewFrame title={words.title} text={words.text} close={words.close}>
      <div className={styles.body}>
        <ul className={styles.lessons}>
          {words.lessons.map((lesson) => (
            <li key={lesson}>{lesson}</li>
          ))}
        </ul>
        {services.some(({ failed }) => failed) && (
          <p className={styles.failed} role="alert">
            {words.failed}
            <button type="button" className={controls.button} onClick={retry}>
              {words.again}
            </button>
          </p>
        )}
        <ExperimentTable services={services} />
        <Debate services={services} />
      </div>
    </ViewFrame>
  );
}
