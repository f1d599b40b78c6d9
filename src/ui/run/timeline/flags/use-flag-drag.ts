/** Moves a flag to another time, by dragging or with Shift and the arrow keys followed by Enter. */
import {
  useRef,
  type Dispatch,
  type KeyboardEvent,
  type PointerEvent,
  type RefObject,
  type SetStateAction,
} from 'react';
import type { Millis } from '#model/protocol.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import type { Diagram } from '#ui/run/timeline/diagram/diagram.ts';
import type { Flag } from '#app/play/tracks/faults.ts';

export interface Moving {
  readonly flag: Flag;
  readonly to: Millis;
  /** The flag's position if it were dropped now. */
  readonly place: { readonly left?: number; readonly top?: number };
}

/** The state is null while no flag is being moved. */
export type SetMoving = Dispatch<SetStateAction<Moving | null>>;

export interface FlagDrag {
  readonly handlers: {
    readonly onBlur: () => void;
    readonly onPointerDown: (event: PointerEvent) => void;
    readonly onPointerMove: (event: PointerEvent) => void;
    readonly onPointerUp: () => void;
    readonly onPointerCancel: () => void;
  };
  readonly onKeyDown: (event: KeyboardEvent) => void;
  /** Whether the press that ends with this click has moved the flag. */
  readonly wasDragged: () => boolean;
}

/** The distance moved by one press of Shift and an arrow key, in milliseconds. */
const NUDGE_MS = 10;
/** The distance in px beyond which a press becomes a drag. */
const THRESHOLD_PX = 4;

/**
 * `flag` is null for a group of flags, which cannot be moved. `onMove` is called when the run is about to be recomputed
 * with the action at its new time.
 */
export function useFlagDrag(
  flag: Flag | null,
  diagram: RefObject<Diagram | null>,
  moving: Moving | null,
  setMoving: SetMoving,
  onMove: (text: string, to: Millis) => void,
): FlagDrag {
  const lab = useLab();
  const press = useRef<{ readonly x: number; readonly y: number; moved: boolean } | null>(null);
  const move = (to: (was: Millis) => Millis): void => {
    if (flag === null) return;
    setMoving((was) => {
      const time = to(was?.to ?? flag.at);
      return { flag, to: time, place: diagram.current?.placeOf(time) ?? {} };
    });
  };
  const cancel = (): void => setMoving(null);
  const finish = (): void => {
    if (moving !== null && moving.to !== moving.flag.at) {
      onMove(moving.flag.text, moving.to);
      void import('#app/play/compare/change-run.ts').then(({ moveStep }) => moveStep(lab, moving.flag.seq, moving.to));
    }
    cancel();
  };
  return {
    handlers: {
      onBlur: cancel,
      onPointerDown: (event) => {
        press.current = { x: event.clientX, y: event.clientY, moved: false };
        event.currentTarget.setPointerCapture(event.pointerId);
      },
      onPointerMove: (event) => {
        const { current } = press;
        if (current === null || flag === null || diagram.current === null) return;
        current.moved ||= Math.hypot(event.clientX - current.x, event.clientY - current.y) > THRESHOLD_PX;
        const time = Math.round(diagram.current.timeUnder(event));
        if (current.moved) move(() => time);
      },
      onPointerUp: finish,
      onPointerCancel: cancel,
    },
    onKeyDown: (event) => {
      const step = { ArrowRight: NUDGE_MS, ArrowDown: NUDGE_MS, ArrowLeft: -NUDGE_MS, ArrowUp: -NUDGE_MS }[event.key];
      if (event.shiftKey && step !== undefined && flag !== null) {
        event.preventDefault();
        move((was) => Math.max(0, was + step));
      } else if (moving !== null && (event.key === 'Enter' || event.key === 'Escape')) {
        event.preventDefault();
        if (event.key === 'Enter') finish();
        else cancel();
      }
    },
    wasDragged: () => {
      const moved = press.current?.moved === true;
      press.current = null;
      return moved;
    },
  };
}
