/** The author's field. Every keystroke is kept, so there is nothing to save and nothing to cancel. */
import { useEffect, useRef, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import type { HandoutEntry } from '#app/play/handout.ts';
import { canWriteHere, confirmRemark, writeHere } from '#app/play/remarks/author.ts';
import { remarkOnScreen, remarksOnScreen } from '#app/play/remarks/on-screen.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { REMARK_LIMITS } from '#app/share/remark-lines.ts';
import { displayWidth } from '#base/display-width.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { fieldWantsFocus } from '#ui/shared/add-remark.ts';
import styles from './band.module.css';

/** The number of lines that the band shows on a phone. */
const MAX_LINES = 5;

/** Whether readers may have to scroll. */
export function isLong(text: string): boolean {
  return displayWidth(text) > REMARK_LIMITS.text || text.split('\n').length > MAX_LINES;
}

export function RemarkField({ run }: { readonly run: HandoutEntry }) {
  const controller = useController();
  const { lab } = controller;
  const { band, check } = useStrings(remarkStrings);
  const text = useControl(() => remarkOnScreen(lab));
  const canWrite = useControl(() => canWriteHere(lab));
  const toCheck = useControl(() => remarksOnScreen(lab).filter(({ needsCheck }) => needsCheck));
  const isLast = useControl(({ showsConclusion }) => showsConclusion);
  const invitation = run.placement ? band.placementPlaceholder : isLast ? band.lastPlaceholder : band.placeholder;
  const field = useRef<HTMLTextAreaElement>(null);
  const wantsFocus = useStore(fieldWantsFocus);
  useEffect(() => (wantsFocus ? focusAfterPopups(field.current!) : undefined), [wantsFocus]);
  useEffect(() => keepFocusWhileStepping(field.current!), []);
  // A single round plays on to its end, which is the moment that the field is for.
  const holdStill = (): void => {
    if (controller.isPlaying) controller.togglePlay();
  };
  const confirm = (): void => {
    confirmRemark(lab, run, ...toCheck);
    field.current!.focus();
  };
  return (
    <div className={styles.writing}>
      <textarea
        ref={field}
        aria-label={band.yours}
        placeholder={canWrite ? invitation : band.full(REMARK_LIMITS.remarks)}
        readOnly={!canWrite}
        dir="auto"
        rows={1}
        value={text}
        onFocus={holdStill}
        onBlur={() => lab.screen.work.endTyping()}
        onChange={({ target }) => writeHere(lab, target.value)}
        onKeyDown={leaveOnEnter}
      />
      <p className={styles.hint} role="status">
        {toCheck.length > 0 ? (
          <span>
            {check.moved}{' '}
            <button type="button" className={controls.link} onClick={confirm}>
              {check.confirm}
            </button>
          </span>
        ) : (
          isLong(text) && band.long
        )}
      </p>
    </div>
  );
}

/** A menu or a dialog gives the focus back to its button when it closes, so this waits for that. */
function focusAfterPopups(field: HTMLElement): () => void {
  let frame = 0;
  const focus = (): void => {
    field.focus();
    if (document.querySelector('[role=menu], [role=dialog]')?.checkVisibility()) frame = requestAnimationFrame(focus);
    else fieldWantsFocus.setState(false, true);
  };
  focus();
  return () => cancelAnimationFrame(frame);
}

/** After a click on Next round, letters would otherwise be shortcuts. A phone's keyboard closes, to show the round. */
function keepFocusWhileStepping(field: HTMLElement): () => void {
  const keep = (event: MouseEvent): void => {
    const isStep = event.target instanceof Element && event.target.closest('[data-next]') !== null;
    if (isStep && document.activeElement === field && matchMedia('(pointer: fine)').matches) event.preventDefault();
  };
  document.addEventListener('mousedown', keep);
  return () => document.removeEventListener('mousedown', keep);
}

/** Enter and Escape go to Next round, and Shift+Enter starts a new line. */
function leaveOnEnter(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'Escape' && (event.key !== 'Enter' || event.shiftKey)) return;
  event.preventDefault();
  event.currentTarget.blur();
  document.querySelector<HTMLElement>('[data-next]')?.focus();
}
