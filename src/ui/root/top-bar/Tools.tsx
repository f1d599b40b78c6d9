/** The end of the top bar, which comes after the first picture: other branches, searches, the menu, and how to share. */
import { GitBranch, GitCompare, Search, Share2 } from 'lucide-react';
import { isAttached } from '#app/run/branch.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { BranchMenu } from './BranchMenu.tsx';
import { commandOf } from '#ui/root/commands/commands.ts';
import { shownKey } from '#ui/shared/command.ts';
import { MainMenu } from './MainMenu.tsx';
import { ExploreButton } from './ExploreButton.tsx';
import styles from './TopBar.module.css';
import { shellStrings } from '#ui/root/strings/strings.ts';

export function Tools({ narrow }: { readonly narrow: boolean }) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const embedded = useLabState((state) => state.embedded);
  return (
    <>
      <Branches narrow={narrow} />
      {!narrow && !embedded && <Searches />}
      <MainMenu />
      <button
        type="button"
        className={`${controls.primary} ${styles.share}`}
        onClick={() => lab.openDialog({ type: 'share' })}
        aria-label={strings.share}
      >
        <Share2 size={16} aria-hidden />
        <span className={styles.long}>{strings.share}</span>
      </button>
    </>
  );
}

/** The way to other branches, if there are any, and to a second run beside this one. */
function Branches({ narrow }: { readonly narrow: boolean }) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const compareLabel = useStrings(commandOf('compare').label);
  const several = useLabState(({ branches }) => branches.length > 1);
  const attached = useLabState(isAttached);
  return (
    <>
      {several && <BranchMenu icon={<GitBranch size={16} aria-hidden />} />}
      {!narrow && !attached && (
        <button
          type="button"
          className={`${controls.button} ${styles.compare}`}
          onClick={() => lab.openDialog({ type: 'compare' })}
          aria-label={strings.compare}
          title={compareLabel}
        >
          <GitCompare size={16} aria-hidden />
          <span className={styles.compareName}>{strings.compare}</span>
        </button>
      )}
    </>
  );
}

/** The search for violations, and the one for commands. */
function Searches() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const paletteLabel = useStrings(commandOf('palette').label);
  const attached = useLabState(isAttached);
  return (
    <>
      {!attached && <ExploreButton />}
      <button
        type="button"
        className={`${controls.icon} ${styles.palette}`}
        onClick={() => lab.openDialog({ type: 'palette' })}
        aria-label={paletteLabel}
        title={`${paletteLabel} (${shownKey(strings, '$mod+k')})`}
      >
        <Search size={16} aria-hidden />
      </button>
    </>
  );
}
