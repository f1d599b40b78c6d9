/** The list of protocols over the whole page: each as a cluster that runs, with what it promises. */
import { GraduationCap, Pause, Play } from 'lucide-react';
import { useId, useState, type ReactNode } from 'react';
import { openScenario } from '#app/scenarios/open-scenario.ts';
import { REAL_PER_VIRTUAL } from '#app/scenarios/thumbnail.ts';
import type { PluginSource } from '#model/plugin.ts';
import { plugins, usePlugins } from '#ui/shared/loading/plugins.ts';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Card, EmptyCard } from './Card.tsx';
import styles from './home.module.css';
import { PlacementCard } from './PlacementCard.tsx';
import { homeStrings } from './strings/strings.ts';

export function Home({ title }: PageProps) {
  const lab = useLab();
  const strings = useStrings(homeStrings);
  const { known, retry } = usePlugins();
  const current = useLabState(({ plugin }) => plugin.protocol.name);
  const problem = useLabState((state) => state.problem);
  const [paused, setPaused] = useState(false);
  const still = useReducedMotion();
  const cardsOf = (group: PluginSource['group']) =>
    known
      .filter((one) => one.group === group)
      .map(({ name, plugin, failed }) =>
        plugin === null ? (
          <EmptyCard key={name} name={name} failed={failed} retry={retry} />
        ) : (
          <Card
            key={name}
            plugin={plugin}
            paused={paused}
            current={name === current}
            open={(scenarioId) => void openScenario(lab, plugins(), name, scenarioId)}
          />
        ),
      );
  return (
    <ViewFrame
      title={title}
      text={still ? strings.stillText : strings.text(REAL_PER_VIRTUAL)}
      close={strings.close}
      actions={
        <>
          <button
            type="button"
            className={`${controls.button} ${styles.learn}`}
            onClick={() => lab.openDialog({ type: 'learn' })}
          >
            <GraduationCap size={16} aria-hidden />
            {strings.learn}
          </button>
          {!still && (
            <button
              type="button"
              className={controls.button}
              onClick={() => setPaused(!paused)}
              aria-label={paused ? strings.resume : strings.pause}
              title={paused ? strings.resume : strings.pause}
            >
              {paused ? <Play size={16} aria-hidden /> : <Pause size={16} aria-hidden />}
            </button>
          )}
        </>
      }
    >
      {problem?.kind === 'exhibit' && (
        <p className={styles.problem} role="alert">
          <strong>{problem.title}</strong> {problem.detail}
        </p>
      )}
      <div className={styles.cards}>
        {cardsOf(undefined)}
        <PlacementCard still={still || paused} />
      </div>
      <LockServices>{cardsOf('locks')}</LockServices>
    </ViewFrame>
  );
}

function LockServices({ children }: { readonly children: ReactNode }) {
  const lab = useLab();
  const { title, text, compare } = useStrings(homeStrings).locks;
  const heading = useId();
  return (
    <section aria-labelledby={heading}>
      <div className={styles.group}>
        <div>
          <h2 id={heading}>{title}</h2>
          <p>{text}</p>
        </div>
        <button type="button" className={controls.button} onClick={() => lab.openDialog({ type: 'locks' })}>
          {compare}
        </button>
      </div>
      <div className={styles.cards}>{children}</div>
    </section>
  );
}
