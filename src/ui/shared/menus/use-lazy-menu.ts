/**
 * Loads a menu's code when the menu is first used. The event that asked for the menu is held back, and is dispatched to
 * Base UI's trigger once that exists. Base UI then opens the menu as it would have done for the original event.
 * Pointing at a menu must not start the import, because many browsers never repeat an import that has failed.
 */
import { useEffect, useRef, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import { useLab } from '#ui/shared/use-lab.ts';

interface LazyMenu<Code, Trigger> {
  /** Null until the menu has been opened. */
  readonly code: Code | null;
  /** Attach this to Base UI's trigger. */
  readonly trigger: RefObject<Trigger | null>;
  readonly isWaiting: boolean;
  /** `event` must be a new event, which has not been dispatched. */
  readonly open: (event: Event) => void;
}

export function useLazyMenu<Code extends object, Trigger extends HTMLElement>(
  load: () => Promise<Code>,
): LazyMenu<Code, Trigger> {
  const lab = useLab();
  const [loaded, setLoaded] = useState<{ readonly code: Code } | null>(null);
  const [isWaiting, setWaiting] = useState(false);
  const trigger = useRef<Trigger>(null);
  const request = useRef<AbortController>(undefined);
  useEffect(() => () => request.current?.abort(), []);

  const open = async (event: Event): Promise<void> => {
    request.current?.abort();
    const own = abortWhenUserMovesOn();
    request.current = own;
    own.signal.addEventListener('abort', () => setWaiting(false));
    setWaiting(true);
    try {
      const code = await load();
      if (own.signal.aborted) return;
      own.abort();
      flushSync(() => setLoaded({ code }));
      trigger.current?.focus({ preventScroll: true });
      trigger.current?.dispatchEvent(event);
    } catch (error) {
      own.abort();
      lab.screen.fail(error);
    }
  };
  return {
    code: loaded?.code ?? null,
    trigger,
    isWaiting,
    open: (event) => void open(event),
  };
}

/** A menu that arrives late must not open if the user has pressed elsewhere, or has pressed Escape or Tab. */
function abortWhenUserMovesOn(): AbortController {
  const controller = new AbortController();
  const options = { capture: true, signal: controller.signal };
  const onKeyDown = (event: KeyboardEvent): void => {
    // Escape belongs to the menu, and must not also close what is behind it.
    if (event.key === 'Escape') event.stopPropagation();
    if (event.key === 'Escape' || event.key === 'Tab') controller.abort();
  };
  addEventListener('pointerdown', () => controller.abort(), options);
  addEventListener('keydown', onKeyDown, options);
  return controller;
}
