/** The worksheet for one lesson, one part of the course or the whole course. */
import { useMemo, useState } from 'react';
import { COURSE, PARTS, type Lesson } from '#app/learn/course/course.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { lessonSheet } from './sheet.ts';
import { worksheetStrings } from './strings/en.ts';
import { Worksheet } from './Worksheet.tsx';

export function LessonWorksheet({ onClose }: { readonly onClose: () => void }) {
  const strings = useStrings(worksheetStrings);
  const { parts, lessons } = useStrings(courseStrings);
  const language = useLabState((state) => state.language);
  const [chosen, setChosen] = useState<string>(COURSE[0]!.id);
  const sources = useMemo(
    () => defineScenarios(chosen).map((lesson) => () => lessonSheet(plugins(), lesson, language)),
    [chosen, language],
  );
  return (
    <Worksheet sources={sources} onClose={onClose}>
      <select
        className={controls.field}
        aria-label={strings.lessons}
        value={chosen}
        onChange={({ target }) => setChosen(target.value)}
      >
        <option value="all">{strings.all}</option>
        <option value="core">{strings.core}</option>
        {PARTS.map((part) => (
          <optgroup key={part} label={parts[part]}>
            <option value={`part:${part}`}>{strings.part(parts[part])}</option>
            {defineScenarios(`part:${part}`).map(({ id, number }) => (
              <option key={id} value={id}>
                {strings.lesson(number, lessons[id].title)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </Worksheet>
  );
}

function defineScenarios(chosen: string): readonly Lesson[] {
  return COURSE.filter(({ id, part, core }) =>
    chosen === 'core' ? core : ['all', `part:${part}`, id].includes(chosen),
  );
}
