/** Every key, and what mouse and touch do. Made from the same lists that the keys are bound from. */
import { isAttached } from '#app/run/branch.ts';
import { attachedWords } from '#ui/attach/strings/strings.ts';
import { faultWords } from '#ui/faults/strings/strings.ts';
import { PRESENTER_KEYS } from '#ui/presentation/presenter-keys.ts';
import { commands, isOffered } from '#ui/shell/commands.ts';
import { shownKey } from '#ui/shell/time-commands.ts';
import { shellWords } from '#ui/shell/strings/strings.ts';
import controls from '#ui/theme/controls.module.css';
import { useLab, useWords } from '#ui/use-lab.ts';
import { DialogFrame } from './DialogFrame.tsx';
import { FAULT_KEYS, sampleNodes } from './fault-keys.ts';
import styles from './dialogs.module.css';
import { dialogWords } from './strings/strings.ts';

export function HelpDialog() {
  const lab = useLab();
  const words = useWords(dialogWords).help;
  const shell = useWords(shellWords);
  const faults = useWords(faultWords);
  const own = useWords(attachedWords).help;
  const attached = isAttached(lab.store.getState());
  return (
    <DialogFrame title={words.title} text={attached ? own.text : words.text} wide>
      <button
        type="button"
        className={`${controls.button} ${styles.first}`}
        onClick={() => lab.openDialog({ type: 'terms' })}
      >
        {shell.commands.terms}
      </button>
      <h3 className={styles.sub}>{words.mouse}</h3>
      <ul className={styles.lines}>
        {[...words.mouseLines, ...(attached ? [own.travel] : words.timelineLines)].map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <h3 className={styles.sub}>{words.keys}</h3>
      <ul className={styles.keys}>
        {commands
          .filter(({ id, keys }) => keys.length > 0 && isOffered(id, lab.store.getState()))
          .map(({ id, keys }) => (
            <li key={id}>
              <span>{shell.commands[id]}</span>
              <span>
                {keys.slice(0, 2).map((key) => (
                  <kbd key={key} className={styles.kbd}>
                    {shownKey(shell, key)}
                  </kbd>
                ))}
              </span>
            </li>
          ))}
        <li>
          <span>{words.selectKeys}</span>
          <kbd className={styles.kbd}>1–9</kbd>
        </li>
      </ul>
      <h3 className={styles.sub}>{words.things}</h3>
      <ul className={styles.keys}>
        {FAULT_KEYS.map(([id, key]) => (
          <li key={id}>
            <span>{faults.labels[id](sampleNodes(id))}</span>
            <kbd className={styles.kbd}>{shownKey(shell, key)}</kbd>
          </li>
        ))}
      </ul>
      <h3 className={styles.sub}>{words.presenting}</h3>
      <ul className={styles.keys}>
        {Object.entries(PRESENTER_KEYS).map(([id, key]) => (
          <li key={id}>
            <span>{words.presenterKeys[id as keyof typeof PRESENTER_KEYS]}</span>
            <kbd className={styles.kbd}>{shownKey(shell, key)}</kbd>
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}
