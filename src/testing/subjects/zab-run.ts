/** Helpers for inspecting the end of a ZAB run. */
import { items } from '#base/sequence.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import zab from '#protocols/zab/index.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import { answersTo, notesIn, type ScenarioRun } from '#testing/runs/scenario-run.ts';

export type Run = ScenarioRun<ZabObserved>;

export const notes = notesIn<NoteParams>();

/** A server as the command line reports it, its history as text. */
export function server({ world }: Run, id: string) {
  const report = zab.report(world.nodes[id]!, id) as unknown as {
    state: string;
    zabState: string | null;
    acceptedEpoch: number;
    currentEpoch: number;
    history: { zxid: string; txn: string }[];
    snapshot: string | null;
    lastCommitted: string;
    leader: string | null;
    logicalclock: number;
    stateMachine: Record<string, string>;
  };
  return { ...report, history: report.history.map(({ zxid }) => zxid).join(' ') };
}

/**
 * Lists each synchronisation, for example `n3 → n1 DIFF S3-diff 1.1`: leader, learner, method, reason and last zxid.
 */
export function synchronisations(run: Run): readonly string[] {
  return notes(run, 'sync-chosen').map(
    ({ node, with: { learner, kind, why, peerZxid } }) => `${node} → ${learner} ${kind} ${why} ${zxidText(peerZxid)}`,
  );
}

/** Lists the leader of each epoch. */
export function leaders({ observed }: Run): readonly string[] {
  return Object.entries(observed.leaders).map(([epoch, node]) => `${epoch} ${node}`);
}

export function committed({ observed }: Run): readonly string[] {
  return items(observed.committed).map(({ zxid, value }) => `${zxidText(zxid)} ${value}`);
}

export const answers = (run: Run, client: string) => answersTo(zab, run, client);

export function serving(run: Run, ids: readonly string[]): boolean {
  return ids.every((id) => server(run, id).zabState === 'BROADCAST');
}
