/** What the view `#learn` has. The code that opens a lesson or a challenge is fetched when one is chosen. */
import { CLAIM_IDS } from '#app/claims/claims.ts';
import { claimStrings } from '#app/claims/strings/strings.ts';
import { COURSE } from '#app/course/course.ts';
import { courseStrings } from '#app/course/strings/strings.ts';
import { CHALLENGES } from '#app/exercises/challenges.ts';
import { exerciseStrings } from '#app/exercises/strings/strings.ts';
import type { LabState } from '#app/state.ts';
import { showClaimCard } from '#ui/shared/claim-address.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { WEIGHTS, type Entry } from './entries.ts';
import type { FoundKind } from './strings/en.ts';
import { paletteStrings } from './strings/strings.ts';

/** A frame has no such view. */
export function learnEntries({ language, embedded }: Pick<LabState, 'language' | 'embedded'>): readonly Entry[] {
  if (embedded) return [];
  const entry = (kind: FoundKind, name: string, title: string, text: string, run: Entry['run']): Entry => ({
    id: `${kind} ${name}`,
    kind,
    title,
    names: `${paletteStrings[language].kinds[kind]} ${name}`,
    text,
    about: text,
    weight: WEIGHTS[kind],
    protocol: null,
    shortcut: null,
    run,
  });
  return [
    ...COURSE.map((lesson) => {
      const { title, aim } = courseStrings[language].lessons[lesson.id];
      return entry('lesson', `${lesson.number} ${lesson.id}`, title, aim, (lab) => {
        void import('#app/course/open.ts').then(({ openLesson }) => openLesson(lab, plugins(), lesson));
      });
    }),
    ...CHALLENGES.map(({ id, number }) => {
      const { title, task } = exerciseStrings[language].challenges[id];
      return entry('challenge', `${number} ${id}`, title, task, (lab) => {
        void import('#app/exercises/open.ts').then(({ openExercise }) =>
          openExercise(lab, plugins(), `#challenge=${id}`),
        );
      });
    }),
    ...CLAIM_IDS.map((id) => {
      const { claim, holds } = claimStrings[language][id];
      return entry('claim', id, claim, holds, (lab) => showClaimCard(lab, id));
    }),
  ];
}
