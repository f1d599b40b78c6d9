/** The bar above a run of attached programs. It shows whether they are running and offers the matching controls. */
import { useLayoutEffect } from 'react';
import { showInRealTime } from '#app/tool-pages/attach/live/real-time.ts';
import { isRecording } from '#app/state.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './attached.module.css';
import { State } from './State.tsx';
import { attachedStrings } from './strings/en.ts';

export { Subject } from './Subject.tsx';

const LiveBar = lazyPart(async () => (await import('./LiveBar.tsx')).LiveBar);

export function AttachedBar() {
  return useLabState(isRecording) ? <RecordingBar /> : <LiveBar />;
}

function RecordingBar() {
  const lab = useLab();
  const strings = useStrings(attachedStrings);
  const scenario = useLabState(({ branch }) => branch.scenario);
  const program = scenario.config['program'] as string;
  useLayoutEffect(() => {
    const { speed } = lab.store.getState();
    showInRealTime(lab);
    return () => lab.setSpeed(speed);
  }, [lab, scenario]);
  return (
    <section className={`${styles.bar} ${styles.recording}`} aria-label={strings.bar}>
      <State tone="past" text={strings.states.recording}>
        <code>{strings.rerunCommand(/^\S+$/.test(program) ? `./${program}` : program)}</code>
      </State>
    </section>
  );
}
