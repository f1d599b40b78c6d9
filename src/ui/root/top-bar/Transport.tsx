/** Time, in places that never move: start, back, play, on, next key event; speed; where we are. */
import { Pause, Play, SkipForward, StepBack, StepForward, SkipBack } from 'lucide-react';
import type { ReactNode } from 'react';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/strings.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { SPEEDS } from '#ui/root/commands/speeds.ts';
import { shownKey } from '#ui/shared/command.ts';
import { timeCommands, type TimeCommandId } from '#ui/root/commands/time-commands.ts';
import styles from './Transport.module.css';
import { shellStrings } from '#ui/root/strings/strings.ts';

export function Transport() {
  const strings = useStrings(shellStrings);
  const playing = useLabState(({ status }) => status === 'playing');
  return (
    <div className={styles.transport} role="group" aria-label={strings.transport}>
      <TransportButton id="start">
        <SkipBack size={16} aria-hidden />
      </TransportButton>
      <TransportButton id="back">
        <StepBack size={16} aria-hidden />
      </TransportButton>
      <TransportButton id="toggle" primary>
        {playing ? <Pause size={18} aria-hidden /> : <Play size={18} aria-hidden />}
      </TransportButton>
      <TransportButton id="on">
        <StepForward size={16} aria-hidden />
      </TransportButton>
      <TransportButton id="landmarkOn">
        <SkipForward size={16} aria-hidden />
      </TransportButton>
      <SpeedSelect />
      <Position />
    </div>
  );
}

function TransportButton({
  id,
  primary = false,
  children,
}: {
  readonly id: TimeCommandId;
  readonly primary?: boolean;
  readonly children: ReactNode;
}) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const command = timeCommands.find((other) => other.id === id)!;
  const available = useLabState((state) => command.enabled?.(state) ?? true);
  const playing = useLabState(({ status }) => status === 'playing');
  const label = useStrings(command.label);
  const key = command.keys?.[0];
  const title = key === undefined ? label : `${label} (${shownKey(strings, key)})`;
  return (
    <button
      type="button"
      className={primary ? `${controls.primary} ${styles.play}` : controls.icon}
      // Not `disabled`: a button that loses its use while it has the focus must not lose the keyboard.
      aria-disabled={!available}
      aria-label={label}
      aria-pressed={id === 'toggle' ? playing : undefined}
      title={title}
      onClick={() => {
        if (available) command.run(lab);
      }}
    >
      {children}
    </button>
  );
}

function SpeedSelect() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const speed = useLabState((state) => state.speed);
  return (
    <select
      className={`${controls.button} ${styles.speed}`}
      aria-label={strings.speed}
      value={speed}
      onChange={(event) => lab.setSpeed(Number(event.target.value))}
    >
      {SPEEDS.map((value) => (
        <option key={value} value={value}>
          {strings.speedOf(value)}
        </option>
      ))}
    </select>
  );
}

/** The clock moves with every frame; nothing else in the bar does. */
function Position() {
  const strings = useStrings(shellStrings);
  const { clock } = useStrings(measureStrings);
  const { time, cursor, length } = useLabState(({ time, cursor, length }) => ({
    time: Math.floor(time),
    cursor,
    length,
  }));
  return (
    <output className={styles.position} aria-live="off">
      {clock(time)}
      <span className={styles.event}> · {strings.position(cursor, length - 1)}</span>
    </output>
  );
}
