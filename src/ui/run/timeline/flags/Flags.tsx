/**
 * Flags show manual and planned actions as buttons on the time axis. The user can move one by dragging it, or with
 * Shift and the arrow keys, which has the same effect as changing its time in the list of steps.
 */
import { Flag as FlagIcon } from 'lucide-react';
import {
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type Ref,
  type RefObject,
} from 'react';
import type { Branch } from '#app/run/branch.ts';
import { joinClauses } from '#base/prose.ts';
import type { Millis } from '#model/protocol.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import type { Diagram } from '#ui/run/timeline/diagram/diagram.ts';
import { FlagMenu } from './FlagMenu.tsx';
import type { PlacedFlag } from './flag-places.ts';
import { ROW } from '#ui/shared/drawing/layout.ts';
import type { Scene } from '#ui/run/timeline/diagram/scene.ts';
import styles from '#ui/run/timeline/Timeline.module.css';
import { useFlagDrag, type Moving, type SetMoving } from './use-flag-drag.ts';
import { timelineStrings } from '#ui/run/timeline/strings/en.ts';

/** The interface through which the diagram positions the flags in each frame. */
export interface FlagBoard {
  show(placed: readonly PlacedFlag[], scene: Scene): void;
}

export function Flags({
  board,
  diagram,
}: {
  readonly board: Ref<FlagBoard>;
  readonly diagram: RefObject<Diagram | null>;
}) {
  const strings = useStrings(timelineStrings);
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef<{ readonly placed: readonly PlacedFlag[]; readonly scene: Scene } | null>(null);
  const [placed, setPlaced] = useState<readonly PlacedFlag[]>([]);
  const [open, setOpen] = useState<string | null>(null);
  const [current, setCurrent] = useState(0);
  const [moving, setMoving] = useState<Moving | null>(null);
  const follow = useMovedFlag(container, placed);
  useImperativeHandle(
    board,
    () => ({
      show: (next, scene) => {
        latest.current = { placed: next, scene };
        setPlaced((was) => (was.map(({ key }) => key).join() === next.map(({ key }) => key).join() ? was : next));
        hang(container.current, next, scene);
      },
    }),
    [],
  );
  useLayoutEffect(() => {
    if (latest.current !== null) hang(container.current, latest.current.placed, latest.current.scene);
  }, [placed]);
  const stop = Math.min(current, placed.length - 1);
  const go = (event: KeyboardEvent, index: number): void => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (step === undefined || event.shiftKey) return;
    event.preventDefault();
    const next = Math.max(0, Math.min(placed.length - 1, index + step));
    setCurrent(next);
    container.current?.querySelectorAll('button')[next]?.focus();
  };
  return (
    <div
      ref={container}
      className={styles.flags}
      {...(placed.length > 0 && { role: 'toolbar', 'aria-label': strings.flags })}
    >
      {placed.map((one, index) => (
        <FlagButton
          key={one.key}
          placed={one}
          diagram={diagram}
          focusable={index === stop}
          open={open === one.key}
          onOpen={(shown) => setOpen(shown ? one.key : null)}
          onFocus={() => setCurrent(index)}
          moving={moving}
          setMoving={setMoving}
          onMove={follow}
          onKeyDown={(event) => go(event, index)}
        />
      ))}
      <div className={styles.moving} style={moving?.place} role="status">
        {moving !== null && <span>{strings.moving(moving.flag.text, moving.to)}</span>}
      </div>
    </div>
  );
}

/** A moved flag becomes a new button in the replayed run, so this hook passes the focus on to it. */
function useMovedFlag(
  container: RefObject<HTMLElement | null>,
  placed: readonly PlacedFlag[],
): (text: string, to: Millis) => void {
  const lab = useLab();
  const moved = useRef<{ readonly text: string; readonly to: Millis; readonly branch: Branch } | null>(null);
  useLayoutEffect(() => {
    if (moved.current === null || moved.current.branch === lab.store.getState().branch) return;
    const { text, to } = moved.current;
    moved.current = null;
    const distance = ({ flags }: PlacedFlag): number =>
      Math.min(...flags.map((flag) => (flag.text === text ? Math.abs(flag.at - to) : Infinity)));
    const [nearest] = placed.toSorted((a, b) => distance(a) - distance(b));
    if (nearest === undefined || document.activeElement !== document.body) return;
    container.current?.querySelector<HTMLElement>(`[data-key="${CSS.escape(nearest.key)}"]`)?.focus();
  }, [lab, container, placed]);
  return (text, to) => {
    moved.current = { text, to, branch: lab.store.getState().branch };
  };
}

function hang(container: HTMLElement | null, placed: readonly PlacedFlag[], { layout }: Scene): void {
  if (container === null) return;
  const places = new Map(placed.map((one) => [one.key, one]));
  for (const element of container.children) {
    const place = element instanceof HTMLElement ? places.get(element.dataset['key'] ?? '') : undefined;
    if (!(element instanceof HTMLElement) || place === undefined) continue;
    const hidden = place.along < layout.start - 4 || place.along > layout.start + layout.extent - 4;
    element.style.visibility = hidden ? 'hidden' : '';
    element.style.transform = layout.vertical
      ? `translateY(${place.along - 12}px)`
      : `translate(${place.along - 9}px, ${layout.foot + ROW * Math.max(0, place.row)}px)`;
  }
}

interface FlagButtonProps {
  readonly placed: PlacedFlag;
  readonly diagram: RefObject<Diagram | null>;
  readonly focusable: boolean;
  readonly open: boolean;
  readonly onOpen: (open: boolean) => void;
  readonly onFocus: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  readonly moving: Moving | null;
  readonly setMoving: SetMoving;
  readonly onMove: (text: string, to: Millis) => void;
}

function FlagButton({
  placed: { key, flags, row },
  diagram,
  focusable,
  open,
  onOpen,
  onFocus,
  onKeyDown,
  moving,
  setMoving,
  onMove,
}: FlagButtonProps) {
  const strings = useStrings(timelineStrings);
  const button = useRef<HTMLButtonElement>(null);
  const [flag] = flags;
  const alone = flags.length === 1;
  const actions = flags.map(({ text, at }) => strings.flag(text, at));
  const canEdit = useControl(({ can }) => can.editSteps);
  const movable = alone && canEdit && flag.error === null ? flag : null;
  const { handlers, onKeyDown: drag, wasDragged } = useFlagDrag(movable, diagram, moving, setMoving, onMove);
  return (
    <>
      <button
        ref={button}
        data-key={key}
        type="button"
        className={styles.flag}
        tabIndex={focusable ? 0 : -1}
        data-harmless={flags.every(({ harmless }) => harmless)}
        data-refused={flags.every(({ refused, error }) => refused !== null || error !== null)}
        aria-haspopup="dialog"
        aria-expanded={open}
        title={movable !== null ? strings.flagHint : undefined}
        aria-label={joinClauses(alone ? actions : [strings.faults(flags.length), ...actions])}
        {...handlers}
        onFocus={onFocus}
        onKeyDown={(event) => {
          onKeyDown(event);
          drag(event);
        }}
        onClick={() => {
          if (!wasDragged()) onOpen(!open);
        }}
      >
        <FlagIcon size={12} aria-hidden />
        {row >= 0 && <span className={styles.flagText}>{alone ? flag.text : strings.faults(flags.length)}</span>}
      </button>
      <FlagMenu button={button} flags={flags} open={open} onOpen={onOpen} />
    </>
  );
}
