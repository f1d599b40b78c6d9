/**
 * Lists the shortcuts and the mouse and touch gestures. The shortcuts come from the same tables as the key bindings.
 */
import { isAttached } from '#app/run/branch.ts';
import { attachedStrings } from '#ui/run/attach/strings/en.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { PRESENTER_KEYS } from '#ui/shared/keyboard/presenter-keys.ts';
import { commandOf, commands, isOffered } from '#ui/root/commands/commands.ts';
import { shownKey } from '#ui/shared/command.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { DialogFrame } from '#ui/shared/dialog/DialogFrame.tsx';
import { FAULT_KEYS, sampleNodes } from './fault-keys.ts';
import { useControl } from '#ui/run/use-controller.ts';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { helpStrings } from './strings/en.ts';

export function HelpDialog() {
  const lab = useLab();
  const strings = useStrings(helpStrings);
  const shell = useStrings(shellStrings);
  const faults = useStrings(faultStrings);
  const own = useStrings(attachedStrings).help;
  const language = useLabState((state) => state.language);
  const can = useControl((controller) => controller.can);
  const attached = isAttached(lab.store.getState());
  return (
    <DialogFrame title={strings.title} text={attached ? own.text : strings.text} wide>
      <button
        type="button"
        className={`${controls.button} ${styles.first}`}
        onClick={() => lab.openDialog({ type: 'terms' })}
      >
        {commandOf('terms').label[language]}
      </button>
      <h3 className={styles.sub}>{strings.mouse}</h3>
      <ul className={styles.lines}>
        {[...strings.mouseLines, ...(attached ? [own.travel] : strings.timelineLines)].map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <h3 className={styles.sub}>{strings.keys}</h3>
      <ul className={styles.keys}>
        {commands
          .filter((command) => command.keys?.[0] !== undefined && isOffered(command, lab.store.getState(), can))
          .map(({ id, label, keys = [] }) => (
            <li key={id}>
              <span>{label[language]}</span>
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
          <span>{strings.selectKeys}</span>
          <kbd className={styles.kbd}>1–9</kbd>
        </li>
      </ul>
      <h3 className={styles.sub}>{strings.things}</h3>
      <ul className={styles.keys}>
        {FAULT_KEYS.map(([id, key]) => (
          <li key={id}>
            <span>{faults.labels[id](sampleNodes(id))}</span>
            <kbd className={styles.kbd}>{shownKey(shell, key)}</kbd>
          </li>
        ))}
      </ul>
      <h3 className={styles.sub}>{strings.presenting}</h3>
      <ul className={styles.keys}>
        {Object.entries(PRESENTER_KEYS).map(([id, key]) => (
          <li key={id}>
            <span>{strings.presenterKeys[id as keyof typeof PRESENTER_KEYS]}</span>
            <kbd className={styles.kbd}>{shownKey(shell, key)}</kbd>
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}
