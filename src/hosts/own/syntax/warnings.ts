/** Finds code that runs, but does not do what it would in Node or what its author is likely to mean. */
import { cachedPerObject } from '#base/maps.ts';
import { mistakes } from '#hosts/own/strings/mistakes.ts';
import { ownCode } from '#model/own-name.ts';
import type { CodeWarning, OwnPlugin } from '#model/own-tests.ts';
import { findNamespaces, maskText, positionAt } from './mask.ts';
import { Origins } from './origins.ts';
import { itemsOf, Scopes, type SyntaxNode } from './scopes.ts';

type Finding = readonly [offset: number, reason: string];

const ASYNC = /(?<![\w$.])(?:await\s+[\w(]|async\s+(?!as\b|in\b|of\b)[\w(*<]|Promise\s*\.|new\s+Promise\b)/;
/** The lab creates objects with these fields, so a file can pass them on without naming them. */
const REQUEST_FIELDS = ['client', 'seq', 'command', 'op', 'key', 'value', 'old', 'new'];

/** This is not part of loading a file, so that workers need no parser. */
export const warningsOf = cachedPerObject((plugin: OwnPlugin): readonly CodeWarning[] =>
  findWarnings(ownCode(plugin.protocol.name)!, plugin.description.fields),
);

/** `fields` are those of the initial state. Each reason is given once, at its first place. */
export function findWarnings(source: string, fields: readonly string[]): readonly CodeWarning[] {
  const code = maskText(source);
  const findings: Finding[] = [
    [code.search(ASYNC), mistakes.asyncCode],
    [code.search(/(?<=\.)toLocaleString\(/), mistakes.noLocales],
    ...findNamespaces(code).map(({ offset, name }): Finding => [offset, mistakes.namespace(name)]),
    ...findUnknownFields(new Scopes(source), fields),
  ];
  return findings
    .filter(([offset, reason], i) => offset >= 0 && findings.findIndex((one) => one[1] === reason) === i)
    .toSorted(([a], [b]) => a - b)
    .map(([offset, reason]) => {
      const [line, column] = positionAt(source, offset);
      return { reason, line, column };
    });
}

/** Returns a test of whether a message of some type can have a field. */
function messageFields(scopes: Scopes): (type: string, field: string) => boolean {
  const keysOf = (object: SyntaxNode) => object.getChildren('Property').map((one) => scopes.keyOf(one));
  const assigned = scopes.all('AssignmentExpression').map(({ firstChild }) => scopes.keyOf(firstChild));
  const objects = scopes.all('ObjectExpression');
  const anyField = [
    ...REQUEST_FIELDS,
    ...assigned,
    ...objects.flatMap(keysOf),
    ...scopes.all('String').map((one) => scopes.text(one)),
  ];
  const messages = objects.flatMap((object) => {
    const type = object.getChildren('Property').find((one) => scopes.keyOf(one) === 'type')?.lastChild;
    if (type == null) return [];
    // A message that is built in several steps may get any field that the file defines.
    const isWhole =
      object.parent?.name === 'ArgList' &&
      scopes.keyOf(object.parent.prevSibling) === 'send' &&
      !keysOf(object).includes(null);
    return { type: type.name === 'String' ? scopes.text(type) : null, fields: isWhole ? keysOf(object) : anyField };
  });
  return (type, field) => {
    const sent = messages.filter((one) => one.type === null || one.type === type);
    return sent.length === 0 || sent.some(({ fields }) => fields.includes(field));
  };
}

function findUnknownFields(scopes: Scopes, fields: readonly string[]): readonly Finding[] {
  const origins = new Origins(scopes);
  const canHave = messageFields(scopes);
  const assignments = scopes
    .all('CallExpression')
    .filter(({ firstChild }) => scopes.text(firstChild) === 'Object.assign');
  const accesses = [
    ...scopes
      .all('MemberExpression')
      .map((node) => ({ node, owner: node.firstChild, isWrite: node.nextSibling?.name === 'Equals' })),
    ...scopes
      .all('PatternProperty')
      .map((node) => ({ node, owner: node.parent, isWrite: node.getChild('Equals') !== null })),
    ...assignments.flatMap(({ lastChild }) => {
      const [owner, ...sources] = itemsOf(lastChild!);
      return sources.flatMap((one) => one.getChildren('Property')).map((node) => ({ node, owner, isWrite: true }));
    }),
  ];
  // A handler may add a field to a message that it has received, or give it a default.
  const added = new Set<string>();
  return accesses
    .toSorted((a, b) => a.node.from - b.node.from)
    .flatMap(({ node, owner, isWrite }): Finding[] => {
      const field = scopes.keyOf(node);
      if (field === null || field in Object.prototype) return [];
      const all = origins.of(owner);
      if (all.every((origin) => origin === 'state'))
        return fields.includes(field) ? [] : [[node.from, mistakes.newField(field)]];
      if (!all.every((origin) => origin.startsWith('message '))) return [];
      if (isWrite) added.add(field);
      const types = all.map((origin) => origin.slice('message '.length));
      if (added.has(field) || types.some((type) => canHave(type, field))) return [];
      return [[node.from, mistakes.unsentField(types[0]!, field)]];
    });
}
