import { undo } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { expect, onTestFinished, test, vi } from 'vitest';
import { adoptText, editableState } from './codemirror.ts';

test('Undo takes back this tab’s typing, and keeps that of another tab', () => {
  const state = editableState('a b', 'Code', 'en', { edit: vi.fn(), run: vi.fn(), drop: vi.fn() });
  const view = new EditorView({ state, parent: document.body });
  onTestFinished(() => view.destroy());
  view.dispatch({ changes: { from: 0, insert: 'mine ' } });
  adoptText(view, 'mine a b theirs');
  undo(view);
  expect(view.state.doc.toString()).toBe('a b theirs');
});
