/** One step, with a button that goes to it and one that opens its form. */
import { Bandage, Pencil, Send, Zap } from 'lucide-react';
import type { Row } from '#app/play/steps/rows.ts';
import { stepStrings } from '#app/play/steps/strings/en.ts';
import { joinPhrases } from '#base/prose.ts';
import { CATEGORY } from '#model/choice.ts';
import { useController } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './steps.module.css';

const ICONS = { fault: Zap, step: Zap, repair: Bandage, request: Send };

interface Props {
  readonly row: Row;
  readonly index: number;
  readonly isCurrent: boolean;
  readonly isOpen: boolean;
  /** Opens or closes the form. Null if the step cannot be edited. */
  readonly toggle: (() => void) | null;
}

export function StepRow({ row: { step, label, tags, note, outcome }, index, isCurrent, isOpen, toggle }: Props) {
  const controller = useController();
  const strings = useStrings(stepStrings).list;
  const category = step.isHeal ? 'repair' : CATEGORY[step.choices.at(-1)!.type];
  const Icon = ICONS[category];
  const time = strings.time(step.at);
  const go = (): void => {
    const { screen, run } = controller.lab;
    if (step.event !== null) void controller.showRound(step.event);
    else if (controller.canPlay) void screen.act(run, async () => screen.note(await run.reach(step.at)), 'stuck');
  };
  return (
    <div className={styles.row} data-category={category} data-outcome={outcome}>
      <button type="button" className={styles.go} aria-current={isCurrent ? 'step' : undefined} onClick={go}>
        <span className={styles.time}>{time}</span> <Icon size={14} aria-hidden />
        <span>
          <span className={styles.text}>{label}</span>{' '}
          {tags.map((tag) => (
            <span key={tag} className={styles.tag}>
              {tag}
            </span>
          ))}{' '}
          {note !== '' && <span className={styles.note}>{note}</span>}
        </span>
      </button>
      {toggle !== null && (
        <button
          type="button"
          className={controls.icon}
          aria-label={strings.edit(joinPhrases([time, label]))}
          aria-expanded={isOpen}
          data-edit={index}
          onClick={toggle}
        >
          <Pencil size={14} aria-hidden />
        </button>
      )}
    </div>
  );
}
