/** The behaviour of every copy button: it copies, confirms, and shows the text or a warning where that is needed. */
import { useEffect, useState, type ReactNode } from 'react';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { pageAddress } from '#ui/shared/page-address.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { copyText } from './copy-text.ts';
import type { CopyResult } from './CopyNotice.tsx';

const CopyNotice = lazyPart(async () => (await import('./CopyNotice.tsx')).CopyNotice);

const CONFIRMATION_MS = 2_000;

interface Copier {
  readonly isCopied: boolean;
  /** For buttons in dialogs, which show `LinkWarnings` themselves. Returns whether the browser allowed it. */
  readonly copy: (text: string | Promise<string>) => Promise<boolean>;
  /** Copies the link with this fragment, including its `#`. Any warning appears beside `button`. */
  readonly copyLink: (button: Element, fragment: string | Promise<string>) => Promise<boolean>;
  /** Render this after the button. */
  readonly notice: ReactNode;
}

/** `offersFile` is for links to the run on screen, which can be saved instead. */
export function useCopy({ offersFile = false } = {}): Copier {
  const lab = useLab();
  const [result, setResult] = useState<CopyResult | null>(null);
  const [copies, setCopies] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setCopies(0), CONFIRMATION_MS);
    return () => clearTimeout(timer);
  }, [copies]);
  const copy = async (text: Promise<string>, button: Element | null): Promise<boolean> => {
    const isCopied = await copyText(text);
    setResult({ text: await text, isCopied, button });
    setCopies((count) => (isCopied ? count + 1 : 0));
    return isCopied;
  };
  const toUrl = async (fragment: string | Promise<string>) => pageAddress(lab.store.getState()) + (await fragment);
  return {
    isCopied: copies > 0,
    copy: (text) => copy(Promise.resolve(text), null),
    copyLink: (button, fragment) => copy(toUrl(fragment), button),
    notice: result && (
      <LazyPart>
        <CopyNotice {...result} offersFile={offersFile} close={() => setResult(null)} />
      </LazyPart>
    ),
  };
}
