/** Keeps the history of a short measured run, and checks that it is linearizable as a key-value store. */
import type { HistoryEvent } from '#checks/histories/event.ts';
import { check } from '#checks/linearizability/check.ts';
import { keyValue } from '#checks/linearizability/models/key-value.ts';
import { LOAD_LIMITS, type Report } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, OpId, Outcome, Plain } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';

/** This takes less than a second. */
const CONFIGURATIONS = 200_000;
const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const;

export class ShortHistory {
  /** Undefined if the plugin exports no history, or once the run has become too long. */
  private exported: ProtocolPlugin['exported'];
  private readonly commands = new Map<OpId, Plain>();
  private readonly events: HistoryEvent[] = [];
  private readonly times: Millis[] = [];
  private operations = 0;

  constructor({ exported }: Pick<ProtocolPlugin, 'exported'>) {
    this.exported = exported;
  }

  add({ effects, world }: Moment): void {
    if (this.exported === undefined) return;
    for (const effect of effects) {
      if (effect.type === 'invoke') {
        this.operations += 1;
        this.commands.set(effect.op, effect.command);
        this.record(effect.op, null, null, world.now);
      } else if (effect.type === 'reply' && this.commands.has(effect.op)) {
        this.record(effect.op, effect.outcome, effect.result, world.now);
        this.commands.delete(effect.op);
      }
    }
    if (this.operations > LOAD_LIMITS.historyRequests) this.exported = undefined;
  }

  /** Each request is a process of its own, because a load generator has many open at once. */
  private record(process: OpId, outcome: Outcome | null, result: Plain, at: Millis): void {
    const operation = this.exported!(this.commands.get(process)!, outcome, result);
    if (operation === null) return;
    const type = outcome ? TYPES[outcome] : 'invoke';
    // Fields that follow a leading spread are added in the engine's runtime.
    this.events.push({ index: this.events.length, process, type, ...operation });
    this.times.push(at);
  }

  check(): Pick<Report, 'linearizability'> {
    if (this.exported === undefined) return {};
    const { verdict, operations, firstBad } = check(this.events, keyValue, { configurations: CONFIGURATIONS });
    const bad = operations[firstBad?.operation ?? -1];
    const [op, at] = [(bad?.process as OpId | undefined) ?? null, this.times[bad?.return ?? -1] ?? null];
    return { linearizability: { verdict, operations: this.operations, op, at } };
  }
}
