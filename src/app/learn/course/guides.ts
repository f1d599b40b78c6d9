/** The guides of the lessons. Their texts are in `strings/en-guides-*.ts`. */
import { assembleGuide, type GuideScript } from '#model/story/guide-script.ts';
import type { Guide } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { Lesson, LessonGuideTexts, LessonId } from './course.ts';
import { agreementScripts } from './guides-agreement.ts';
import { originalRaftScripts, raftScripts } from './guides-raft.ts';
import { storeScripts } from './guides-stores.ts';
import { courseGuideStrings } from './strings/en-guides.ts';

const SCRIPTS: { readonly [id in LessonId]?: GuideScript } = { ...raftScripts, ...agreementScripts, ...storeScripts };

/** For runs without their lesson's `plain` changes. */
const ORIGINAL_SCRIPTS: typeof SCRIPTS = { ...SCRIPTS, ...originalRaftScripts };

/** Whatever the lesson leaves out (question, stops or tasks) comes from the guide of its scenario. */
export function lessonGuide({ id, plain }: Lesson, language: Language, scenarioGuide: Guide | undefined): Guide {
  const texts: LessonGuideTexts = courseGuideStrings[language];
  const scripts = plain === undefined ? ORIGINAL_SCRIPTS : SCRIPTS;
  return assembleGuide(scripts[id] ?? {}, texts[id] ?? {}, scenarioGuide);
}
