/** Records the clients' history during a run and checks it at the end. */
import type { HistoryEvent } from '#checks/histories/event.ts';
import { check } from '#checks/linearizability/check.ts';
import { specModel } from '#checks/linearizability/spec-model.ts';
import { checkConsistency } from '#checks/linearizability/weaker.ts';
import { PROMISES, type HistoryPromise, type Verdict } from '#checks/properties.ts';
import { concerns } from '#checks/monitor.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { isStartKnown, type Guarantee, type Spec } from '#model/spec.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';

/** The number of configurations to try before the result is 'unknown'. This takes a few tens of milliseconds. */
const CONFIGURATIONS = { linearizable: 20_000, sequential: 2_000 } as const satisfies {
  readonly [promise in HistoryPromise]: number;
};

const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const;

export class Clients {
  /** Whether `wrong` had a guarantee to check, and finished within its budget. */
  isDecided = false;
  private readonly spec: Spec;
  /** The guarantee to check, or null if there is none. */
  private readonly promise: Guarantee | null;
  private readonly disks: Scenario['disks'];
  private events: HistoryEvent[] = [];
  /** The moment of each event. */
  private seqs: number[] = [];
  private open = new Map<OpId, string>();
  /**
   * The number of process ids that each client has used. After an operation with an unknown outcome, it continues under
   * a new id.
   */
  private lives = new Map<NodeId, number>();

  private constructor(spec: Spec, promise: Guarantee | null, disks: Scenario['disks']) {
    this.spec = spec;
    this.promise = promise;
    this.disks = disks;
  }

  /**
   * Returns null if the history cannot be checked, because there is no spec or the starting disks do not determine the
   * initial state.
   */
  static of(plugin: ProtocolPlugin, scenario: Scenario): Clients | null {
    const { spec } = plugin;
    if (spec === null || !isStartKnown(spec, scenario.disks)) return null;
    return new Clients(spec, plugin.guarantee(scenario), scenario.disks);
  }

  copy(): Clients {
    const copy = new Clients(this.spec, this.promise, this.disks);
    copy.events = [...this.events];
    copy.seqs = [...this.seqs];
    copy.open = new Map(this.open);
    copy.lives = new Map(this.lives);
    return copy;
  }

  see({ effects, node, world: { seq } }: Moment): void {
    for (const effect of effects) {
      if (effect.type === 'invoke' && concerns(this.spec, effect.command)) {
        // A client that crashed may have left an operation open.
        for (const [op, process] of this.open) if (process.startsWith(`${node}/`)) this.end(node!, op);
        const process = `${node}/${this.lives.get(node!) ?? 0}`;
        this.open.set(effect.op, process);
        this.record(process, 'invoke', effect.command, seq);
      } else if (effect.type === 'reply') {
        const process = this.open.get(effect.op);
        if (process === undefined) continue; // Not an operation on the data, or never invoked. The client's own property reports the latter.
        this.record(process, TYPES[effect.outcome], effect.result, seq);
        if (effect.outcome === 'unknown') this.end(node!, effect.op);
        else this.open.delete(effect.op);
      }
    }
  }

  /** The first operation that violates the guarantee, or null if none was found within the budget. */
  wrong(): Verdict | null {
    const { promise } = this;
    const verdict = promise === null || promise === 'convergent' ? 'unknown' : this.verdict(promise);
    this.isDecided = verdict !== 'unknown';
    return verdict === 'unknown' ? null : verdict;
  }

  /** Checks any guarantee. Returns 'unknown' if it cannot be decided within this many configurations. */
  verdict(promise: HistoryPromise, configurations: number = CONFIGURATIONS[promise]): Verdict | 'unknown' | null {
    const model = specModel(this.spec, this.spec.given?.(this.disks) ?? this.spec.initial);
    const budget = { configurations };
    if (promise === 'linearizable') {
      const { verdict, firstBad, operations } = check(this.events, model, budget);
      if (firstBad === null) return verdict === true ? null : 'unknown';
      const { process, value, call, return: end } = operations[firstBad.operation]!;
      return {
        property: PROMISES.linearizable,
        seq: this.seqs[end!]!,
        params: { client: String(process).split('/')[0]!, value },
        keys: this.spec.touches?.(this.events[call]!.value),
      };
    }
    const verdict = checkConsistency(this.events, model, promise, budget);
    if (verdict === 'unknown') return verdict;
    if (verdict) return null;
    // Finds the result that made the history inconsistent, so that a later fault cannot excuse it.
    let [good, bad] = [0, this.events.length];
    while (bad - good > 1) {
      const middle = (good + bad) >> 1;
      if (checkConsistency(this.events.slice(0, middle), model, promise, budget) === false) bad = middle;
      else good = middle;
    }
    return { property: PROMISES[promise], seq: this.seqs[bad - 1]!, params: {} };
  }

  private record(process: string, type: HistoryEvent['type'], value: HistoryEvent['value'], seq: number): void {
    this.events.push({ index: this.events.length, process, type, f: 'asks', value });
    this.seqs.push(seq);
  }

  private end(client: NodeId, op: OpId): void {
    this.open.delete(op);
    this.lives.set(client, (this.lives.get(client) ?? 0) + 1);
  }
}
