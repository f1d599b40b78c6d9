/** The debate about Redlock, question by question: both positions, and the runs that bear on them. */
import { Play } from 'lucide-react';
import { useId } from 'react';
import { DEBATE, QUESTIONS } from '#app/lock-services/debate.ts';
import { lockServiceWords } from '#app/lock-services/strings/strings.ts';
import { beginLesson } from '#app/scenarios/open-scenario.ts';
import { lessonNamed } from '#model/plugin.ts';
import { Citation } from '#ui/references/Citation.tsx';
import type { LoadedExhibit } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useLab, useLabState, useWords } from '#ui/use-lab.ts';
import styles from './lock-services.module.css';
import { lockServicesViewWords } from './strings/strings.ts';

export function Debate({ services }: { readonly services: readonly LoadedExhibit[] }) {
  const words = useWords(lockServicesViewWords).debate;
  const { debate } = useWords(lockServiceWords);
  const heading = useId();
  return (
    <section className={styles.section} aria-labelledby={heading}>
      <h3 id={heading}>{words.title}</h3>
      <p className={styles.soft}>{words.text}</p>
      <div className={styles.questions}>
        {QUESTIONS.map((id) => (
          <article key={id}>
            <h4>{debate[id].question}</h4>
            <dl>
              {(['kleppmann', 'sanfilippo'] as const).map((side) => (
                <div key={side}>
                  <dt>
                    <Citation text={words[side]} />
                  </dt>
                  <dd>{debate[id][side]}</dd>
                </div>
              ))}
              <div>
                <dt>{words.shows}</dt>
                <dd>{debate[id].shows}</dd>
              </div>
            </dl>
            <div className={styles.runs}>
              {DEBATE[id].map(([service, lesson]) => (
                <RunButton
                  key={`${service}/${lesson}`}
                  service={services.find(({ name }) => name === service)}
                  lesson={lesson}
                />
              ))}
            </div>
          </article>
        ))}
      </div>
    </section>
  );
}

function RunButton({ service, lesson }: { readonly service: LoadedExhibit | undefined; readonly lesson: string }) {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const words = useWords(lockServicesViewWords).debate;
  const exhibit = service?.exhibit;
  if (exhibit == null) return null;
  const { name, lessons } = exhibit.words[language];
  return (
    <button
      type="button"
      className={controls.button}
      onClick={() => void beginLesson(lab, exhibit, lessonNamed(exhibit, lesson)!)}
    >
      <Play size={13} aria-hidden />
      {words.run(name, lessons[lesson]!.title)}
    </button>
  );
}
