/** The debate about Redlock. For each question it shows both positions and the relevant runs. */
import { Play } from 'lucide-react';
import { useId } from 'react';
import { DEBATE, QUESTIONS } from '#app/tool-pages/lock-services/debate.ts';
import { lockServiceStrings } from '#app/tool-pages/lock-services/strings/en.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import shared from '#ui/pages/experiments/experiments.module.css';
import { Citation } from '#ui/shared/references/Citation.tsx';
import type { LoadedPlugin } from '#ui/shared/loading/use-plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Debate.module.css';
import { lockServicesViewStrings } from './strings/en.ts';

export function Debate({ services }: { readonly services: readonly LoadedPlugin[] }) {
  const strings = useStrings(lockServicesViewStrings).debate;
  const { debate } = useStrings(lockServiceStrings);
  const heading = useId();
  return (
    <section className={shared.section} aria-labelledby={heading}>
      <h3 id={heading}>{strings.title}</h3>
      <p className={shared.soft}>{strings.text}</p>
      <div className={styles.questions}>
        {QUESTIONS.map((id) => (
          <article key={id}>
            <h4>{debate[id].question}</h4>
            <dl>
              {(['kleppmann', 'sanfilippo'] as const).map((side) => (
                <div key={side}>
                  <dt>
                    <Citation text={strings[side]} />
                  </dt>
                  <dd>{debate[id][side]}</dd>
                </div>
              ))}
              <div>
                <dt>{strings.shows}</dt>
                <dd>{debate[id].shows}</dd>
              </div>
            </dl>
            <div className={styles.runs}>
              {DEBATE[id].map(([service, scenarioId]) => (
                <RunButton
                  key={`${service}/${scenarioId}`}
                  service={services.find(({ name }) => name === service)}
                  scenarioId={scenarioId}
                />
              ))}
            </div>
          </article>
        ))}
      </div>
    </section>
  );
}

function RunButton({
  service,
  scenarioId,
}: {
  readonly service: LoadedPlugin | undefined;
  readonly scenarioId: string;
}) {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const strings = useStrings(lockServicesViewStrings).debate;
  const plugin = service?.plugin;
  if (plugin == null) return null;
  const { name, scenarios } = plugin.strings[language];
  return (
    <button
      type="button"
      className={controls.button}
      onClick={() => void beginScenario(lab, plugin, presetNamed(plugin, scenarioId)!)}
    >
      <Play size={13} aria-hidden />
      {strings.run(name, scenarios[scenarioId]!.title)}
    </button>
  );
}
