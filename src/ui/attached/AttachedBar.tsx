/** The line above a run of attached programs: whether they run, and what can be done about that. */
import { lazyPart } from '#ui/lazy.tsx';
import { useLabState, useWords } from '#ui/use-lab.ts';
import styles from './attached.module.css';
import { State } from './State.tsx';
import { attachedWords } from './words/words.ts';

export { Subject } from './Subject.tsx';

const LiveBar = lazyPart(async () => (await import('./LiveBar.tsx')).LiveBar);

export function AttachedBar() {
  const words = useWords(attachedWords);
  const isLive = useLabState(({ live }) => live !== undefined);
  const program = useLabState(({ branch }) => branch.scenario.config['program'] as string);
  if (isLive) return <LiveBar />;
  return (
    <section className={styles.bar} aria-label={words.bar}>
      <State tone="past" text={words.states.recording}>
        <code>{words.rerunCommand(/^\S+$/.test(program) ? `./${program}` : program)}</code>
      </State>
    </section>
  );
}
