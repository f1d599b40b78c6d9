/** Sets up CodeMirror. Tab is left to the browser, so that it moves the focus; Ctrl+] and Ctrl+[ indent. */
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, Transaction, type Extension, type Line } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  tooltips,
} from '@codemirror/view';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import type { Language } from '#model/language.ts';
import { completeApi } from './complete.ts';
import { hangingIndent, highlighting, theme } from './look.ts';
import { handlerMarks } from './mark-handlers.ts';

export interface EditingActions {
  readonly edit: (text: string) => void;
  readonly run: () => void;
  readonly drop: (files: readonly File[]) => void;
}

const texts = new Compartment();

/** Everything that depends on the reader's language. */
function textsIn(label: string, language: Language): Extension {
  return [
    EditorState.phrases.of(editorStrings[language].phrases),
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    javascriptLanguage.data.of({ autocomplete: completeApi(language) }),
  ];
}

/** Changes the language, and keeps the text, the cursor and the undo history. */
export function translateEditor(view: EditorView, label: string, language: Language): void {
  view.dispatch({ effects: texts.reconfigure(textsIn(label, language)) });
}

function showing(label: string, language: Language): Extension {
  return [
    lineNumbers(),
    highlightSpecialChars(),
    javascript({ typescript: true }),
    syntaxHighlighting(highlighting),
    EditorView.lineWrapping,
    hangingIndent,
    theme,
    EditorState.tabSize.of(2),
    texts.of(textsIn(label, language)),
  ];
}

export function readOnlyState(doc: string, label: string, language: Language): EditorState {
  return EditorState.create({ doc, extensions: [showing(label, language), EditorState.readOnly.of(true)] });
}

export function editableState(doc: string, label: string, language: Language, actions: EditingActions): EditorState {
  const extensions = [
    showing(label, language),
    history(),
    handlerMarks,
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    search({ top: true }),
    autocompletion({ icons: false }),
    // The drawer cuts off whatever leaves it.
    tooltips({ tooltipSpace: ({ dom }) => dom.getBoundingClientRect() }),
    keymap.of([
      { key: 'Mod-Enter', run: () => (actions.run(), true) },
      { key: 'Ctrl-Enter', run: () => (actions.run(), true) },
      // Every edit is saved already. This only keeps the browser from offering to save the page.
      { key: 'Mod-s', run: () => true },
      { key: 'Tab', run: acceptCompletion },
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
    ]),
    EditorView.updateListener.of(({ docChanged, state, transactions }) => {
      if (docChanged && !transactions.some((one) => one.isUserEvent(FROM_OTHER_TAB)))
        actions.edit(state.doc.toString());
    }),
    // CodeMirror would paste a dropped file into the text.
    EditorView.domEventHandlers({
      drop({ dataTransfer }) {
        const files = [...(dataTransfer?.files ?? [])];
        if (files.length > 0) actions.drop(files);
        return files.length > 0;
      },
    }),
  ];
  return EditorState.create({ doc, extensions });
}

const FROM_OTHER_TAB = 'other-tab';

/** Applies the text that another tab has saved. Only the part that differs changes, so that the cursor stays. Undo leaves it alone. */
export function adoptText(view: EditorView, wanted: string): void {
  const [shown, text] = [view.state.doc.toString(), view.state.toText(wanted).toString()];
  if (shown === text) return;
  const shorter = Math.min(shown.length, text.length);
  let [from, tail] = [0, 0];
  while (from < shorter && shown[from] === text[from]) from += 1;
  while (from + tail < shorter && shown.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  const changes = { from, to: shown.length - tail, insert: text.slice(from, text.length - tail) };
  view.dispatch({ changes, userEvent: FROM_OTHER_TAB, annotations: Transaction.addToHistory.of(false) });
}

function lineAt({ state: { doc } }: EditorView, line: number): Line {
  return doc.line(Math.max(1, Math.min(line, doc.lines)));
}

const startOf = ({ from, text }: Line): number => from + text.length - text.trimStart().length;

/** Underlines a line, or with null removes the mark. */
export function markLine(view: EditorView, line: number | null, message: string, severity: 'error' | 'warning'): void {
  const lines = line === null ? [] : [lineAt(view, line)];
  const marks = lines.map((one) => ({ from: startOf(one), to: one.to, severity, message }));
  view.dispatch(setDiagnostics(view.state, marks));
}

export function scrollToLine(view: EditorView, line: number): void {
  view.dispatch({ effects: EditorView.scrollIntoView(lineAt(view, line).from, { y: 'nearest', yMargin: 80 }) });
}

export function goToLine(view: EditorView, line: number, column: number | null): void {
  const target = lineAt(view, line);
  const anchor = column === null ? startOf(target) : Math.min(target.to, target.from + column - 1);
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
  view.focus();
}
