/** Adds the first story of a core subject as a further run. */
import { addRun } from '#app/play/remarks/author.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { fieldWantsFocus } from '#ui/shared/add-remark.ts';
import styles from './list.module.css';

export function AddRun() {
  const lab = useLab();
  const { list } = useStrings(remarkStrings);
  const subjects = useStrings(coreSubjectStrings);
  const add = async (name: string): Promise<void> => {
    const before = lab.store.getState().original;
    lab.openDialog(null);
    await openScenario(lab, plugins(), name);
    const { original, plugin } = lab.store.getState();
    // The subject may have failed to load, or the user may have opened another one.
    if (original === before || plugin.protocol.name !== name) return;
    addRun(lab);
    fieldWantsFocus.setState(true, true);
  };
  return (
    <div className={styles.subjects} role="group" aria-label={list.addRun}>
      <span>{list.addRun}</span>
      {Object.entries(subjects).map(([name, { title, short }]) => (
        <button key={name} type="button" className={controls.button} title={title} onClick={() => void add(name)}>
          {short}
        </button>
      ))}
    </div>
  );
}
