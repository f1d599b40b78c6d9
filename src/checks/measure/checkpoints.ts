/** Checkpoints let any second of a measured run be opened as an ordinary run, without keeping the events. */
import type { CheckState } from '#checks/properties.ts';
import { restoreCheckState } from '#checks/saved-check-state.ts';
import { BUCKET_MS, CHECKPOINT_MS, LOAD_LIMITS, type Checkpoint } from '#model/load/load.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { TextError } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { CheckedRun, type SavedChecks } from './checked-run.ts';
import { Meter } from './meter.ts';
import { measureSentence } from './strings/strings.ts';
import { heldIn } from './totals.ts';

/** Memory is estimated in requests, each of which takes several hundred bytes. */
const BUDGET_REQUESTS = 120_000;
const CHECKPOINT_OVERHEAD_REQUESTS = 200;

interface Kept {
  readonly checkpoint: Checkpoint;
  readonly held: number;
  readonly sent: number;
}

/** Keeps one checkpoint per second. Whenever they would take too much memory, it drops every other one. */
export class Checkpoints {
  private kept: Kept[] = [];
  private spacing: Millis = CHECKPOINT_MS;

  get size(): number {
    return this.kept.length;
  }

  /** `held` counts the requests and users in the world, and `sent` the attempts since the run began. */
  add(checkpoint: Checkpoint, held: number, sent: number): void {
    if (checkpoint.at % this.spacing !== 0 || checkpoint.at <= (this.kept.at(-1)?.checkpoint.at ?? -1)) return;
    this.kept.push({ checkpoint, held, sent });
    while (this.weight() > BUDGET_REQUESTS && this.kept.length > 1) {
      this.spacing *= 2;
      this.kept = this.kept.filter((one) => one.checkpoint.at % this.spacing === 0);
    }
  }

  /** The last checkpoint at or before this time. */
  before(at: Millis): Checkpoint | undefined {
    return this.kept.findLast(({ checkpoint }) => checkpoint.at <= at)?.checkpoint;
  }

  /** A copy with the checkpoints up to this time, for a run that is the same until then. */
  upTo(at: Millis): Checkpoints {
    const copy = new Checkpoints();
    copy.kept = this.kept.filter(({ checkpoint }) => checkpoint.at <= at);
    copy.spacing = this.spacing;
    return copy;
  }

  /** A world shares with the previous one whatever has not changed since then. */
  private weight(): number {
    return this.kept.reduce(
      (sum, { held, sent }, index) =>
        sum + CHECKPOINT_OVERHEAD_REQUESTS + Math.min(held, sent - (this.kept[index - 1]?.sent ?? 0)),
      0,
    );
  }
}

/**
 * Returns the checkpoint at any time, by replaying from the nearest one that was kept, or else from the start. It yields
 * the virtual time reached after each slice. Throws a TextError if the run is beyond the limits before that time.
 */
export function* seeking(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  at: Millis,
  checkpoints?: Checkpoints,
): Generator<Millis, Checkpoint> {
  const from = checkpoints?.before(at);
  const run = new CheckedRun(plugin, scenario, from);
  const meter = new Meter(run.plugin.measurable!, scenario);
  for (let time = from?.at ?? 0; time < at;) {
    if (heldIn(meter.close(time, run.world)) > LOAD_LIMITS.backlog)
      throw new TextError(measureSentence(({ stopped }) => stopped.backlog));
    time = Math.min(at, time + BUCKET_MS);
    const limit = run.world.seq + LOAD_LIMITS.eventsPerSecond;
    while (run.step(time) !== null)
      if (run.world.seq > limit) throw new TextError(measureSentence(({ stopped }) => stopped.eventsPerSecond));
    yield time;
  }
  return run.checkpoint(at);
}

/** The check state of a run that continues from the checkpoint. Events keep their numbers from the whole run. */
export function openCheckpoint(plugin: ProtocolPlugin, scenario: Scenario, checkpoint: Checkpoint): CheckState {
  return restoreCheckState(pluginFor(plugin, scenario), (checkpoint.checks as SavedChecks).state);
}
