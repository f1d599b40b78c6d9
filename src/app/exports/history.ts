/**
 * What the clients of a run saw, as the history of a test that Jepsen would have made: for Knossos, elle-cli and any
 * reader of their EDN or JSON, `lab check` among them.
 */
import { NEMESIS, type HistoryEvent } from '#checks/histories/event.ts';
import { historyOf } from '#checks/histories/run.ts';
import { historyToEdn, historyToJson } from '#checks/histories/write.ts';
import type { Plain } from '#model/protocol.ts';
import type { Format, Run } from './events.ts';
import { exportStrings } from './strings/strings.ts';

export const edn: Format = (run) => historyToEdn(history(run));
export const json: Format = (run) => historyToJson(history(run));

/** One sentence for each thing that the history cannot express, and that may lead another checker to a different verdict. */
export function historyLacks({ plugin, scenario, language }: Run): readonly string[] {
  const strings = exportStrings[language].history;
  const { spec } = plugin;
  const guarantee = plugin.guarantee(scenario);
  const promisesLess = guarantee === 'convergent' || guarantee === 'sequential';
  const isGiven = spec?.given === undefined && Object.keys(scenario.disks).length > 0;
  return [...(promisesLess ? [strings.noPromise] : []), ...(isGiven ? [strings.disks] : [])];
}

/** The words of Jepsen's register tests. */
const REGISTER: { readonly [f: string]: string } = { get: 'read', put: 'write', cas: 'cas' };

/**
 * A store that is only read, written and swapped is a set of registers: in those words Knossos' models know it. For them a
 * read that found nothing says nothing: where one shows that a value was lost, the store keeps its own words.
 */
function history({ plugin, scenario, events }: Run): readonly HistoryEvent[] {
  const seen = historyOf(plugin, scenario, events);
  if (plugin.exported !== undefined) return seen;
  const asked = seen.filter(({ type }) => type === 'invoke');
  if (asked.every(({ f }) => Object.hasOwn(REGISTER, f)) && !hasLostValue(seen))
    return seen.map((event) => ({ ...event, f: REGISTER[event.f] ?? event.f }));
  return [...beginning(plugin.spec?.given?.(scenario.disks) ?? {}), ...seen].map((event, index) => ({
    ...event,
    index,
  }));
}

/** Whether a client found nothing where there certainly was something before it asked. */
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

/** A history begins with nothing: what was on the disks is written by a transaction of its own. */
function beginning(store: Plain): readonly HistoryEvent[] {
  const value = Object.entries(store as { readonly [key: string]: Plain }).map(([key, one]) => ['w', key, one]);
  const event = { index: 0, time: 0, process: 0, f: 'txn', value };
  return value.length === 0
    ? []
    : [
        { ...event, type: 'invoke' },
        { ...event, type: 'ok' },
      ];
}
