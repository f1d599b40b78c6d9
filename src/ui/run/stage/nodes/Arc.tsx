/** A node's timer, drawn as an arc that shrinks over time. */
import { useRef } from 'react';
import type { NodeRecord } from '#model/world.ts';
import { updateAttribute, useMoving, useReducedMotion } from '#ui/run/stage/motion.ts';
import styles from '#ui/run/stage/stage.module.css';

/** Draws the remaining time clockwise from the top, as a fraction of the longest timeout. */
export function Arc({
  record,
  timer,
  longest,
  radius,
  width,
}: {
  readonly record: NodeRecord;
  readonly timer: string | null;
  readonly longest: number;
  readonly radius: number;
  readonly width: number;
}) {
  const arc = useRef<SVGCircleElement>(null);
  const running = timer === null ? undefined : record.timers[timer];
  const reduced = useReducedMotion();
  useMoving((time) => {
    if (arc.current === null || running === undefined) return;
    const exact = Math.max(0, Math.min(1, (running.due - time) / longest));
    const remaining = reduced ? Math.ceil(exact * 4) / 4 : exact;
    const around = 2 * Math.PI * radius;
    updateAttribute(arc.current, 'stroke-dasharray', `${(around * remaining).toFixed(1)} ${around.toFixed(1)}`);
  });
  if (running === undefined) return null;
  return <circle ref={arc} className={styles.arc} r={radius} strokeWidth={width} transform="rotate(-90)" />;
}
