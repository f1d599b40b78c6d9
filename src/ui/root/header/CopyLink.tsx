/** Copies the link to the open page, or to the moment on screen. If the run is too long for a link, the Share dialog says so. */
import { Check, Link2 } from 'lucide-react';
import type { MouseEvent } from 'react';
import { linkTo } from '#app/site/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { linkToPage } from '#ui/shared/copy/page-link.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './header.module.css';

async function createFragment(lab: Lab): Promise<string> {
  const { fragment, size } = await linkTo(lab);
  if (size === 'too-long') throw new Error('the run is too long for a link');
  return `#${fragment}`;
}

export function CopyLink() {
  const lab = useLab();
  const { copyLink: label, copied } = useStrings(shellStrings);
  const isRun = useLabState(({ page }) => page === null);
  const { isCopied, copyLink, notice } = useCopy({ offersFile: isRun });
  const copy = ({ currentTarget }: MouseEvent): void => {
    if (isRun) void copyLink(currentTarget, createFragment(lab)).catch(() => lab.openDialog({ type: 'share' }));
    else void copyLink(currentTarget, linkToPage(lab));
  };
  const Icon = isCopied ? Check : Link2;
  return (
    <>
      <button type="button" className={`${controls.button} ${styles.copy}`} data-copied={isCopied} onClick={copy}>
        <Icon size={16} aria-hidden />
        <span aria-live="polite">{isCopied ? copied : label}</span>
      </button>
      {notice}
    </>
  );
}
