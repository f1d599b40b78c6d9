/** Generates the review question for a lesson. */
import { COURSE, type Lesson, type PartId } from '#app/learn/course/course.ts';
import { prepareLesson } from '#app/learn/course/prepare.ts';
import { inSlices } from '#hosts/event-loop.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import { drawQuestion, endOf, type DrawnQuestion } from './draw.ts';
import type { QuestionKind } from './question.ts';

/** The kinds of question that suit each part of the course. */
const KINDS: { readonly [part in PartId]: readonly QuestionKind[] } = {
  copies: ['answer'],
  raft: ['leader', 'vote', 'committed', 'law'],
  reads: ['answer', 'law'],
  paxos: ['answer', 'vote', 'fate'],
  zab: ['answer', 'fate'],
  commit: ['vote', 'law'],
  rings: ['answer'],
  locks: ['answer'],
  load: ['pick'],
  systems: ['route', 'answer', 'law'],
  replication: ['answer'],
};

/** Uses the lesson's own scenario, or another lesson from the same part if that yields no question. */
export async function lessonQuestion(
  plugins: readonly PluginSource[],
  lesson: Lesson,
  seed: number,
  language: Language,
): Promise<DrawnQuestion | null> {
  const related = COURSE.filter(({ part }) => part === lesson.part);
  for (const source of new Set([lesson, ...related.slice(seed % related.length), ...related])) {
    if (source.opens === null) continue;
    const { plugin, scenario } = await prepareLesson(plugins, source, language);
    const drawn = await inSlices(
      drawQuestion({ plugin, scenario, until: endOf(scenario), preferred: KINDS[lesson.part] }, seed, language),
    );
    if (drawn !== null) return drawn;
  }
  return null;
}
