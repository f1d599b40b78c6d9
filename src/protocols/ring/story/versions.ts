/** What a conclusion says about the versions of the user's key: where they are, and whether they conflict. */
import { valueAt } from '#base/key-table.ts';
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { mergedItem, operationOf } from '#protocols/ring/node/items.ts';
import { knownItem } from '#protocols/ring/node/store.ts';
import { ringConclusionStrings } from '#protocols/ring/strings/en-conclusion.ts';
import { idsOn } from '#protocols/ring/verify/causal-history.ts';
import { stopOf, type CountedKey } from '#protocols/ring/view/census.ts';
import { cellsOf, idsNotIn, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { joinIfShort } from '#protocols/shared/kit/story/conclusion.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import type { Situation } from './situation.ts';

interface Versions {
  readonly statements: readonly Statement[];
  /** The sentences about hints for which the statements had no room. */
  readonly hints: readonly string[];
  /** The replicas that lack a current version. */
  readonly behind: readonly NodeId[];
}

/** The versions of the key that no other version on any disk supersedes. */
export function currentVersions({ env, disks, key }: Situation): ReturnType<typeof cellsOf> {
  const items = [...disks.values()].flatMap((disk) => knownItem({ env, disk }, key) ?? []);
  return cellsOf(items.reduce<Item | null>((all, item) => mergedItem(env, all, item), null));
}

export function tellVersions(
  end: EndOfRun,
  situation: Situation,
  census: readonly CountedKey[],
  language: Language,
): Versions {
  const strings = ringConclusionStrings[language];
  const { disks, key, replicas } = situation;
  const cells = currentVersions(situation);
  const newest = cells.map(({ id }) => operationOf(id));
  const isComplete = (node: NodeId): boolean =>
    idsNotIn(newest, disks.has(node) ? idsOn(disks.get(node)!, key, false).map(operationOf) : []).length === 0;
  const current = replicas.filter(isComplete);
  const live = census.find((column) => column.key === key)?.holders.filter(isComplete) ?? [];
  const stopped = current.filter((node) => stopOf(situation.world, node) !== null);
  const behind = replicas.filter((node) => !current.includes(node));
  const values = [...new Set(cells.flatMap(({ value }) => value ?? []))].toSorted();
  const name = strings.version(key, values);
  const tellCopies = (): string => {
    if (cells.length === 0) return strings.noValue(key);
    if (stopped.length > 0 && live.length === 0) return strings.onStoppedReplicas(name, stopped, behind);
    if (stopped.length > 0 || live.length > current.length) return strings.liveCopies(name, live, stopped, behind);
    return behind.length === 0 ? strings.upToDate(name, replicas) : strings.behind(name, current, behind);
  };
  const hints = [...disks].flatMap(([node, disk]) =>
    Object.entries(disk.hints).flatMap(([home, slots]) => (valueAt(slots, key) !== undefined ? [{ node, home }] : [])),
  );
  const tellHints = (name: string | null): readonly string[] =>
    hints.map(({ node, home }) => strings.keepsHint(node, name, home, current.includes(home)));
  const [text, ...apart] = joinIfShort([tellCopies(), ...tellHints(null)]);
  const rest = tellHints(key).slice(hints.length - apart.length);
  const isNewest = new Set(newest);
  const writes = end.operations.filter(
    ({ op, returned }) => isNewest.has(op) && returned !== null && returned.outcome !== 'fail',
  );
  const about = writes.map(({ op }) => op);
  const unaware = writes.find(({ returned }) => returned?.outcome === 'unknown');
  const own = behind.length === 0 ? undefined : writes.find((write) => write === end.lastRequest);
  const outcome = unaware
    ? serverConclusionStrings[language].unaware(unaware.client)
    : own && strings.succeeded(own.client);
  const conflict: Statement = {
    rank: 'loss',
    kind: 'failure',
    isConflict: true,
    about: [...about, 'conflict'],
    text: strings.conflict(key, values, end.scenario.off.length === 0),
    sequel: strings.resolve,
  };
  const isWarning = cells.length > 0 && behind.length + stopped.length > 0;
  const main: readonly Statement[] =
    values.length > 1
      ? [conflict, { rank: 'state', text: text! }]
      : [
          {
            rank: 'state',
            about: [...about, 'placement'],
            text: text!,
            isWarning,
            ...(outcome && { sequel: outcome }),
          },
        ];
  return { behind, hints: rest, statements: [...tellReturnedWrite(end, situation, language), ...main] };
}

/** A write that was on no disk comes back if a message still carries it. */
function tellReturnedWrite({ failures }: EndOfRun, { disks }: Situation, language: Language): readonly Statement[] {
  const failure = failures.find(({ name, isViolated }) => name === 'Durable' && isViolated);
  if (failure === undefined) return [];
  const { key, version, value, node } = failure.params as Record<'key' | 'version' | 'value' | 'node', string>;
  if (![...disks.values()].some((disk) => idsOn(disk, key, true).includes(version))) return [];
  return [{ rank: 'harm', kind: 'violation', ...ringConclusionStrings[language].cameBack(`${key} = ${value}`, node) }];
}
