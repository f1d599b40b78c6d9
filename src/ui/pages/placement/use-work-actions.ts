/** The toolbar's actions on the user's work: Undo, Redo, remarks and presenting. */
import { MessageSquarePlus, Redo2, Undo2, X } from 'lucide-react';
import { useEffect } from 'react';
import { tinykeys } from 'tinykeys';
import { TYPING } from '#ui/shared/keyboard/typing.ts';
import type { ToolAction } from '#ui/shared/tool/Toolbar.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { askForRemark } from '#ui/shared/ask-for-remark.ts';
import { togglePresentation } from '#ui/shared/toggle-presentation.ts';
import { placementViewStrings } from './strings/en.ts';

export function useWorkActions(): readonly ToolAction[] {
  const lab = useLab();
  const { work: strings } = useStrings(placementViewStrings);
  const { undoable, redoable, presenting, canWrite } = useLabState(({ undoable, redoable, embedded, presenting }) => ({
    undoable,
    redoable,
    presenting,
    canWrite: !embedded && !presenting,
  }));
  useEffect(() => {
    // A text field has its own Undo.
    const unlessTyping = (run: () => void) => (event: KeyboardEvent) => {
      if (event.target instanceof Element && event.target.closest(`${TYPING}, [role=dialog]`) !== null) return;
      event.preventDefault();
      run();
    };
    const redo = unlessTyping(() => lab.redo());
    const endTyping = (): void => lab.screen.work.endTyping();
    const unbind = tinykeys(window, { '$mod+z': unlessTyping(() => lab.undo()), '$mod+Shift+z': redo, '$mod+y': redo });
    addEventListener('focusout', endTyping);
    return () => {
      unbind();
      removeEventListener('focusout', endTyping);
    };
  }, [lab]);
  const addRemark = (): void => askForRemark(lab);
  return [
    {
      label: strings.undo,
      icon: Undo2,
      place: presenting ? 'menu' : 'group',
      disabled: undoable === 0,
      run: () => lab.undo(),
    },
    { label: strings.redo, icon: Redo2, place: 'menu', disabled: redoable === 0, run: () => lab.redo() },
    ...(canWrite
      ? [{ label: strings.addRemark, icon: MessageSquarePlus, place: 'menu', run: addRemark } as const]
      : []),
    ...(presenting ? [{ label: strings.leave, icon: X, run: () => togglePresentation(lab) }] : []),
  ];
}
