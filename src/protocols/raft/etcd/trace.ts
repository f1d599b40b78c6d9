/**
 * A run of Raft as an etcd-raft trace: etcd's own specification follows it line by line and accepts it, or the lab's
 * server did something that etcd's must not. Of the lab's Raft it sees elections, replication, commitment, crashes and
 * restarts. What has no word in it is left out (pre-votes, reads, sessions) or said otherwise (a snapshot is the entries
 * that it stands for); where that is impossible the trace ends and a remark says why.
 */
import type { OwnFormat } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { initialConfig } from '#protocols/raft/node/configuration.ts';
import { type RaftMoment, type RaftWorld, memoryOf } from '#protocols/raft/verify/records.ts';
import { lineText, commentLine } from './lines.ts';
import { Translation, IMPOSSIBLE } from './translation.ts';

/** Lines of NDJSON. */
function* traceLines(_scenario: Scenario, beginning: RaftWorld, moments: Iterable<RaftMoment>): Generator<string> {
  let was = beginning;
  let translation: Translation | null = null;
  for (const moment of moments) {
    const { world, node } = moment;
    // The first server to boot knows the members of the scenario; learners have no vote and are left out.
    const state = node === null ? null : memoryOf(world.nodes[node]);
    if (translation === null && state !== null)
      translation = new Translation(initialConfig(state.env).voters, beginning);
    translation?.step(moment, was);
    was = world;
    if (translation?.impossible != null) break;
  }
  if (translation === null) return;
  for (const place of translation.places) for (const line of place) yield lineText(line);
  if (translation.impossible !== null) yield commentLine(was.now / 1_000, IMPOSSIBLE[translation.impossible]);
}

/** The run must be one of Raft. */
export const etcdTrace = traceLines as OwnFormat;
