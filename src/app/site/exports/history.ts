/**
 * Exports the clients' operations as a Jepsen history in EDN or JSON, for Knossos, elle-cli, `consensus-lab check` and
 * other checkers.
 */
import { NEMESIS, type HistoryEvent } from '#checks/histories/event.ts';
import { withInitialWrites } from '#checks/histories/initial-writes.ts';
import { checkOf, historyOf } from '#checks/histories/run.ts';
import { historyToEdn, historyToJson } from '#checks/histories/write.ts';
import type { Plain } from '#model/protocol.ts';
import { isStartKnown } from '#model/spec.ts';
import type { Format, Run } from './events.ts';
import { exportStrings } from './strings/en.ts';

export const edn: Format = (run) => historyToEdn(history(run));
export const json: Format = (run) => historyToJson(history(run));

/** One sentence for each thing that the history cannot express, and that may lead another checker to a different verdict. */
export function historyLacks({ plugin, scenario, language }: Run): readonly string[] {
  const strings = exportStrings[language].history;
  const { spec } = plugin;
  const guarantee = plugin.guarantee(scenario);
  const promisesLess = guarantee === 'convergent' || guarantee === 'sequential';
  const isGiven = spec === null ? Object.keys(scenario.disks).length > 0 : !isStartKnown(spec, scenario.disks);
  if (spec === null && plugin.protocol.attached === undefined) return [strings.noSpecification];
  return [...(promisesLess ? [strings.noPromise] : []), ...(isGiven ? [strings.disks] : [])];
}

/** The operation names used by Jepsen's register tests. */
const REGISTER: { readonly [f: string]: string } = { get: 'read', put: 'write', cas: 'cas' };

/**
 * A store that only sees reads, writes and compare-and-set is exported as a set of registers, which Knossos can check.
 * Knossos ignores reads that return nothing, so if such a read reveals a lost value, the store's own operation names
 * are kept.
 */
function history({ plugin, scenario, events }: Run): readonly HistoryEvent[] {
  const seen = withInitialWrites(historyOf(plugin, scenario, events), plugin.spec, scenario);
  if (plugin.exported !== undefined) {
    const named = Object.entries(checkOf(plugin, scenario)).map(([option, name]) => [`check-${option}`, name]);
    return seen.map((event, at) => (at === 0 ? { ...event, extra: Object.fromEntries(named) } : event));
  }
  const asked = seen.filter(({ type }) => type === 'invoke');
  if (asked.every(({ f }) => Object.hasOwn(REGISTER, f)) && !hasLostValue(seen))
    return seen.map((event) => ({ ...event, f: REGISTER[event.f] ?? event.f }));
  return seen;
}

/** Whether a read returned nothing for a key that definitely had a value before the read began. */
function hasLostValue(events: readonly HistoryEvent[]): boolean {
  const held = new Set<Plain | undefined>();
  const expecting = new Set<number | string>();
  return events.some(({ process, type, f, key, value }) => {
    if (process === NEMESIS) return false;
    if (type === 'invoke' && held.has(key)) expecting.add(process);
    else if (type === 'invoke') expecting.delete(process);
    if (type !== 'ok') return false;
    if (f === 'get' && value === null) return expecting.has(process);
    held.add(key);
    return false;
  });
}
