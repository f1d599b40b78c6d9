/** Helpers for searching a user's source, which need not be valid. */

/** A slash begins a regular expression only where an operand is expected. */
const TOKEN =
  /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|(['"])(?:\\[\s\S]|(?!\1)[^\\\n])*(\1)?|\/(?<=(?:[(,=:[&|?{;>]|[\s(]!|\breturn)\s*\/)(?:\\.|\[(?:\\.|[^\\\]\n])*\]|[^\\/[\n])+\/|[`{}]/g;
const TEMPLATE_TEXT = /(?:\\[\s\S]|\$(?!\{)|[^\\`$])*/y;

const blank = (text: string): string => text.replaceAll(/[^\n]/g, ' ');

/** Replaces comments, and the contents of strings, templates and regular expressions, with spaces. Offsets stay the same. */
export function maskText(source: string): string {
  let code = '';
  /** For each open brace, whether it is the `${` of a template. */
  const braces: boolean[] = [];
  for (;;) {
    TOKEN.lastIndex = code.length;
    const match = TOKEN.exec(source);
    code += source.slice(code.length, match?.index);
    if (match === null) return code;
    const [token, quote, end = ''] = match;
    if (quote !== undefined) code += quote + blank(token.slice(1, token.length - end.length)) + end;
    else code += token.length > 1 ? blank(token) : token;
    if (token === '{') braces.push(false);
    if (token !== '`' && !(token === '}' && braces.pop() === true)) continue;
    TEMPLATE_TEXT.lastIndex = code.length;
    code += blank(TEMPLATE_TEXT.exec(source)![0]);
    const isSubstitution = source.startsWith('${', code.length);
    if (isSubstitution) braces.push(true);
    code += isSubstitution ? '${' : source.charAt(code.length);
  }
}

/** Both count from 1. */
export function positionAt(source: string, offset: number): readonly [line: number, column: number] {
  const lines = source.slice(0, offset).split('\n');
  return [lines.length, lines.at(-1)!.length + 1];
}

/** The offset of the brace that closes the one at `open` in masked code, or the end of the code. */
export function findClosingBrace(code: string, open: number): number {
  for (let at = open, depth = 0; at < code.length; at++) {
    if (code[at] === '{') depth += 1;
    else if (code[at] === '}' && --depth === 0) return at;
  }
  return code.length;
}

/** The namespaces that contain values. Sucrase removes them as if they held only types. */
export function findNamespaces(code: string): readonly { readonly offset: number; readonly name: string }[] {
  return [...code.matchAll(/\b(?<!declare )(?:namespace|module) +([\w$]+)[\w$.]*\s*\{/g)]
    .filter(({ index }) =>
      /\b(?:const|let|var|function|class|enum)\s/.test(code.slice(index, findClosingBrace(code, index))),
    )
    .map(({ index, 1: name }) => ({ offset: index, name: name! }));
}
