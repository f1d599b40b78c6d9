/**
 * The live region for rounds, conclusions and answers. Screen readers ignore a region that appears together with its
 * text, so this one lasts, and repeats each new line of the elements that are marked with `data-spoken`.
 */
import { useEffect, useState } from 'react';
import { isPlayingLive } from '#app/play/stepping/play-rounds.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';

/** The parts of one press arrive in several renders, and are announced together. */
const GATHER_MS = 150;

/** In a comparison, the run with a violation is announced first. */
const isUrgent = (line: Element): boolean => line.closest('[data-urgent]') !== null;

/** Cards are rendered outside the screen's element, so the whole document is searched. */
function readLines(): readonly string[] {
  return [...document.querySelectorAll('[data-spoken] :is(p, h3), h2[data-spoken]')]
    .filter((line) => line.checkVisibility())
    .toSorted((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)))
    .map((line) => textWithoutActions(line));
}

/** Terms, citations and links are part of their sentence, but the buttons after it are not. */
function textWithoutActions(line: Element): string {
  const copy = line.cloneNode(true) as Element;
  for (const button of copy.querySelectorAll('button'))
    if (button.className.includes(controls.button!)) button.remove();
  return copy.textContent.trim();
}

function watchLines(announce: (text: string) => void): () => void {
  let known: readonly string[] = [];
  let timer: number | undefined;
  const compare = (): void => {
    const lines = readLines();
    const added = lines.filter((line) => !known.includes(line));
    // Emptying the region lets the same answer be announced when it is opened again.
    if (added.length > 0 || lines.length < known.length) announce(added.join(' '));
    known = lines;
    timer = undefined;
  };
  const schedule = (): void => void (timer ??= window.setTimeout(compare, GATHER_MS));
  const observer = new MutationObserver(schedule);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  schedule();
  return () => {
    observer.disconnect();
    clearTimeout(timer);
  };
}

/**
 * It announces the introduction and the headlines of live Play. It is silent during other playback, and then announces the
 * round at which that stopped.
 */
export function Announcer() {
  const [text, setText] = useState('');
  const isSilent = useControl(
    ({ isPlaying, isIntroducing, lab }) => isPlaying && !isIntroducing && !isPlayingLive(lab),
  );
  useEffect(() => (isSilent ? undefined : watchLines(setText)), [isSilent]);
  return (
    <div className={controls.hidden} style={{ top: 0 }} aria-live="polite" aria-atomic data-part="announcer">
      {text}
    </div>
  );
}
