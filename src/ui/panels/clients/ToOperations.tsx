/** Ways to operations: of a law that speaks of them, and to writes that are lost. */
import type { OpId, Terms } from '#model/protocol.ts';
import type { History } from '#ui/panels/now.ts';
import { useLab, useLabState, useWords } from '#ui/use-lab.ts';
import { panelWords } from '#ui/panels/strings/strings.ts';
import { operationOf } from './operations.ts';
import styles from './Verdict.module.css';

export function ToOperations({ history, ops }: { readonly history: History; readonly ops: readonly OpId[] }) {
  const lab = useLab();
  const { laws: words } = useWords(panelWords);
  const commands = useLabState(({ exhibit }) => exhibit.commands);
  return ops.map((op) => {
    const operation = operationOf(history, op);
    if (operation === null) return null;
    const { client, command, invoked, returned } = operation;
    return (
      <button
        key={op}
        type="button"
        className={styles.link}
        onClick={() => {
          lab.select({ type: 'operation', op });
          lab.seek((returned ?? invoked).seq);
        }}
      >
        {words.toOperation(client, commands.print(command))}
      </button>
    );
  });
}

/** Those that terms name: as such (`c1.3`), or as a version that one made (`c1.3@n2`). */
export function operationsIn(terms: Terms, history: History): readonly OpId[] {
  const names = Object.values(terms).flatMap((value) => (typeof value === 'string' ? [value.split('@')[0]!] : []));
  return [...new Set(names)].filter((name) => /\.\d+$/.test(name) && operationOf(history, name) !== null);
}
