/** The rounds above the diagram, on its time axis. A click goes to a round. For the keyboard, the handle does that. */
import { useImperativeHandle, useRef, type MouseEvent, type RefObject } from 'react';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { useReading, useRound } from '#ui/run/use-round.ts';
import { windowOf } from '#ui/shared/drawing/sheet.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import type { Diagram } from './diagram/diagram.ts';
import { paintRounds, placeRounds, type PlacedRound } from './diagram/paint-rounds.ts';
import type { Scene } from './diagram/scene.ts';
import styles from './Timeline.module.css';

interface Props {
  readonly diagram: RefObject<Diagram | null>;
  /** Receives the function that paints the ruler, which is called after each frame of the diagram. */
  readonly painter: RefObject<((scene: Scene) => void) | null>;
}

export function RoundRuler({ diagram, painter }: Props) {
  const lab = useLab();
  const reading = useReading();
  const current = useRound().current?.round ?? null;
  const canvas = useRef<HTMLCanvasElement>(null);
  const placed = useRef<readonly PlacedRound[]>([]);
  useImperativeHandle(painter, () => {
    diagram.current?.invalidate();
    return (scene) => {
      const known = reading?.during(scene.state.branch, ...windowOf(scene)) ?? [];
      // The current round is known to be over only from later events.
      const isOpen = current !== null && current.to > (known.at(-1)?.to ?? 0);
      placed.current = placeRounds(scene, isOpen ? [...known, current] : known, current);
      paintRounds(canvas.current!, scene, placed.current);
    };
  }, [diagram, reading, current]);
  const roundUnder = ({ nativeEvent: { offsetX } }: MouseEvent): PlacedRound['round'] | undefined =>
    placed.current.findLast(({ from, to }) => from <= offsetX && offsetX <= to)?.round;
  return (
    <canvas
      ref={canvas}
      className={styles.rounds}
      data-part="round-ruler"
      aria-hidden
      onMouseMove={(event) => {
        event.currentTarget.title = roundUnder(event)?.text ?? '';
      }}
      onClick={(event) => {
        const round = roundUnder(event);
        if (round !== undefined) void controllerOf(lab).showRound(round.to);
      }}
    />
  );
}
