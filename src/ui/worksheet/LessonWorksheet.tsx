/** The worksheet of one lesson, of a part of the course, or of all of it. */
import { useMemo, useState } from 'react';
import { COURSE, PARTS, type CourseLesson } from '#app/course/course.ts';
import { courseWords } from '#app/course/strings/strings.ts';
import { exhibits } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useLabState, useWords } from '#ui/use-lab.ts';
import { lessonSheet } from './sheet.ts';
import { worksheetWords } from './strings/strings.ts';
import { Worksheet } from './Worksheet.tsx';

export function LessonWorksheet({ onClose }: { readonly onClose: () => void }) {
  const words = useWords(worksheetWords);
  const { parts, lessons } = useWords(courseWords);
  const language = useLabState((state) => state.language);
  const [chosen, setChosen] = useState<string>(COURSE[0]!.id);
  const sources = useMemo(
    () => lessonsOf(chosen).map((lesson) => () => lessonSheet(exhibits(), lesson, language)),
    [chosen, language],
  );
  return (
    <Worksheet sources={sources} onClose={onClose}>
      <select
        className={controls.field}
        aria-label={words.lessons}
        value={chosen}
        onChange={({ target }) => setChosen(target.value)}
      >
        <option value="all">{words.all}</option>
        <option value="core">{words.core}</option>
        {PARTS.map((part) => (
          <optgroup key={part} label={parts[part]}>
            <option value={`part:${part}`}>{words.part(parts[part])}</option>
            {lessonsOf(`part:${part}`).map(({ id, number }) => (
              <option key={id} value={id}>
                {words.lesson(number, lessons[id].title)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </Worksheet>
  );
}

function lessonsOf(chosen: string): readonly CourseLesson[] {
  return COURSE.filter(({ id, part, core }) =>
    chosen === 'core' ? core : ['all', `part:${part}`, id].includes(chosen),
  );
}
