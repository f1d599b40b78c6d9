/** Finds the fields of a node that changed since the previous event, and their previous values. */
import type { Field } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { View } from '#model/view.ts';
import type { World } from '#model/world.ts';
import { valueInPageNotation } from '#app/plugins/page-notation.ts';

export interface FieldWithChange extends Field {
  /** The previous value. It is null if the field is unchanged, and '' if the field is new. */
  readonly was: string | null;
}

/** If `before` is null, there is nothing to compare with and no field is marked. */
export function markChanges(fields: readonly Field[], before: readonly Field[] | null): readonly FieldWithChange[] {
  const old = new Map(before?.map(({ on, name, value }) => [`${on}:${name}`, value]));
  return fields.map((field) => {
    const was = old.get(`${field.on}:${field.name}`) ?? '';
    const isMarked = before !== null && was !== field.value;
    return { ...field, value: valueInPageNotation(field.value), was: isMarked ? valueInPageNotation(was) : null };
  });
}

/** The fields of all nodes that differ between two worlds. */
export function changedFields(
  view: View,
  before: World,
  after: World,
): readonly (FieldWithChange & { readonly node: NodeId })[] {
  return Object.entries(after.nodes).flatMap(([node, record]) => {
    const old = before.nodes[node];
    if (old === undefined || old === record) return [];
    const fields = markChanges(view.node(record, node).fields, view.node(old, node).fields);
    return fields.filter(({ was }) => was !== null).map((field) => ({ ...field, node }));
  });
}
