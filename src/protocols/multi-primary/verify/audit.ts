/** The audit of multi-primary replication: all servers return the same values, which reflect every acknowledged write. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Plain } from '#model/protocol.ts';
import { amountOf, isCommand, TYPE_OF, type Write as Command } from '#protocols/multi-primary/node/commands.ts';
import { clockSkew, timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import {
  correctMembers,
  correctText,
  possibleEndings,
  possibleSums,
  siblingsResult,
  type Write,
} from '#protocols/shared/kit/verify/final-values.ts';

export function multiPrimaryAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  return {
    patience: timesLongest(run, 10 * env.servers.length, 'syncEvery'),
    servers: env.servers,
    tolerates: (down) => down.length < env.servers.length,
    // A write may have reached only the servers that would stay down.
    needsAllFirst: true,
    readCopy: (key) => `get ${key}`,
    write(key, value) {
      const [type, ...others] = typesOf(writesOf(run, key));
      if (others.length > 0) return `put audit ${value}`;
      return type === 'counter' ? `increment ${key}` : `${type === 'set' ? 'add' : 'put'} ${key} ${value}`;
    },
    correctResult: (key, result) => (run.hasInitialDisks ? undefined : correctValue(run, writesOf(run, key), result)),
  };
}

function writesOf({ operations }: AuditedRun, key: string): readonly Write<Command>[] {
  return operations.flatMap((operation) => {
    const { command, returned } = operation;
    if (!isCommand(command) || command.op === 'get' || command.key !== key) return [];
    if (returned?.outcome === 'fail' || returned?.result === false) return [];
    return [{ operation, replaces: true, value: command, isCertain: returned?.outcome === 'ok' }];
  });
}

const typesOf = (writes: readonly Write<Command>[]) => [...new Set(writes.map(({ value }) => TYPE_OF[value.op]))];

const textOf = (command: Command): string | null =>
  command.op === 'put' || command.op === 'add' ? command.value : null;

/** A key that was written with several types keeps only one of them, so its servers only have to agree. */
function correctValue(run: AuditedRun, writes: readonly Write<Command>[], result: Plain): Plain | undefined {
  const [type, ...others] = typesOf(writes);
  if (others.length > 0) return undefined;
  if (type === 'counter') {
    const amounts = (isCertain: boolean) =>
      writes.flatMap((one) => (one.isCertain === isCertain ? amountOf(one.value) : []));
    const sums = possibleSums(0, { certain: amounts(true), uncertain: amounts(false) });
    return sums.has(Number(result)) ? undefined : [...sums][0];
  }
  const texts = writes.map((one) => ({ ...one, value: textOf(one.value) }));
  if (type !== 'set' && run.env.config['conflicts'] !== 'siblings')
    return correctText(possibleEndings(texts, clockSkew(run)), result);
  // A server replaces or removes only what it has seen, which cannot be a later write.
  const required = writes.flatMap((write) => {
    const value = textOf(write.value);
    const mayUndo = ({ operation: { returned }, value: other }: Write<Command>) =>
      other !== write.value &&
      (type !== 'set' || (other.op === 'remove' && other.value === value)) &&
      !(returned?.outcome === 'ok' && returned.seq <= write.operation.invoked.seq);
    return write.isCertain && value !== null && !writes.some(mayUndo) ? value : [];
  });
  const members = correctMembers(
    [result ?? []].flat(),
    texts.map(({ value }) => value),
    required,
  );
  return type === 'set' ? members : siblingsResult(members);
}
