/** From a protocol's name to a run of it that plays. */
import { lessonNamed, type Exhibit, type ExhibitSource, type Lesson } from '#model/plugin.ts';
import { exhibitNamed } from '#app/plugins/plugins.ts';
import { guideOf } from '#app/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { appWords } from '#app/strings/strings.ts';

/** Plays a lesson, the exhibit's first if none is named. What is on screen stays until its code has come, or if it cannot come. */
export async function openLesson(
  lab: Lab,
  exhibits: readonly ExhibitSource[],
  name: string,
  lesson?: string,
): Promise<void> {
  const exhibit = await lab.fetched(name, exhibitNamed(exhibits, name));
  if (exhibit === null) return;
  if ('kind' in exhibit) {
    const { language } = lab.store.getState();
    // If one file could not be fetched the next may not come either: then the bare reason is better than none.
    const detail = await import('#app/share/strings/strings.ts').then(
      ({ explain }) => explain(exhibit, language),
      () => ('why' in exhibit ? String(exhibit.why) : exhibit.kind),
    );
    const { problems, sentence } = appWords[language];
    lab.showProblem({ kind: 'exhibit', title: problems.exhibit, detail: sentence(detail) });
    return;
  }
  await beginLesson(lab, exhibit, lessonNamed(exhibit, lesson ?? '') ?? exhibit.lessons[0]!);
}

/** Begins a scenario of the exhibit, and leads through it. `shown`: when there is all that time is to pass in. */
export async function beginLesson(lab: Lab, exhibit: Exhibit, lesson: Lesson, shown?: Promise<void>): Promise<void> {
  const { embedded, preferences } = lab.store.getState();
  const guided = !embedded && preferences.guides;
  guideOf(lab).setState(guided ? 'coming' : null, true);
  latest.set(lab, lesson);
  await lab.open(exhibit, lesson.scenario, lesson.id);
  const { branch } = lab.store.getState();
  await shown;
  const stays = lab.store.getState().branch === branch;
  if (stays && !guided) return lab.play();
  const player = stays ? await (await import('#app/guide/start.ts')).startGuide(lab) : null;
  // Something else was opened meanwhile: if that has no guide, the room for one goes.
  if (guided && player === null && latest.get(lab) === lesson) guideOf(lab).setState(null, true);
}

/** The scenario that was asked for last. */
const latest = new WeakMap<Lab, Lesson>();
