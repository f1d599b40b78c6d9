/** Copies the link to the moment on screen with one click. If the run is too long for a link, the Share dialog says so. */
import { Check, Link2 } from 'lucide-react';
import type { MouseEvent } from 'react';
import { linkTo } from '#app/site/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './header.module.css';

async function createFragment(lab: Lab): Promise<string> {
  const { fragment, size } = await linkTo(lab);
  if (size === 'too-long') throw new Error('the run is too long for a link');
  return `#${fragment}`;
}

export function CopyLink() {
  const lab = useLab();
  const { copyLink: label, copied } = useStrings(shellStrings);
  const { isCopied, copyLink, notice } = useCopy({ offersFile: true });
  const copy = ({ currentTarget }: MouseEvent): void =>
    void copyLink(currentTarget, createFragment(lab)).catch(() => lab.openDialog({ type: 'share' }));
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
