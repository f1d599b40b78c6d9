/** The area in which text scrolls instead of resizing the stage. Its foot fades out while more follows. */
import { useEffect, useRef, type ReactNode } from 'react';
import { markOverflow, watchEnd } from '#ui/shared/scroll-end.ts';
import styles from './screen.module.css';

export function Pane({ children }: { readonly children: ReactNode }) {
  const pane = useRef<HTMLDivElement>(null);
  useEffect(() => markOverflow(pane.current!), []);
  useEffect(() => allowKeyboardScrolling(pane.current!), []);
  useEffect(() => rewindAtNewSentence(pane.current!), []);
  return (
    <div ref={pane} className={styles.pane} data-part="pane">
      {children}
      <div />
    </div>
  );
}

/** Even a few hidden pixels can be part of a line. */
function allowKeyboardScrolling(pane: HTMLElement): () => void {
  return watchEnd(pane, '1px', (isHidden) => {
    pane.tabIndex = isHidden || pane.scrollTop > 0 ? 0 : -1;
  });
}

function rewindAtNewSentence(pane: HTMLElement): () => void {
  const read = () => pane.querySelector('[data-line=say]')?.textContent;
  let shown = read();
  // Even reading the position forces a layout, which would slow down playback and seeking.
  let isScrolled = false;
  const noteScroll = (): void => void (isScrolled = pane.scrollTop > 0);
  pane.addEventListener('scroll', noteScroll);
  const observer = new MutationObserver(() => {
    if (isScrolled && read() !== shown) pane.scrollTop = 0;
    shown = read();
  });
  observer.observe(pane, { subtree: true, childList: true, characterData: true });
  return () => {
    observer.disconnect();
    pane.removeEventListener('scroll', noteScroll);
  };
}
