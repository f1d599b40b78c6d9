/**
 * Rewrites a module of texts so that each of its functions reports its code and the outer values that it reads. A text
 * with parameters is a function, and its words may be in a helper or a constant that it uses.
 */
import { parseSync } from 'vite';

/** The global function that the rewritten code calls: `(fn, code, reads) => fn`. */
export const TAG = '__tagText';

/** An outer variable, and the one member of it that is read, if that is known. */
export type Read = readonly [value: unknown, member?: string];

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

type Edit = readonly [position: number, text: string];

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null && 'type' in value;

function children(node: Node): (readonly [field: string, child: Node])[] {
  const found: (readonly [string, Node])[] = [];
  for (const field in node) {
    const value = node[field];
    if (isNode(value)) found.push([field, value]);
    else if (Array.isArray(value)) for (const child of value) if (isNode(child)) found.push([field, child]);
  }
  return found;
}

/** What a node contributes to the code of a function, without layout, comments or the style of quotes. */
function token({ type, name, value, operator }: Node, source: string): unknown {
  if (type === 'TemplateElement') return (value as { cooked: string }).cooked.replaceAll(/\n\s*/g, '\n');
  if (type === 'Literal') return typeof value === 'object' ? source : value;
  return name ?? operator ?? type;
}

const isName = (parent: Node, field: string): boolean => ['key', 'property'].includes(field) && !parent['computed'];

function declares(field: string, inPattern: boolean): boolean {
  return ['params', 'param', 'id'].includes(field) || (inPattern && !['right', 'key'].includes(field));
}

/** The arguments that follow the function in a call of `TAG`. */
function describe(fn: Node, code: string): string {
  const tokens: unknown[] = [];
  const declared = new Set<unknown>(['arguments']);
  const reads = new Map<string, unknown>();
  const visit = (node: Node, inPattern: boolean): void => {
    tokens.push(token(node, code.slice(node.start, node.end)));
    for (const [field, child] of children(node)) {
      const isDeclared = declares(field, inPattern);
      if (child.type === 'Identifier' && !isName(node, field)) {
        const member = field === 'object' && !node['computed'] ? (node['property'] as Node)['name'] : undefined;
        const name = String(child['name']);
        if (isDeclared) declared.add(name);
        else reads.set(`[typeof ${name} === 'undefined' ? undefined : ${name}, ${JSON.stringify(member)}]`, name);
      }
      visit(child, isDeclared);
    }
  };
  visit(fn, false);
  const outer = [...reads].flatMap(([read, name]) => (declared.has(name) ? [] : [read]));
  return `${JSON.stringify(JSON.stringify(tokens))}, () => [${outer.join()}]`;
}

export function tagFunctions(code: string): string {
  const edits: Edit[] = [];
  // Nested functions are tagged too, because a helper may return the function that becomes a text.
  const visit = (node: Node, parent: Node | null): void => {
    if (node.type === 'ClassBody' || (node.type === 'Property' && node['kind'] !== 'init')) return;
    const isExpression = node.type === 'ArrowFunctionExpression' || node.type === 'FunctionExpression';
    if (isExpression) edits.push([node.start, parent?.['method'] ? `: ${TAG}(function` : `${TAG}(`]);
    for (const [, child] of children(node)) visit(child, node);
    if (isExpression) edits.push([node.end, `, ${describe(node, code)})`]);
    if (node.type === 'FunctionDeclaration')
      edits.push([node.end, `;${TAG}(${String((node['id'] as Node)['name'])}, ${describe(node, code)});`]);
  };
  visit(parseSync('module.js', code, { preserveParens: false }).program as unknown as Node, null);
  const sorted = edits.toSorted(([a], [b]) => a - b);
  const parts = sorted.map(([position, text], index) => code.slice(sorted[index - 1]?.[0] ?? 0, position) + text);
  return parts.join('') + code.slice(sorted.at(-1)?.[0] ?? 0);
}
