/** A short reference for the goal language, with the names that occur in this run. */
import { useMemo } from 'react';
import type { Branch } from '#app/run/branch.ts';
import { OTHERWISE, untouchedRun } from '#app/learn/exercises/exercise.ts';
import { items } from '#base/sequence.ts';
import dialog from '#ui/shared/dialog/dialogs.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './exercises.module.css';
import { exercisePageStrings } from './strings/en.ts';

const EXAMPLES = [
  ['leads', 'leads n3; leaders 2'],
  ['operation', 'c1.1 = ok 7; c1.1 = unknown'],
  ['down', 'down n1; down 2'],
  ['property', 'broken LAW; seen LAW; calm'],
  ['note', 'note NAME n1'],
  ['hand', 'hand <= 2; hand only crash'],
  ['logic', 'A and B; A or B; not A'],
  ['time', 'A then B; A for 1s; A before 700ms'],
  ['otherwise', OTHERWISE],
] as const;

const LISTED_OPERATIONS = 12;

export function GoalReference({ start, whole }: { readonly start: Branch; readonly whole: Branch }) {
  const strings = useStrings(exercisePageStrings).reference;
  const names = useMemo(() => namesIn(start, whole), [start, whole]);
  const rows = [
    ...EXAMPLES.map(([key, example]) => [strings.meanings[key], example] as const),
    ...names.filter(([, list]) => list.length > 0).map(([key, list]) => [strings[key], list.join(', ')] as const),
  ];
  return (
    <details className={dialog.fold}>
      <summary>{strings.title}</summary>
      <table className={styles.reference}>
        <tbody>
          {rows.map(([meaning, code]) => (
            <tr key={meaning}>
              <th scope="row">{meaning}</th>
              <td>
                <code className={styles.code}>{code}</code>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}

function namesIn(start: Branch, whole: Branch) {
  const { properties, commands } = start.plugin;
  const runs = [whole, untouchedRun(start)];
  const propertiesOf = (kind: 'always' | 'sometimes') =>
    [kind, properties.filter((property) => property.kind === kind).map(({ name }) => name)] as const;
  const notes = runs.flatMap(({ moments }) =>
    moments.flatMap(({ effects }) => effects.flatMap((effect) => (effect.type === 'note' ? effect.note : []))),
  );
  const operations = runs
    .flatMap(({ histories }) => items(histories.at(-1)!.operations).slice(0, LISTED_OPERATIONS))
    .map(({ op, command }) => `${op} (${commands.print(command)})`);
  return [
    ['operations', [...new Set(operations)]],
    propertiesOf('always'),
    propertiesOf('sometimes'),
    ['notes', [...new Set(notes)].sort()],
  ] as const;
}
