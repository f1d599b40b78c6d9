/** The moments and the plugins of the runs that were on screen last. Any other run is replayed when it is needed. */
import type { Branch } from '#app/run/branch.ts';
import { isOwnName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { LIMITS } from '#model/world.ts';
import { entriesOf, type WorkRecord } from './workspace.ts';

/** Besides the branches on screen and the latest other one, the cache holds this many moments. */
const MAX_CACHED_MOMENTS = LIMITS.moments / 4;

export class RunCache {
  /** The most recently shown come first. */
  branches: readonly Branch[] = [];
  /** By the name of the protocol. */
  readonly plugins = new Map<string, ProtocolPlugin>();

  /** Call this whenever the branches on screen change. It frees the runs that none of the records can reach. */
  keep(shown: readonly Branch[], records: Iterable<WorkRecord>): void {
    const { runIds, protocols } = findReachable(records);
    const kept = [...shown];
    let room = MAX_CACHED_MOMENTS;
    for (const branch of this.branches) {
      const { runId, moments, scenario } = branch;
      if (!runIds.has(runId) || kept.some((other) => other.moments[moments.length - 1] === moments.at(-1))) continue;
      // The size of an own protocol's states has nothing to do with their number.
      room -= isOwnName(scenario.protocol) ? Infinity : moments.length;
      if (room >= 0 || kept.length === shown.length) kept.push(branch);
    }
    this.branches = kept;
    for (const name of this.plugins.keys()) if (!protocols.has(name)) this.plugins.delete(name);
    for (const { scenario, plugin } of shown) this.plugins.set(scenario.protocol, plugin);
  }
}

function findReachable(records: Iterable<WorkRecord>): Readonly<Record<'runIds' | 'protocols', ReadonlySet<string>>> {
  const versions = [...records].flatMap((record) => [record, ...record.past, ...record.future]);
  const entries = new Set(versions.flatMap(({ workspace }) => entriesOf(workspace)));
  const branches = [...entries].flatMap(({ runs }) => runs.flatMap((run) => run.branches));
  return {
    runIds: new Set(branches.map(({ runId }) => runId)),
    protocols: new Set(branches.map(({ recording }) => recording.trace.scenario.protocol)),
  };
}
