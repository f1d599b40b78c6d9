/** Says that a rule's stored run is on screen, and leads to its violation and back to the user's run. */
import { ArrowLeft } from 'lucide-react';
import { useStore } from 'zustand';
import { isVisiting, visitOf } from '#app/play/code/consequence.ts';
import { useNow } from '#ui/run/now.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import styles from './source.module.css';
import { sourceStrings } from './strings/en.ts';

export function VisitBar() {
  const controller = useController();
  const { visit: strings } = useStrings(sourceStrings);
  const { rules } = useProtocolStrings();
  const { branch, cursor } = useNow();
  const visit = useStore(visitOf(useLab()));
  const isShown = useControl(({ lab }) => visit !== null && lab.paired === null && isVisiting(visit, lab));
  if (visit === null || !isShown) return null;
  const { rule, from, violation } = visit;
  const { seq } = violation.world;
  return (
    <div className={`${styles.bar} ${styles.visit}`}>
      <button type="button" className={controls.plain} onClick={() => void controller.returnTo(from)}>
        <ArrowLeft size={14} aria-hidden />
        {strings.back}
      </button>
      <span>{strings[branch.scenario.off.includes(rule) ? 'without' : 'with'](rules[rule]!.title)}</span>
      {branch.moments[seq] === violation && cursor < seq && (
        <button type="button" className={controls.plain} onClick={() => void controller.showRound(seq)}>
          {strings.violation}
        </button>
      )}
    </div>
  );
}
