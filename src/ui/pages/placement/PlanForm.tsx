/** The placement form: one or two schemes, the copies and the keys. Its short form ends with the list of changes. */
import { useStore } from 'zustand';
import { changePlan, currentDraft, placement } from '#app/tool-pages/placement/placement-store.ts';
import { givenRingOf } from '#placement/lab/keys.ts';
import { PLAN_LIMITS, type Plan } from '#placement/lab/plan.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';
import { ValidNumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { ChangeHistory } from './ChangeHistory.tsx';
import { ExerciseForm } from './ExerciseForm.tsx';
import { KeyChoice } from './KeyChoice.tsx';
import styles from './placement.module.css';
import { SchemeChoice } from './SchemeChoice.tsx';
import { placementViewStrings } from './strings/en.ts';

const APARTS = ['nothing', 'rack', 'zone', 'hdfs'] as const satisfies readonly Plan['apart'][];

export function PlanForm({ showsAll = false }: { readonly showsAll?: boolean }) {
  const strings = useStrings(placementViewStrings);
  const { panes, replicas, apart, keys } = useStore(placement, ({ plan }) => plan);
  const draft = useStore(placement, currentDraft);
  return (
    <>
      {givenRingOf(keys) ? (
        <ExerciseForm />
      ) : (
        <>
          {' '}
          <SchemeChoice index={0} pane={panes[0]} showsAll={showsAll} />
          <SchemeChoice index={1} pane={panes[1]} showsAll={showsAll} />
        </>
      )}
      <div className={styles.fields}>
        <Field label={strings.replicas}>
          <ValidNumberInput
            value={replicas}
            min={1}
            max={PLAN_LIMITS.replicas}
            onChange={(next) => changePlan({ replicas: next })}
          />
        </Field>
        {replicas > 1 && panes.some((pane) => schemeNamed(pane!.scheme)!.singleCopy) && (
          <small className={tool.warn}>{strings.singleCopy}</small>
        )}
        {showsAll && (
          <Field label={strings.apart}>
            <Select
              value={apart}
              options={APARTS.map((one) => [one, strings.aparts[one]])}
              onChange={(chosen) => changePlan({ apart: chosen })}
            />
          </Field>
        )}
        <KeyChoice showsAll={showsAll} />
      </div>
      {!showsAll && !draft?.problem && <ChangeHistory />}
    </>
  );
}
