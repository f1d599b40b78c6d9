/** Makes the code follow the run, as long as the editor has the text that runs. */
import type { EditorView } from '@codemirror/view';
import { useEffect, useRef, type RefObject } from 'react';
import { useStore } from 'zustand';
import type { Editor } from '#app/own/editor/editor.ts';
import { handlersAt, handlersIn } from '#app/own/editor/handlers-run.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { ownCode } from '#model/own-name.ts';
import { useNow } from '#ui/run/now.ts';
import { useRound } from '#ui/run/use-round.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { markHandlers, scrollToHandler } from './mark-handlers.ts';

const useIsFailedTest = (): boolean => useLabState(({ provenance }) => provenance.testTitle !== undefined);

/** The handlers of the round on screen, or of the event if the run is paused between two rounds' ends. */
function useHandlers(): { readonly seq: number; readonly handlers: readonly string[] } {
  const { branch, cursor } = useNow();
  const round = useRound().current?.round;
  const isPaused = useLabState(({ status }) => status === 'paused');
  const isFailedTest = useIsFailedTest();
  if (isPaused && (isFailedTest || cursor > (round?.to ?? endOfStart(branch))))
    return { seq: cursor, handlers: handlersAt(branch, branch.moments[cursor]) };
  return { seq: round?.to ?? 0, handlers: round === undefined ? [] : handlersIn(branch, round) };
}

/** `keepsPlace` is true while the editor shows something more important, such as the line of an error. */
export function useFollowRun(editor: Editor, view: RefObject<EditorView | null>, keepsPlace: boolean): void {
  const running = useLabState(({ plugin }) => plugin.protocol.name);
  const key = useStore(editor.store, ({ document }) => document.key);
  const isShown = useStore(editor.store, ({ document, tab }) => tab === 'code' && document.text === ownCode(running));
  const isFailedTest = useIsFailedTest();
  const { seq, handlers } = useHandlers();
  const names = isShown ? handlers.join() : '';
  const followed = useRef({ running, seq: 0 });
  useEffect(() => {
    const shown = names === '' ? [] : names.split(',');
    markHandlers(view.current!, shown);
    // Running an edit repeats the run, and must not take the user away from that edit.
    const isNewCode = followed.current.running !== running && !isFailedTest;
    if (!isNewCode && shown.length === 0) return;
    if (!isNewCode && followed.current.seq !== seq && !keepsPlace) scrollToHandler(view.current!, shown[0]!);
    followed.current = { running, seq };
  }, [view, key, names, seq, running, keepsPlace, isFailedTest]);
}
