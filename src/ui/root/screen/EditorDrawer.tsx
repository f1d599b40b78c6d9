/** The side drawer for the user's own protocol. On a phone, it is a sheet above the bar. */
import { useStore } from 'zustand';
import { editorOf } from '#app/own/editor/editor.ts';
import { isTrackFile } from '#app/own/editor/track-file.ts';
import { trackStrings } from '#ui/pages/course/track/strings/en.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { CodeDrawer } from '#ui/run/editor/CodeDrawer.tsx';
import { shownKey } from '#ui/shared/command.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './drawers.module.css';

const stepPanel = () => import('#ui/pages/course/track/StepPanel.tsx');
const StepPanel = lazyPart(async () => (await stepPanel()).StepPanel);
const Onward = lazyPart(async () => (await stepPanel()).Onward);

const TRACK_TASK = {
  content: (
    <LazyPart>
      <StepPanel />
    </LazyPart>
  ),
  onward: (
    <LazyPart>
      <Onward />
    </LazyPart>
  ),
};

export function EditorDrawer() {
  const runKeys = shownKey(useStrings(shellStrings), '$mod+Enter');
  const isTrack = useStore(editorOf(useLab()).store, ({ document }) => isTrackFile(document));
  const title = useStrings(trackStrings).tab;
  return (
    <div className={styles.editor}>
      <CodeDrawer runKeys={runKeys} task={isTrack ? { title, ...TRACK_TASK } : undefined} />
    </div>
  );
}
