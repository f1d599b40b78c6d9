/** Lessons from a table of specs: its keys are their names, its order is that of the picker. */
import type { Lesson } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { lessonMaker, type LessonSpec } from './scenario-spec.ts';

/** `usual`: what a spec need not say. */
export function lessonsOf(
  usual: Partial<Scenario> & Pick<Scenario, 'protocol' | 'servers' | 'clients' | 'network'>,
  specs: { readonly [id: string]: LessonSpec<RuleId, string> },
): readonly Lesson[] {
  const toLesson = lessonMaker<string, RuleId, string>(usual);
  return Object.entries(specs).map(([id, spec]) => toLesson(id, spec));
}

/** The lesson without that rule, so that that law breaks. */
export function without<R extends RuleId, L extends string>(
  rule: R,
  breaks: L,
  spec: LessonSpec<R, L>,
): LessonSpec<R, L> {
  return { ...spec, off: [rule], breaks };
}
