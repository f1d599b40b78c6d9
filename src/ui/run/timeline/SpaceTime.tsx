/** The diagram's elements: canvas, handle, flags and tooltip. `Diagram` coordinates them. */
import { useCallback, useEffect, useRef, useState, type KeyboardEvent, type RefObject } from 'react';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { clientsOf } from '#app/run/branch.ts';
import type { Drawn } from '#ui/shared/glossary/word-at.ts';
import { WordTips } from '#ui/shared/glossary/WordTips.tsx';
import { Tooltip, type Hover } from '#ui/shared/drawing/Tooltip.tsx';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { singleKeyOf } from '#ui/shared/keyboard/layout.ts';
import { timelineCommands, type TimelineCommand } from './commands.ts';
import { Diagram } from './diagram/diagram.ts';
import { Flags, type FlagBoard } from './flags/Flags.tsx';
import { describe } from './diagram/hit.ts';
import type { Scene } from './diagram/scene.ts';
import { RoundRuler } from './RoundRuler.tsx';
import styles from './Timeline.module.css';
import { timelineStrings } from './strings/en.ts';

export function SpaceTime({ hasRounds }: { readonly hasRounds: boolean }) {
  const lab = useLab();
  const strings = useStrings(timelineStrings);
  const protocolStrings = useProtocolStrings();
  const root = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const handle = useRef<HTMLDivElement>(null);
  const board = useRef<FlagBoard | null>(null);
  const diagram = useRef<Diagram | null>(null);
  const painter = useRef<((scene: Scene) => void) | null>(null);
  const [hover, setHover] = useState<Hover | null>(null);
  useEffect(() => {
    const made: Diagram = new Diagram(
      lab,
      { root: root.current!, canvas: canvas.current!, handle: handle.current! },
      strings,
      {
        flags: (placed, scene) => {
          board.current?.show(placed, scene);
          painter.current?.(scene);
        },
        hover: (hit, x, y) =>
          setHover(
            hit === null || made.scene === null
              ? null
              : hoverOf(made.scene, describe(made.scene, protocolStrings, hit), x, y),
          ),
      },
    );
    diagram.current = made;
    return () => made.dispose();
  }, [lab, strings, protocolStrings]);
  const drawn = useCallback<Drawn>(
    (point) => {
      const { current } = diagram;
      return current?.scene == null ? '' : describe(current.scene, protocolStrings, current.hitUnder(point))[0]!;
    },
    [protocolStrings],
  );
  return (
    <>
      {hasRounds && <RoundRuler {...{ diagram, painter }} />}
      <div className={styles.diagram} ref={root} onKeyDown={(event) => obey(lab, event)}>
        <Picture canvas={canvas} />
        <Flags board={board} diagram={diagram} />
        <Handle handle={handle} />
        {hover !== null && <Tooltip hover={hover} className={styles.tooltip} />}
        <WordTips area={root} focusable="[role=slider]" drawn={drawn} />
      </div>
    </>
  );
}

function Handle({ handle }: { readonly handle: RefObject<HTMLDivElement | null> }) {
  const lab = useLab();
  return (
    <div
      ref={handle}
      className={styles.handle}
      role="slider"
      tabIndex={0}
      aria-label={useStrings(timelineStrings).scrubber}
      data-words={useProtocolStrings().epoch}
      aria-valuemin={0}
      aria-valuenow={0}
      onKeyDown={(event) => scrub(lab, event)}
    >
      <span className={styles.knob} />
    </div>
  );
}

function Picture({ canvas }: { readonly canvas: RefObject<HTMLCanvasElement | null> }) {
  const strings = useStrings(timelineStrings);
  const { branch, rough } = useLabState((state) => ({ branch: state.branch, rough: Math.floor(state.length / 100) }));
  const { servers } = clusterOf(branch);
  const clients = useLabState((state) => clientsOf(state.branch));
  const { seq, now } = branch.moments[Math.min(branch.moments.length - 1, Math.max(rough * 100, 0))]!.world;
  return (
    <canvas
      ref={canvas}
      className={styles.canvas}
      role="img"
      aria-label={strings.summary([...servers, ...clients], seq, now)}
    />
  );
}

function hoverOf({ layout }: Scene, lines: readonly string[], x: number, y: number): Hover {
  return { lines, x, y, right: x > layout.width - 260, low: y > layout.height - 90 };
}

const KEYS: { readonly [key: string]: TimelineCommand } = {
  w: 'zoomIn',
  '+': 'zoomIn',
  '=': 'zoomIn',
  s: 'zoomOut',
  '-': 'zoomOut',
  a: 'panLeft',
  d: 'panRight',
  f: 'fit',
  m: 'marker',
  '[': 'cause',
  ']': 'effect',
  o: 'order',
  '/': 'filter',
};

/** Handles the diagram's shortcuts while it has the focus, even if single-key shortcuts are switched off. */
function obey(lab: Lab, event: KeyboardEvent): void {
  const command = KEYS[singleKeyOf(event)];
  if (event.defaultPrevented || command === undefined || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  timelineCommands[command](lab);
}

function scrub(lab: Lab, event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const { length } = lab.store.getState();
  const controller = controllerOf(lab);
  const forward = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 } as const;
  if (event.key in forward) {
    const direction = forward[event.key as keyof typeof forward];
    if (event.shiftKey) void (direction === 1 ? controller.next() : controller.back());
    else controller.stepEvent(direction);
  } else if (event.key === 'Home') controller.seek(0);
  else if (event.key === 'End') controller.seek(length - 1);
  else if (event.key === 'PageUp') controller.stepKeyEvent(-1);
  else if (event.key === 'PageDown') controller.stepKeyEvent(1);
  else return;
  event.preventDefault();
}
