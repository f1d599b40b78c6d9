/** The parts of the run screen that only lessons have. */
import { useEffect, useState, type HTMLAttributes } from 'react';
import type { LessonPlayer } from '#app/learn/course/lesson-player.ts';
import { beginsAnew } from '#app/learn/course/lesson-run.ts';
import { openAlternative, openLesson } from '#app/learn/open/lesson.ts';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { LessonResult } from './LessonResult.tsx';

const nodesIn = (text: string): readonly string[] => text.match(/\b[nc]\d+\b/g) ?? [];

/**
 * Highlights the nodes that a text mentions while the text is hovered, focused or tapped. Returns the attributes for
 * the text's element.
 */
export function useNamedNodes(text: string): HTMLAttributes<HTMLElement> {
  const [pointed, setPointed] = useState(false);
  const [focused, setFocused] = useState(false);
  const active = pointed || focused;
  useEffect(() => {
    const names = active ? nodesIn(text) : [];
    const marks = names.map((node) => document.querySelector(`svg [data-key="${keyOf({ type: 'node', node })}"]`));
    const light = (on: boolean): void => marks.forEach((mark) => mark?.toggleAttribute('data-named', on));
    light(true);
    return () => light(false);
  }, [text, active]);
  return {
    tabIndex: nodesIn(text).length > 0 ? 0 : -1,
    onPointerEnter: () => setPointed(true),
    onPointerLeave: () => setPointed(false),
    onFocus: () => setFocused(true),
    onBlur: () => setFocused(false),
  };
}

export function LessonEnd({ player }: { readonly player: LessonPlayer }) {
  const lab = useLab();
  const lesson = player.played;
  const { key, guide, hideWhy } = lesson;
  return (
    <LessonResult
      lesson={lesson}
      question={key}
      answer={player.store.getState().answer}
      alternatives={guide.question.options.map(
        ({ rightWith }, i) => rightWith && (() => void openAlternative(lab, player, i)),
      )}
      showsOtherRun={player.isAlternative || guide.tasks.some(beginsAnew)}
      again={() => void openLesson(lab, plugins(), lesson, { hideWhy, atQuestion: true })}
      close={() => player.end()}
    />
  );
}
