/**
 * Runs in which random tests once found a bug. A seed gives another run whenever the protocol or the generator changes,
 * so they are kept as links. Without its fix, each run diverges or violates a property.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import { openSaved, replaySaved } from './replayed.ts';
import { savedIn } from './saved.ts';

const FACTS: { readonly [run: string]: string } = {
  'chubby/grant-and-expiry-in-one-step': 'a replica may apply a grant and the end of its session in one step',
  'file-store/upload-revives-chunk': 'the time to repair a lost chunk starts when an upload brings it back',
  'recovery/reused-timeline-number': 'a segment from before a timeline began is not on it, even if it has its number',
  'recovery/segment-archived-again': 'a recovery may miss a segment that is removed meanwhile and archived again',
  'ring/already-repaired': 'a replica that has received the write in the meantime need not be repaired',
  'ring/copy-passed-on': 'a leaving server may pass its copy on before the write is acknowledged',
  'ring/own-key-stays': 'a key that belongs to its server again is not handed over',
  'ring/replica-is-no-fallback': 'a replica of a key does not stand in for another',
  'ring/torn-delete': 'a torn delete creates no version',
  'ring/torn-write': 'a step that is torn before its write creates no version',
  'row-lock/crash-between-write-and-claim': 'the database may crash between a write and its claim',
  'two-phase/ack-after-forgetting': 'a participant may acknowledge a commit that it has forgotten',
  'two-phase/late-decision': 'a late decision does not replace the reply to a newer operation',
  'two-phase/reader-aborts-duplicate-work': 'a read-only voter may abort a duplicate of its work',
  'two-phase/reader-votes-no-on-duplicate': 'a read-only voter may vote no on a duplicate PREPARE',
  'zookeeper-lock/crash-during-commit': 'a leader that crashes while it commits has committed in its own epoch',
  'zookeeper-lock/reset-behind-partition': 'an event that is lost with its connection is not a lost wake-up',
};

test.each(savedIn('regressions.txt').map((saved) => [saved.name, FACTS[saved.name], saved] as const))(
  '%s: %s',
  async (_name, _fact, saved) => {
    const opened = await openSaved(saved);
    expect(replaySaved(saved, opened)).toBeNull();
    const { scenario, script, length } = opened.trace;
    const scheduler = scriptScheduler(script, clockScheduler(scenario));
    const run = new Run(opened.plugin, { scenario, until: Infinity }, scheduler, new Set(), { most: length });
    expect(run.advance(Infinity)).toMatchObject({ events: length, violation: null });
  },
);
