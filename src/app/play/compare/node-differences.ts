/** How the nodes of two runs differ at a moment. */
import type { Language } from '#model/language.ts';
import { isSamePlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { modelStrings } from '#model/strings/strings.ts';
import type { Position } from './summary.ts';
import { comparisonStrings } from './strings/en.ts';

export interface NodeDifference {
  readonly node: NodeId;
  readonly field: string;
  readonly here: string;
  readonly there: string;
}

/**
 * Lists every node field that differs between the runs. Fields that are missing because the node is down are skipped.
 * For different protocols, only status and role are compared.
 */
export function nodeDifferences(a: Position, b: Position, language: Language): readonly NodeDifference[] {
  const whole = isSamePlugin(a.branch.plugin, b.branch.plugin);
  const [here, there] = [shown(a, whole, language), shown(b, whole, language)];
  const down = new Set([...here.down, ...there.down]);
  return [...new Set([...here.fields.keys(), ...there.fields.keys()])].flatMap((key) => {
    const space = key.indexOf(' ');
    const [node, field] = [key.slice(0, space), key.slice(space + 1)];
    const [one, other] = [here.fields.get(key), there.fields.get(key)];
    if (one === other || (down.has(node) && (one === undefined || other === undefined))) return [];
    return [{ node, field, here: one ?? '–', there: other ?? '–' }];
  });
}

interface Shown {
  /** Keyed by node and field name. */
  readonly fields: ReadonlyMap<string, string>;
  readonly down: readonly NodeId[];
}

function shown({ branch, cursor }: Position, whole: boolean, language: Language): Shown {
  const { world } = branch.moments[cursor]!;
  const view = branch.plugin.views[language];
  const names = comparisonStrings[language].fields;
  const nodes = Object.entries(world.nodes);
  const fields = nodes.flatMap(([id, record]) => {
    const { role, fields } = view.node(record, id);
    const status = [`${id} ${names.status}`, modelStrings[language].statuses[record.status]] as const;
    const own = (whole ? fields : []).map(({ name, value }) => [`${id} ${name}`, value] as const);
    return record.state === null ? [status, ...own] : [status, [`${id} ${names.role}`, role] as const, ...own];
  });
  return { fields: new Map(fields), down: nodes.flatMap(([id, { state }]) => (state === null ? [id] : [])) };
}
