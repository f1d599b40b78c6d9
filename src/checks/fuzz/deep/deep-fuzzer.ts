/** `fuzz --deep`. Each seed is a search of many runs in one style, which chooses its faults from the running state. */
import { AUDIT } from '#checks/audit-requests.ts';
import { isDueToSettings, type FoundViolation, type FuzzerOptions, type SeedSearch } from '#checks/fuzz/fuzzer.ts';
import { addTallies, NO_AUDITS, NO_RUNS, tallyOf, type Tally } from '#checks/fuzz/tally.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Subject } from './cluster.ts';
import { confirm } from './confirm.ts';
import { repairAll } from './faults.ts';
import { Search } from './search.ts';
import { STYLES } from './styles.ts';

/** A seed begins no further run after this many events. */
const SEED_EVENTS = 20_000;
/** An audit can be many times as long as its run, so runs are audited only while audits have less than this share of the events. */
const AUDIT_SHARE = 0.25;

export class DeepFuzzer implements SeedSearch {
  readonly fired = new Set<string>();
  tally: Tally = NO_RUNS;
  seed: number;
  last = Infinity;
  private readonly subject: Subject;
  private readonly step: number;
  private current: Generator<void, FoundViolation | null> | null = null;

  /** `tests` must have `deep`. Of a shape, only the settings apply. */
  constructor(
    plugin: ProtocolPlugin,
    tests: RandomTests,
    { off, from, step, shape }: Omit<FuzzerOptions, 'properties'>,
  ) {
    this.subject = { plugin, tests, off, settings: shape?.settings };
    this.seed = from;
    this.step = step;
  }

  /** Like `Fuzzer.advance`, but it stops only between runs. */
  advance(events: number): FoundViolation | null {
    for (const end = this.tally.events + events; this.tally.events < end && this.seed <= this.last;) {
      const { done, value } = (this.current ??= this.searchSeed(this.seed)).next();
      if (!done) continue;
      this.current = null;
      this.seed += this.step;
      if (value !== null) return value;
    }
    return null;
  }

  private *searchSeed(seed: number): Generator<void, FoundViolation | null> {
    const search = new Search(this.subject, seed, this.fired);
    const before = this.tally;
    let auditEvents = 0;
    for (;;) {
      for (const walk of STYLES[(seed - 1) % STYLES.length]!(search)) {
        const { run, cluster } = walk;
        const began = search.events;
        const isAudited = auditEvents < AUDIT_SHARE * began;
        if (isAudited && cluster.calmBeforeAudit !== undefined) {
          repairAll(walk);
          walk.wait(Infinity, cluster.calmBeforeAudit);
        }
        const outcome = run.finish(walk.time, isAudited);
        search.events += Math.max(0, outcome.events - walk.world.seq);
        search.millis += outcome.now - walk.world.now;
        if (isAudited) auditEvents += search.events - began;
        const isUnworkable =
          outcome.violation?.property === AUDIT &&
          isDueToSettings(cluster.plugin, cluster.scenario, this.subject.settings, cluster.audit!);
        const own = tallyOf(outcome, isUnworkable ? 'settings' : run.auditObstacle);
        this.tally = {
          ...addTallies(this.tally, isAudited ? own : { ...own, audit: NO_AUDITS }),
          events: before.events + search.events,
          millis: before.millis + search.millis,
        };
        const found = outcome.violation === null || isUnworkable ? null : confirm(walk);
        if (found !== null) return { seed, ...found };
        if (search.events >= SEED_EVENTS) return null;
        yield;
      }
    }
  }
}
