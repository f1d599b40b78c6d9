/** The text of the open document, with the line of an error and the handler that ran marked. */
import type { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Editor } from '#app/own/editor/editor.ts';
import { runCode } from '#app/own/editor/run-code.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { adoptText, editableState, goToLine, markLine, scrollToLine, translateEditor } from './codemirror.ts';
import styles from './editor.module.css';
import { useFollowRun } from './use-follow-run.ts';
import type { CodeProblem } from './use-problem.ts';

/** Keeps the undo history, the cursor and the scroll position while the drawer is closed. */
const parked = new WeakMap<
  Editor,
  { readonly key: number; readonly state: EditorState; readonly scrollTo: ReturnType<EditorView['scrollSnapshot']> }
>();

function stateFor(editor: Editor): EditorState {
  const { lab, document } = editor;
  const { language } = lab.store.getState();
  return editableState(document.text, editorStrings[language].codeOf(document.fileName), language, {
    edit: (text) => editor.edit(text),
    run: () => void runCode(editor),
    drop: (files) => void import('#ui/shared/files.ts').then(({ openFiles }) => openFiles(lab, files)),
  });
}

export function CodePane({ editor, problem }: { readonly editor: Editor; readonly problem: CodeProblem | null }) {
  const { drawers } = editor.lab.screen;
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const key = useStore(editor.store, ({ document }) => document.key);
  const tab = useStore(editor.store, (state) => state.tab);
  const item = useStore(drawers, (state) => state.item);

  useLayoutEffect(() => {
    const kept = parked.get(editor);
    const start = kept?.key === key ? { state: kept.state, scrollTo: kept.scrollTo } : { state: stateFor(editor) };
    const made = new EditorView({ ...start, parent: parent.current! });
    view.current = made;
    const follow = (): void => {
      if (editor.document.key === key) adoptText(made, editor.document.text);
    };
    follow();
    const stop = editor.store.subscribe(({ document }, before) => document.text !== before.document.text && follow());
    return () => {
      stop();
      parked.set(editor, { key, state: made.state, scrollTo: made.scrollSnapshot() });
      made.destroy();
    };
  }, [editor, key]);

  const language = useLabState((state) => state.language);
  const fileName = useStore(editor.store, ({ document }) => document.fileName);
  useEffect(() => {
    translateEditor(view.current!, editorStrings[language].codeOf(fileName), language);
  }, [fileName, key, language]);

  // The line's number is only known to be right for the text that failed.
  const line = useStore(editor.store, ({ document }) => (problem?.source === document.text ? problem.line : null));
  const reason = problem?.reason ?? '';
  const column = problem?.column ?? null;
  const severity = problem?.isWarning ? 'warning' : 'error';
  useEffect(() => {
    markLine(view.current!, line, reason, severity);
    if (line !== null && tab === 'code') scrollToLine(view.current!, line);
  }, [key, line, reason, severity, tab]);

  useEffect(() => {
    if (item?.kind !== 'line') return;
    const { text, ran } = editor.document;
    if (item.source !== undefined && item.source !== text && item.source !== ran) return editor.showSource(item.source);
    if (tab !== 'code') return editor.showTab('code');
    goToLine(view.current!, Number(item.id), Number(item.id) === line ? column : null);
    drawers.setState({ item: null });
  }, [editor, drawers, item, tab, key, line, column]);

  useFollowRun(editor, view, line !== null || item?.kind === 'line');

  return <div ref={parent} className={styles.code} data-own-keys />;
}
