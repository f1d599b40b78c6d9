/** How fast the protocols other than Raft run in the cluster that the `kernel` part measures. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import { figure, median, medianOf, timing, type Figure } from './figures.ts';
import { createRuns, eventsPerSecond } from './kernel-runs.ts';

const ROUNDS = 5;
/** The summary divides these events among the protocols, so that adding a protocol does not make it longer. */
const SUMMARY_EVENTS = 140_000;

/** Raft comes first. The whole systems have nodes of their own, so they cannot run in this cluster. */
function loadProtocolsOfAnySize(): Promise<readonly ProtocolPlugin[]> {
  return Promise.all(plugins.filter(({ family }) => family !== 'systems').map(({ load }) => load()));
}

/**
 * Without property checks, each protocol must be at least half as fast as Raft. Raft has an advantage:
 * most of its events are heartbeats, while every event of a commit protocol does real work.
 */
export async function full(): Promise<readonly Figure[]> {
  const [raft, ...others] = await loadProtocolsOfAnySize();
  // V8 optimizes the kernel for the protocols it has seen, so run all of them before measuring any.
  for (const plugin of [raft!, ...others]) createRuns(plugin).checked();
  const raftSpeeds = measureSpeeds(raft!);
  const figures = others.flatMap((plugin) => {
    const { name } = plugin.strings[FIXED_LANGUAGE];
    const { plain, checked } = measureSpeeds(plugin);
    const unit = `events/s, ${(checked / raftSpeeds.checked).toFixed(2)} times Raft`;
    return [
      figure(`${name}, 5 servers, properties off`, plain, 'events/s', raftSpeeds.plain / 2, 'at least'),
      timing(`${name}, 5 servers, all properties on`, checked, unit),
    ];
  });
  return [timing('Raft, 5 servers, all properties on', raftSpeeds.checked, 'events/s'), ...figures];
}

export async function summary(): Promise<readonly Figure[]> {
  const all = await loadProtocolsOfAnySize();
  const events = Math.floor(SUMMARY_EVENTS / all.length);
  for (const plugin of all) createRuns(plugin, events).checked();
  // Short runs end before V8 has finished compiling, so Raft must be measured at the same length.
  const [raft, ...others] = all.map((plugin) => ({
    name: plugin.strings[FIXED_LANGUAGE].name,
    speed: eventsPerSecond(createRuns(plugin, events).checked),
  }));
  const slowest = others.toSorted((a, b) => a.speed - b.speed)[0]!;
  const typical = medianOf(others.map(({ speed }) => speed));
  const length = `runs of only ${events.toLocaleString(FIXED_LANGUAGE)} events`;
  const compared = (name: string, speed: number) =>
    timing(name, speed, `events/s, ${(speed / raft!.speed).toFixed(2)} times Raft`);
  return [
    timing(`Raft, all properties checked, in ${length}`, raft!.speed, 'events/s'),
    compared(`median of the ${others.length} other protocols`, typical),
    compared(`the slowest of them, ${slowest.name}`, slowest.speed),
  ];
}

function measureSpeeds(plugin: ProtocolPlugin): { readonly plain: number; readonly checked: number } {
  const { plain, checked } = createRuns(plugin);
  return {
    plain: median(ROUNDS, () => eventsPerSecond(plain)),
    checked: median(ROUNDS, () => eventsPerSecond(checked)),
  };
}
