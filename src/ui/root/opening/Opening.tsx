/** The introduction for first-time visitors. They can skip to the lab at any time. */
import { useCallback, useEffect, useRef, useState, type RefObject } from 'react';
import { useStore } from 'zustand';
import type { IntroPlayer } from '#app/learn/guide/intro-player.ts';
import { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import { LaterWordTips } from '#ui/shared/glossary/LaterWordTips.tsx';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import { keepFocus } from '#ui/shared/keyboard/focus.ts';
import { followFocus, reachedByPointer } from '#ui/shared/keyboard/reached.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useRootAttributes } from '#ui/shared/hooks/use-root-attributes.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Caption, OpeningEnd, type LeaveOpening } from './Caption.tsx';
import styles from './Opening.module.css';
import { OpeningSearch, type SearchDialog } from './OpeningSearch.tsx';
import { OpeningStage } from './OpeningStage.tsx';
import { pressServer } from './press.ts';
import { openingStrings } from './strings/en.ts';

const SENTENCES = '[data-sentences]';

interface Props {
  readonly player: IntroPlayer;
  readonly leave: LeaveOpening;
  readonly Search: SearchDialog;
}

export function Opening({ player, leave, Search }: Props) {
  const strings = useStrings(openingStrings);
  useRootAttributes(useLab());
  useEffect(() => {
    document.title = strings.brand;
  }, [strings]);
  // Any change of the guide renders the stage and the summary again, because their texts follow its language.
  const ended = useStore(player.store).phase === 'ended';
  const reduced = useReducedMotion();
  useEffect(() => player.setReduced(reduced), [player, reduced]);
  useEffect(() => bindKeys(player, leave), [player, leave]);
  const main = useRef<HTMLElement>(null);
  useEffect(() => keepFocusOnNext(main.current!), []);
  // Load the glossary on the first interaction. Touchscreens have no hover before a tap, so load it at once there.
  const touch = useMedia('(pointer: coarse)');
  const [used, setUsed] = useState(false);
  const problem = useLabState((state) => state.problem);
  const noteUse = () => setUsed(true);
  return (
    <div className={styles.opening} onPointerMove={noteUse} onPointerDown={noteUse} onFocus={noteUse}>
      <header className={styles.top}>
        <h1>{strings.brand}</h1>
        <p>{strings.real}</p>
        <CoreSubjects leave={leave} />
        <OpeningSearch Search={Search} leave={() => leave(null)} />
        <LanguageSwitch />
        <button type="button" className={styles.quiet} onClick={() => leave(null)}>
          {strings.skip}
        </button>
      </header>
      <main ref={main} className={styles.main} tabIndex={-1}>
        <OpeningStage player={player} />
        {ended ? <OpeningEnd player={player} leave={leave} /> : <Caption player={player} />}
      </main>
      {problem?.isDownloadError && (
        <p className={styles.problem} role="alert">
          {problem.detail}
        </p>
      )}
      {(used || touch) && <Meanings player={player} area={main} />}
    </div>
  );
}

/** Each button leaves the introduction for that subject's first story. */
function CoreSubjects({ leave }: Pick<Props, 'leave'>) {
  const { core: label } = useStrings(openingStrings);
  const core = useStrings(coreSubjectStrings);
  const isNarrow = useMedia('(width < 900px)');
  return (
    <div role="group" className={styles.core} aria-label={label}>
      {Object.entries(core).map(([name, { title, short }]) => (
        <button key={name} type="button" className={styles.quiet} onClick={() => leave(name)}>
          {isNarrow ? short : title}
        </button>
      ))}
    </div>
  );
}

/** Glossary tooltips. As on the lab's stage, terms are not underlined. */
function Meanings({ player, area }: { readonly player: IntroPlayer; readonly area: RefObject<Element | null> }) {
  const { say, question, answer } = useStore(player.store);
  const keepSentence = useCallback(
    (mark: Element) => {
      if (mark.closest(SENTENCES) !== null && player.store.getState().stands !== null) player.restFor(null);
    },
    [player],
  );
  // A definition could give away the answer.
  if (question !== null && answer === null) return null;
  // The key closes the tooltip when the sentence changes.
  return <LaterWordTips key={say} area={area} focusable={SENTENCES} onShown={keepSentence} />;
}

/** Moves the keyboard focus to the next button to press. Returns a cleanup function. */
function keepFocusOnNext(main: HTMLElement): () => void {
  const ends = [
    followFocus(),
    keepFocus(main, {
      owns: () => !reachedByPointer(),
      successorOf: () => main.querySelector<HTMLElement>('[data-next]:not(:disabled, [data-hidden="true"])'),
    }),
  ];
  return () => ends.forEach((end) => end());
}

/**
 * Binds the keys: 1 to 9 press a server, and Page Down supports presenter remotes. Returns a function that unbinds
 * them.
 */
function bindKeys(player: IntroPlayer, leave: LeaveOpening): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { target, key } = event;
    if (event.defaultPrevented || (target instanceof Element && target.closest('[role=dialog]') !== null)) return;
    // Space and Enter press a button that was focused by keyboard. After a click, Space still pauses.
    const pressed = target instanceof Element && target.matches('button:focus-visible');
    if (pressed && (key === ' ' || key === 'Enter')) return;
    if (key === ' ') player.toggle();
    else if (['ArrowRight', 'PageDown', 'Enter'].includes(key)) player.goOn();
    else if (key === 'ArrowLeft' || key === 'PageUp') void player.previous();
    else if (key === 'Escape') void leave(null);
    else if (/^[1-9]$/.test(key)) pressServer(player, `n${key}`);
    else return;
    event.preventDefault();
  };
  window.addEventListener('keydown', onKey);
  return () => window.removeEventListener('keydown', onKey);
}
