/**
 * The dialog in which a teacher turns the current run into an exercise. Each condition is checked against the run as it
 * is typed.
 */
import { useMemo } from 'react';
import { cutAfter } from '#app/run/branch.ts';
import { checkForm } from '#app/learn/exercises/check-form.ts';
import { draftOf, possibleStarts, trimmed } from '#app/learn/open/exercise-draft.ts';
import { FORM_LIMITS } from '#app/learn/exercises/exercise.ts';
import { listOutcomes } from '#app/learn/exercises/outcomes.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import dialog from '#ui/shared/dialog/dialogs.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { useDraftField } from '#ui/shared/dialog/drafts.ts';
import { CheckedField } from './CheckedField.tsx';
import { ExerciseLink } from './ExerciseLink.tsx';
import { GoalReference } from './GoalReference.tsx';
import { OptionFields } from './OptionFields.tsx';
import { OutcomeField } from './OutcomeField.tsx';
import { exercisePageStrings } from './strings/en.ts';

const GOAL_EXAMPLE = 'leads n3 and hand <= 2';

export function ExerciseDialog() {
  const lab = useLab();
  const strings = useStrings(exercisePageStrings).form;
  const branch = useLabState((state) => state.branch);
  const exercise = controllerOf(lab).exercise?.exercise ?? null;
  const [draft, setDraft] = useDraftField(exercise?.address ?? 'new', draftOf(exercise));
  const starts = useLabState(() => possibleStarts(lab));
  const startsAt = starts.has(draft.startsAt) ? draft.startsAt : 'screen';
  const from = starts.get(startsAt)!;
  const start = useMemo(() => cutAfter(branch, from), [branch, from]);
  const form = useMemo(() => trimmed(draft), [draft]);
  const checked = useMemo(() => checkForm(form, start, branch), [form, start, branch]);
  const language = useLabState((state) => state.language);
  const outcomes = useMemo(() => listOutcomes(start, branch, language), [start, branch, language]);
  const field = (name: 'title' | 'question' | 'task' | 'hint') => ({
    label: strings[name],
    value: draft[name],
    change: (value: string) => setDraft({ ...draft, [name]: value }),
  });
  return (
    <DialogFrame title={strings.heading} text={strings.text} wide>
      <div className={dialog.row}>
        <CheckedField {...field('title')} most={FORM_LIMITS.title} />
        <Field label={strings.start}>
          <Select
            value={startsAt}
            options={[...starts].map(([kind, seq]) => [kind, strings.starts[kind](branch.moments[seq]!.world.now)])}
            onChange={(chosen) => setDraft({ ...draft, startsAt: chosen })}
          />
        </Field>
      </div>
      <h3 className={dialog.sub}>{strings.predict}</h3>
      <CheckedField
        {...field('question')}
        most={FORM_LIMITS.text}
        example={strings.questionExample}
        remark={checked.question}
      />
      <OptionFields
        options={draft.options}
        outcomes={outcomes}
        remarks={checked.options}
        change={(options) => setDraft({ ...draft, options })}
      />
      <h3 className={dialog.sub}>{strings.solve}</h3>
      <CheckedField {...field('task')} most={FORM_LIMITS.text} example={strings.taskExample} />
      <OutcomeField
        label={strings.goal}
        outcomes={outcomes}
        goal={draft.goal}
        text={draft.task}
        textFor={strings.taskFor}
        example={GOAL_EXAMPLE}
        remark={checked.goal}
        change={(goal, task) => setDraft({ ...draft, goal, task })}
      />
      <CheckedField {...field('hint')} most={FORM_LIMITS.text} />
      <GoalReference start={start} whole={branch} />
      <ExerciseLink form={form} start={start} checked={checked} />
    </DialogFrame>
  );
}
