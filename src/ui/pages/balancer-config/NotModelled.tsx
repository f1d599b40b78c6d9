/** Reminds the reader of a load test that it ran without some of their file's directives. */
import { useStore } from 'zustand';
import { configDraftOf } from '#app/site/files/config-draft.ts';
import { useLocalContent } from '#ui/shared/copy/local-content.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './config.module.css';
import { NoticeList } from './NoticeList.tsx';
import { configStrings } from './strings/en.ts';

export function NotModelled() {
  const strings = useStrings(configStrings);
  const applied = useStore(configDraftOf(useLab()), (draft) => draft.applied);
  const isShown = applied !== null && applied.notModelled.length > 0;
  useLocalContent(isShown ? 'warnings' : 'servers');
  if (!isShown) return null;
  return (
    <details className={styles.reminder}>
      <summary>{strings.appliedWithout(applied.pool, applied.notModelled.length)}</summary>
      <NoticeList notices={applied.notModelled} />
    </details>
  );
}
