/** The frame of a page: its heading, the title of the browser's tab, the focus and the scroll position. */
import { useEffect, useId, useLayoutEffect, useRef, type MouseEvent, type ReactNode } from 'react';
import { entryState, replaceEntry } from '#app/site/address/history.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './frame.module.css';
import { LanguageSwitch } from './LanguageSwitch.tsx';

/** The props of a page's component. They come from its entry in the table of routes and from the address. */
export interface PageProps {
  readonly title: string;
  /** The part of the address below the route's path, and the part after `?`. Both can be empty. */
  readonly path: string;
  readonly query: string;
}

interface Props {
  readonly title: string;
  /** A sentence under the title. */
  readonly text: string;
  /** Shown above the title, such as a breadcrumb. */
  readonly above?: ReactNode;
  readonly actions?: ReactNode;
  /** Shown beside the title. The actions then go under the text. */
  readonly picture?: ReactNode;
  /** For tools: the head is one line, and the content fills the window and does its own scrolling. */
  readonly fill?: boolean;
  readonly children: ReactNode;
}

export function ViewFrame({ title, text, above, actions, picture, fill = false, children }: Props) {
  const frame = usePageFrame(title);
  const heading = useId();
  return (
    <main {...frame} className={fill ? styles.tool : styles.document} aria-labelledby={heading}>
      <header className={picture === undefined ? styles.head : styles.hero}>
        <div className={styles.heading}>
          {above}
          <h1 id={heading}>{title}</h1>
          <p>{text}</p>
        </div>
        {actions !== undefined && <div className={styles.actions}>{actions}</div>}
        {picture !== undefined && <div className={styles.picture}>{picture}</div>}
        <PhoneLanguageSwitch />
      </header>
      {children}
    </main>
  );
}

/** A phone's header has no room for the language switch, so the page shows it. */
export function PhoneLanguageSwitch() {
  const isPhone = useMedia('(width < 700px)');
  const embedded = useLabState((state) => state.embedded);
  return isPhone && !embedded && <LanguageSwitch />;
}

/** Returns the props of a page's `main` element. A page with a layout of its own uses this instead of `ViewFrame`. */
export function usePageFrame(title: string) {
  const { brand } = useStrings(commonStrings);
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    document.title = `${title} · ${brand}`;
  }, [title, brand]);
  useLayoutEffect(() => enter(ref.current!), []);
  return { ref, 'data-page': true, tabIndex: -1, onClickCapture: saveScrollPosition };
}

/** Moves the focus to the page, unless its content has taken it. After Back, also restores the scroll position. */
function enter(main: HTMLElement): void {
  const saved = entryState()['scrollTop'];
  if (typeof saved === 'number') main.scrollTop = saved;
  if (!main.contains(document.activeElement)) main.focus({ preventScroll: true });
}

/** Browsers restore only the scroll position of the window, and a page scrolls inside it. */
function saveScrollPosition({ target, currentTarget }: MouseEvent<HTMLElement>): void {
  if ((target as Element).closest('a') !== null)
    replaceEntry(location.hash, { ...entryState(), scrollTop: currentTarget.scrollTop });
}
