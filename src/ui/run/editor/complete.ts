/** Gives the API's completion what it needs from the syntax tree. The code is never evaluated for this. */
import type { CompletionSource } from '@codemirror/autocomplete';
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import { suggestionsFor } from '#app/own/editor/completions.ts';
import type { Language } from '#model/language.ts';
import { firstIn, isDefinition, keyOf, type SyntaxNode } from './syntax.ts';

/** How far back the text before the cursor is read. */
const CONTEXT_CHARS = 300;

export function completeApi(language: Language): CompletionSource {
  return ({ state, pos, explicit }) => {
    const node = (ensureSyntaxTree(state, state.doc.length) ?? syntaxTree(state)).resolveInner(pos, -1);
    if (node.name.endsWith('Comment')) return null;
    const start = Math.max(0, pos - CONTEXT_CHARS);
    const before = state.sliceDoc(start, pos);
    const path = explicit || /\w$/.test(before) ? pathTo(state, node) : null;
    const found = suggestionsFor(before, { path, keysOf: (field) => keysOf(state, field) }, language);
    return found && { from: start + found.from, options: found.options, validFor: /^[\w-]*$/ };
  };
}

/** The keys from the definition down to the object in which `node` is a key, or null if it is not in such a place. */
function pathTo(state: EditorState, node: SyntaxNode): readonly string[] | null {
  const path: string[] = [];
  let object = node.name === 'PropertyDefinition' ? node.parent?.parent : node;
  while (object?.name === 'ObjectExpression') {
    if (isDefinition(state, object)) return path;
    if (object.parent?.name !== 'Property') return null;
    path.unshift(keyOf(state, object.parent));
    object = object.parent.parent;
  }
  return null;
}

function keysOf(state: EditorState, field: string): readonly string[] {
  const { topNode } = ensureSyntaxTree(state, state.doc.length) ?? syntaxTree(state);
  const definition = firstIn(topNode, (node) => isDefinition(state, node));
  const property = definition?.getChildren('Property').find((one) => keyOf(state, one) === field);
  const object = property && firstIn(property, ({ name }) => name === 'ObjectExpression');
  return object?.getChildren('Property').map((one) => keyOf(state, one)) ?? [];
}
