/** The parts of the band that only its author sees, apart from the field. */
import { Plus } from 'lucide-react';
import { remarksToCheck, runOnScreen, type Handout } from '#app/play/handout.ts';
import { addRun, canAddRun, replaceRun } from '#app/play/remarks/author.ts';
import { drafts, isEmpty } from '#app/play/remarks/drafts.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { REMARK_LIMITS } from '#app/share/remark-lines.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { SaveWebPage } from '#ui/shared/copy/SaveWebPage.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { fieldWantsFocus } from '#ui/shared/add-remark.ts';
import styles from './band.module.css';
import { useEarlierDrafts } from './use-earlier-drafts.ts';
import { useHandoutLink } from './use-handout-link.ts';

const ACCENTED = `${controls.button} ${styles.accented}`;

interface Props {
  readonly handout: Handout;
}

/** Leads to whatever the author should look at, or else says that the draft is safe. */
export function AuthorLinks({ handout }: Props) {
  const lab = useLab();
  const { band } = useStrings(remarkStrings);
  const earlier = useEarlierDrafts(handout).length;
  const toCheck = remarksToCheck(handout).length;
  const label = toCheck > 0 ? band.toCheck(toCheck) : earlier > 0 && isEmpty(handout) ? band.drafts(earlier) : null;
  const className = toCheck > 0 ? `${controls.button} ${styles.doubtful}` : ACCENTED;
  return (
    <span className={styles.status} role="status">
      {label === null ? (
        !isEmpty(handout) && drafts.isSaved(handout.draft!) && <span>{band.saved}</span>
      ) : (
        <button type="button" className={className} onClick={() => lab.openDialog({ type: 'remarks' })}>
          {label}
        </button>
      )}
    </span>
  );
}

/** Offers to take the run on screen into the handout. */
export function OtherRun({ handout: { runs, index } }: Props) {
  const lab = useLab();
  const { band } = useStrings(remarkStrings);
  const isSameSubject = useLabState(
    ({ plugin, page }) => !page && plugin.protocol.name === runs[index]!.plugin?.protocol.name,
  );
  const take = (change: typeof addRun) => (): void => {
    change(lab);
    fieldWantsFocus.setState(true, true);
  };
  return (
    <div className={styles.choices}>
      <span>{band.elsewhere}</span>
      {canAddRun(lab) ? (
        <button type="button" className={ACCENTED} onClick={take(addRun)}>
          <Plus size="1em" aria-hidden />
          {band.addRun(runs.length + 1)}
        </button>
      ) : (
        <span>{band.tooManyRuns(REMARK_LIMITS.runs)}</span>
      )}
      {isSameSubject && (
        <button type="button" className={controls.button} onClick={take(replaceRun)}>
          {band.replaceRun(index + 1)}
        </button>
      )}
    </div>
  );
}

/** Says at once if the text no longer fits in a link, or if the browser cannot keep it. */
export function Warnings({ handout }: Props) {
  const lab = useLab();
  const { band } = useStrings(remarkStrings);
  const isTooLong = useHandoutLink(handout)?.size === 'too-long';
  const isOnScreen = useControl(() => runOnScreen(lab) !== null);
  const isStored = isEmpty(handout) || drafts.isSaved(handout.draft!);
  if (isStored && !isTooLong) return null;
  const save = (): void => void import('#ui/shared/files.ts').then(({ saveFile }) => saveFile(lab));
  return (
    <div className={styles.warning}>
      <span role="alert">{isStored ? band.tooLong : band.notStored}</span>
      {isOnScreen && (
        <>
          <button type="button" className={controls.button} onClick={save}>
            {band.saveFile}
          </button>
          <SaveWebPage />
        </>
      )}
    </div>
  );
}
