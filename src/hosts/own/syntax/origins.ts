/** Works out which expressions are a server's state or a message, by following variables and the arguments of calls. */
import { itemsOf, type Scopes, type SyntaxNode } from './scopes.ts';

/** `cluster` is the argument of a property, and `states` is the list of its values. */
export type Origin = 'server' | 'state' | 'cluster' | 'states' | `message ${string}` | 'unknown';

const UNKNOWN: readonly Origin[] = ['unknown'];
const SERVER_METHODS = ['send', 'reply', 'persist', 'setTimer', 'decide'];
const LIST_METHODS = ['every', 'some', 'filter', 'find', 'map', 'flatMap', 'forEach'];
const HANDLERS = ['start', 'request', 'leads', 'display'];
const MAX_DEPTH = 100;

function memberOf(origin: Origin, key: string | null): Origin {
  return origin === 'cluster' || (origin === 'server' && key === 'state') ? 'state' : 'unknown';
}

const itemOf = (origin: Origin): Origin => (origin === 'states' ? 'state' : 'unknown');

export class Origins {
  private readonly scopes: Scopes;
  /** The first type argument of `protocol`. */
  private readonly stateType: string;
  private readonly known = new Map<string, readonly Origin[]>();
  private depth = 0;

  constructor(scopes: Scopes) {
    this.scopes = scopes;
    const types = scopes.all('TypeArgList').find(({ prevSibling }) => scopes.text(prevSibling) === 'protocol');
    this.stateType = scopes.text(types?.firstChild?.nextSibling);
  }

  /** Everything that an expression, a variable or a pattern can be. */
  of(node: SyntaxNode | null | undefined): readonly Origin[] {
    if (node == null || this.depth === MAX_DEPTH) return UNKNOWN;
    const key = `${node.from} ${node.to}`;
    if (!this.known.has(key)) {
      this.known.set(key, UNKNOWN); // This ends a recursion.
      this.depth += 1;
      this.known.set(key, [...new Set(this.find(node))]);
      this.depth -= 1;
    }
    return this.known.get(key)!;
  }

  private find(node: SyntaxNode): readonly Origin[] {
    const { scopes } = this;
    const { firstChild } = node;
    switch (node.name) {
      case 'VariableName':
        return this.of(scopes.definitionOf(node));
      case 'VariableDefinition': {
        const around = scopes.usesOf(node).flatMap(({ parent, prevSibling }) => (prevSibling === null ? parent! : []));
        if (around.some(({ name }) => name === 'AssignmentExpression')) return UNKNOWN;
        const calls = around.filter(({ nextSibling }) => nextSibling?.name === 'ArgList');
        return calls.some((one) => SERVER_METHODS.includes(scopes.keyOf(one) ?? ''))
          ? ['server']
          : this.ofBinding(node);
      }
      case 'ObjectPattern':
        return this.ofBinding(node);
      case 'MemberExpression':
        return this.of(firstChild).map((origin) => memberOf(origin, scopes.keyOf(node)));
      case 'ParenthesizedExpression':
        return this.of(firstChild?.nextSibling);
      case 'PostfixExpression':
        return this.of(firstChild);
      case 'BinaryExpression':
        return node.getChild('as') === null ? UNKNOWN : this.of(firstChild);
      case 'CallExpression':
        if (scopes.text(firstChild) !== 'Object.values') return UNKNOWN;
        return this.of(itemsOf(node.lastChild!)[0]).map((origin) => (origin === 'cluster' ? 'states' : 'unknown'));
      default:
        return UNKNOWN;
    }
  }

  private ofBinding(node: SyntaxNode): readonly Origin[] {
    const { scopes } = this;
    const parent = node.parent!;
    const type = node.nextSibling?.name === 'TypeAnnotation' ? node.nextSibling : null;
    if (node.prevSibling?.name === 'Spread') return UNKNOWN;
    if (
      type?.lastChild?.name === 'TypeName' &&
      this.stateType !== 'any' &&
      scopes.text(type.lastChild) === this.stateType
    )
      return ['state'];
    const next = (type ?? node).nextSibling;
    switch (parent.name) {
      case 'PatternProperty':
        return this.of(parent.parent).map((origin) => memberOf(origin, scopes.keyOf(parent)));
      case 'VariableDeclaration':
        return next?.name === 'Equals' ? this.of(next.nextSibling) : UNKNOWN;
      case 'ForOfSpec':
        return this.of(next?.nextSibling).map(itemOf);
      case 'ParamList': {
        const index = itemsOf(parent).findIndex(({ from }) => from === node.from);
        const origins = this.placesOf(parent.parent!).flatMap((place) => this.ofArgument(place, index));
        return origins.length > 0 ? origins : UNKNOWN;
      }
      default:
        return UNKNOWN;
    }
  }

  /** Where a function or an object is used: at the uses of its name, or else where it is written. */
  private placesOf(value: SyntaxNode): readonly SyntaxNode[] {
    if (value.name === 'Property') return [value.firstChild!];
    if (value.name === 'FunctionDeclaration') return this.scopes.usesOf(value.getChild('VariableDefinition'));
    if (value.parent?.name !== 'VariableDeclaration') return [value];
    return this.scopes.usesOf(
      value.parent.getChildren('VariableDefinition').findLast(({ to }) => to < value.from) ?? null,
    );
  }

  /** What a function that is used in this place gets as an argument. */
  private ofArgument({ parent }: SyntaxNode, index: number): readonly Origin[] {
    const { scopes } = this;
    if (parent?.name === 'CallExpression') return this.of(itemsOf(parent.lastChild!)[index]);
    if (parent?.name === 'ArgList' && index === 0 && LIST_METHODS.includes(scopes.keyOf(parent.prevSibling) ?? ''))
      return this.of(parent.prevSibling!.firstChild).map(itemOf);
    if (parent?.name !== 'Property') return UNKNOWN;
    const key = scopes.keyOf(parent);
    const table = scopes.keyOf(this.placesOf(parent.parent!)[0]?.parent);
    if (index === 1 && table === 'messages' && key !== null) return [`message ${key}`];
    if (index !== 0) return UNKNOWN;
    if (table === 'properties' || table === 'eventually') return ['cluster'];
    return table === 'messages' || table === 'timers' || HANDLERS.includes(key ?? '') ? ['server'] : UNKNOWN;
  }
}
