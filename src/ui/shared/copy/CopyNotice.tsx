/** What a copy button shows afterwards: warnings about the link, or the selected text if the browser refused to copy it. */
import { Info, X } from 'lucide-react';
import { useEffect, useRef, type CSSProperties, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './copy.module.css';
import { warningsAbout } from './link-warnings.ts';
import { LinkWarnings } from './LinkWarnings.tsx';
import { localContentOf } from './local-content.ts';
import { RemarksButton, RemarksInLink, UncheckedRemarks } from './RemarksInLink.tsx';
import { SaveWebPage } from './SaveWebPage.tsx';
import { copyStrings } from './strings/en.ts';

export interface CopyResult {
  readonly text: string;
  readonly isCopied: boolean;
  /** The button beside which the notice floats. In a dialog it is null, and the notice is part of the form. */
  readonly button: Element | null;
}

interface Props extends CopyResult {
  readonly offersFile: boolean;
  readonly close: () => void;
}

export function CopyNotice({ text, isCopied, button, offersFile, close }: Props) {
  const strings = useStrings(copyStrings);
  const { dismiss } = useStrings(commonStrings);
  const lab = useLab();
  const { can } = controllerOf(lab);
  const hasManual = can.browse && !isSavedPage;
  const manually = isCopied ? null : <SelectedText key={text} text={text} />;
  const warnings = warningsAbout(text, strings);
  const omitted = localContentOf(lab);
  const takesRemarks = offersFile && can.remark;
  if (button === null || (isCopied && omitted === null && warnings.length === 0 && !takesRemarks)) return manually;
  return (
    <Floating button={button} close={close}>
      <div className={styles.head}>
        <strong>{isCopied ? strings.copied : strings.notCopied}</strong>
        <button type="button" className={controls.icon} aria-label={dismiss} onClick={close}>
          <X size={16} aria-hidden />
        </button>
      </div>
      {manually}
      {omitted !== null && (
        <p className={styles.warning}>
          <Info size={15} aria-hidden />
          {strings.without[omitted]}
        </p>
      )}
      {takesRemarks && <UncheckedRemarks />}
      {takesRemarks && <RemarksInLink />}
      <LinkWarnings url={text} />
      <div className={styles.actions}>
        {takesRemarks && <RemarksButton close={close} />}
        {offersFile && <SaveWebPage onSaved={close} />}
        {hasManual && warnings.includes(strings.thisComputer) && <a href="#/docs/hosting">{strings.publish}</a>}
      </div>
    </Floating>
  );
}

function SelectedText({ text }: { readonly text: string }) {
  return (
    <label className={styles.manually}>
      {useStrings(copyStrings).manually}
      <input className={controls.field} readOnly autoFocus value={text} onFocus={({ target }) => target.select()} />
    </label>
  );
}

/** It does not take the focus, and closes as soon as the user does something else. */
function Floating({
  button,
  close,
  children,
}: {
  readonly button: Element;
  readonly close: () => void;
  readonly children: ReactNode;
}) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const listening = new AbortController();
    const onEvent = (event: Event): void => {
      const key = event instanceof KeyboardEvent ? event.key : '';
      const isInside = event.target instanceof Node && box.current?.contains(event.target) === true;
      if (key === 'Escape') event.stopPropagation();
      if (key === 'Tab' && event.target === button && !(event as KeyboardEvent).shiftKey) {
        // The notice is at the end of the document, but follows its button in the order of focus.
        event.preventDefault();
        box.current?.querySelector('button')?.focus();
      } else if (key === 'Escape' || !isInside) {
        if (isInside) (button as HTMLElement).focus();
        close();
      }
    };
    for (const type of ['pointerdown', 'keydown', 'wheel', 'hashchange'])
      window.addEventListener(type, onEvent, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [button, close]);
  const { top, bottom, right } = button.getBoundingClientRect();
  // The buttons of the tour's bar must stay visible.
  const barBottom = document.querySelector('[data-tour-bar]:not([inert] *)')?.getBoundingClientRect().bottom ?? 0;
  const place = {
    '--right': `${right}px`,
    ...(top < innerHeight / 2 ? { top: Math.max(bottom, barBottom) } : { bottom: innerHeight - top }),
  };
  return createPortal(
    <div ref={box} className={styles.notice} style={place as CSSProperties} role="status" data-part="copy-notice">
      {children}
    </div>,
    document.body,
  );
}
