/** The other handouts that were written in this browser. */
import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { Handout } from '#app/play/handout.ts';
import { drafts, isEmpty, type Draft } from '#app/play/remarks/drafts.ts';
import { openDraft } from '#app/play/remarks/open.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import dialogs from '#ui/shared/dialog/dialogs.module.css';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './list.module.css';
import { useEarlierDrafts } from './use-earlier-drafts.ts';

export function DraftList({ handout }: { readonly handout: Handout }) {
  const lab = useLab();
  const strings = useStrings(remarkStrings);
  const language = useLabState((state) => state.language);
  const earlier = useEarlierDrafts(handout);
  const [isOpenAtFirst] = useState(() => isEmpty(handout));
  const [removed, setRemoved] = useState<readonly (Draft & { readonly id: string })[]>([]);
  if (earlier.length + removed.length === 0) return null;
  const open = (id: string): void => {
    lab.openDialog(null);
    openDraft(lab, plugins(), id).catch((error: unknown) => lab.screen.fail(error));
  };
  const remove = (draft: (typeof earlier)[number]): void => {
    setRemoved([...removed, draft]);
    drafts.set(null, draft.id);
  };
  const undo = (): void => {
    const { id, ...draft } = removed.at(-1)!;
    drafts.set(draft, id);
    setRemoved(removed.slice(0, -1));
  };
  return (
    <details className={dialogs.fold} open={isOpenAtFirst}>
      <summary>{strings.drafts.title}</summary>
      {earlier.map((draft) => {
        const name = draft.name || strings.drafts.untitled;
        const date = new Date(draft.savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
        return (
          <div key={draft.id} className={styles.row}>
            <button type="button" className={styles.remark} onClick={() => open(draft.id)}>
              <small>{date}</small> <bdi>{name}</bdi>
            </button>
            <IconButton label={strings.list.remove(name)} onClick={() => remove(draft)}>
              <Trash2 size={14} aria-hidden />
            </IconButton>
          </div>
        );
      })}
      {removed.length > 0 && (
        <p className={styles.hint} role="status">
          <span>{strings.list.removed}</span>{' '}
          <button type="button" className={controls.link} autoFocus onClick={undo}>
            {strings.list.undo}
          </button>
        </p>
      )}
    </details>
  );
}
