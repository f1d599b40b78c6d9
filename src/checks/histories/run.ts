/**
 * Converts a run to a history as Jepsen would record it. Clients become processes, commands become `f`, `key` and
 * `value`, and faults become nemesis events.
 */
import { concerns } from '#checks/monitor.ts';
import { clientsIn } from '#model/clients.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Spec } from '#model/spec.ts';
import type { NodeId, OpId, Outcome, Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { NEMESIS, type EventType, type Fields, type HistoryEvent, type ReadEvents } from './event.ts';
import { faultsIn } from './faults.ts';

/** A moment and the world before it. */
export interface Transition {
  readonly moment: Moment;
  readonly was: World;
}

const NANOSECONDS = 1_000_000;

/** The history of a run, without administrative commands. */
export function historyOf(
  plugin: Checkable,
  scenario: Scenario,
  steps: readonly Transition[],
): readonly HistoryEvent[] {
  const events = runEvents(plugin, scenario, steps);
  return plugin.exported === undefined ? events.map(({ event }) => event) : inOwnWords(events, plugin.exported);
}

/** See `ProtocolPlugin.exported`. */
function inOwnWords(
  all: readonly RunEvent[],
  exported: NonNullable<ProtocolPlugin['exported']>,
): readonly HistoryEvent[] {
  const leftOut = new Set<Begun>();
  const finals = finalReadsOf(all, exported);
  const events = all.map(({ event, operation }) => {
    if (operation === undefined) return event;
    const { begun, outcome, result } = operation;
    const said = exported(begun.command, outcome, result);
    if (said === null) leftOut.add(begun);
    const { hasFailed = false, closing: _, ...strings } = said ?? {};
    const { index, time, process } = event;
    return {
      index,
      time,
      process,
      type: hasFailed ? 'fail' : outcome === null ? 'invoke' : TYPES[outcome],
      ...strings,
      ...(finals.has(begun) ? { final: true } : {}),
    };
  }) as readonly HistoryEvent[];
  return events
    .filter((_, at) => !leftOut.has(all[at]!.operation?.begun as Begun))
    .map((event, index) => ({ ...event, index }));
}

/** The final reads or, if probes made them unnecessary, the last probe of each server. */
function finalReadsOf(all: readonly RunEvent[], exported: NonNullable<ProtocolPlugin['exported']>): ReadonlySet<Begun> {
  const finals = new Set<Begun>();
  const lastProbes = new Map<string, Begun>();
  for (const { operation } of all) {
    const closing = operation?.outcome === null ? exported(operation.begun.command, null, null)?.closing : undefined;
    if (closing?.kind === 'final') finals.add(operation!.begun);
    else if (closing !== undefined) lastProbes.set(closing.server, operation!.begun);
  }
  return finals.size > 0 ? finals : new Set(lastProbes.values());
}

const CONVERGENT_MODELS: { readonly [workload: string]: string } = {
  broadcast: 'set',
  'g-set': 'set',
  'g-counter': 'counter',
  'pn-counter': 'counter',
};

/** The model and consistency with which `check` tests what the lab tested in a run of attached programs. */
export function checkOf(plugin: ProtocolPlugin, { config }: Scenario): NonNullable<ReadEvents['defaults']> {
  const { isolation } = plugin.properties.find((property) => property.isolation !== undefined) ?? {};
  if (isolation !== undefined) return { model: isolation.workload, consistency: isolation.model };
  if (plugin.protocol.attached === undefined) return {};
  if (plugin.spec !== null) return { model: 'cas-register-strict' };
  const model = CONVERGENT_MODELS[String(config['workload'])];
  return model === undefined ? {} : { model, consistency: 'convergent' };
}

/**
 * The same events for a checker that uses the plugin's own specification. `value` is the command in a call and the
 * result in a return.
 */
export function operationsAsked(
  plugin: Checkable,
  scenario: Scenario,
  steps: readonly Transition[],
): readonly HistoryEvent[] {
  return runEvents(plugin, scenario, steps).map(({ event: { key: _, error: __, ...event }, exactly }) => ({
    ...event,
    ...exactly,
  }));
}

type Checkable = Pick<ProtocolPlugin, 'spec' | 'exported'>;

interface RunEvent {
  readonly event: HistoryEvent;
  /** The operation's type and value before conversion. */
  readonly exactly?: Pick<HistoryEvent, 'type' | 'value'>;
  /** The operation as it appears in the run. `outcome` is null for a call. */
  readonly operation?: { readonly begun: Begun; readonly outcome: Outcome | null; readonly result: Plain };
}

function runEvents({ spec }: Checkable, scenario: Scenario, steps: readonly Transition[]): readonly RunEvent[] {
  const all: RunEvent[] = [];
  const last = steps.at(-1)?.moment.world;
  const processes = new Processes(last === undefined ? scenario.clients : clientsIn(last, scenario));
  for (const { moment, was } of steps) {
    const time = moment.world.now * NANOSECONDS;
    const add = (event: Omit<HistoryEvent, 'index' | 'time'>, more?: Omit<RunEvent, 'event'>): void => {
      all.push({ event: { index: all.length, time, ...event }, ...more });
    };
    for (const { f, value, done } of faultsIn(scenario, moment, was)) {
      add({ process: NEMESIS, type: 'info', f, value });
      add({ process: NEMESIS, type: 'info', f, value: done });
    }
    for (const effect of moment.effects) {
      if (effect.type === 'invoke' && (spec === null || concerns(spec, effect.command))) {
        const { op, command } = effect;
        const begun = processes.begin(moment.node!, op, command);
        add(
          { process: begun.process, type: 'invoke', ...askedBy(spec, command) },
          { exactly: { type: 'invoke', value: command }, operation: { begun, outcome: null, result: null } },
        );
      } else if (effect.type === 'reply') {
        const { op, outcome, result } = effect;
        const begun = processes.end(moment.node!, op, outcome);
        if (begun !== null)
          add(
            { process: begun.process, ...answered(spec, begun.command, outcome, result) },
            {
              exactly: { type: TYPES[outcome], value: outcome === 'ok' ? result : begun.command },
              operation: { begun, outcome, result },
            },
          );
      }
    }
  }
  return all;
}

const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const satisfies {
  readonly [outcome in Outcome]: EventType;
};

interface Begun {
  readonly process: number;
  readonly command: Plain;
}

/**
 * Client n is process n. A process has one operation at a time and is retired after an unknown outcome. As in Jepsen,
 * its client then continues as a new process whose number is higher by the number of clients.
 */
class Processes {
  private readonly clients: readonly NodeId[];
  private readonly current = new Map<NodeId, number>();
  private readonly open = new Map<OpId, Begun>();

  constructor(clients: readonly NodeId[]) {
    this.clients = clients;
  }

  begin(client: NodeId, op: OpId, command: Plain): Begun {
    const known = this.current.get(client) ?? this.clients.indexOf(client);
    const busy = [...this.open.values()].some(({ process }) => process === known);
    const process = busy ? known + this.clients.length : known;
    this.current.set(client, process);
    const begun = { process, command };
    this.open.set(op, begun);
    return begun;
  }

  /** Returns null if the operation is not part of the history. */
  end(client: NodeId, op: OpId, outcome: Outcome): Begun | null {
    const begun = this.open.get(op) ?? null;
    this.open.delete(op);
    if (begun !== null && outcome === 'unknown' && this.current.get(client) === begun.process)
      this.current.set(client, begun.process + this.clients.length);
    return begun;
  }
}

type Asked = Pick<HistoryEvent, 'f' | 'value' | 'key'>;

/**
 * Converts `{ op, key, value }`, `{ op, key, old, new }` or `{ op, ops }` to Jepsen's form. The read mode is left out.
 */
function askedBy(spec: Spec | null, command: Plain): Asked {
  if (spec?.exported !== undefined) return spec.exported(command);
  if (command === null || typeof command !== 'object' || Array.isArray(command))
    return { f: nameOf(command), value: command };
  const { key, value, old, new: next, ops } = command as Fields;
  const said = Array.isArray(ops)
    ? microOperations(ops, {})
    : old !== undefined && next !== undefined
      ? [old, next]
      : (value ?? null);
  return { f: nameOf(command), value: said, ...(key === undefined ? {} : { key }) };
}

function nameOf(command: Plain): string {
  return command !== null && typeof command === 'object' && 'op' in command ? String(command['op']) : 'apply';
}

/** Converts a completion. A read's value is its result, and a compare-and-set that did not match is a failure. */
function answered(
  spec: Spec | null,
  command: Plain,
  outcome: Outcome,
  result: Plain,
): Asked & { readonly type: EventType; readonly error?: Plain } {
  const asked = askedBy(spec, command);
  if (outcome === 'unknown') return { ...asked, type: 'info', error: 'timed-out' };
  if (outcome === 'fail') return { ...asked, type: 'fail' };
  if (spec?.exported !== undefined) return { ...asked, type: 'ok', value: result };
  if (asked.f === 'txn')
    return {
      ...asked,
      type: 'ok',
      value: microOperations((command as { readonly ops: readonly Plain[] }).ops, (result ?? {}) as Fields),
    };
  if (asked.value !== null && typeof result === 'boolean')
    return result ? { ...asked, type: 'ok' } : { ...asked, type: 'fail', error: 'mismatch' };
  return { ...asked, type: 'ok', value: result ?? asked.value };
}

const MICRO: { readonly [op: string]: string } = { get: 'r', put: 'w' };

/**
 * Converts steps to Elle's rw-register form, such as `["r", "x", "1"]` and `["w", "x", "2"]`. Steps that Elle does not
 * know keep their names. The result has only the last read of each key, so earlier reads are left out.
 */
function microOperations(ops: readonly Plain[], reads: Fields): Plain {
  const steps = ops as readonly Fields[];
  const kept = steps.filter(
    ({ op, key }, at) =>
      op !== 'get' || !steps.slice(at + 1).some((later) => later['op'] === 'get' && later['key'] === key),
  );
  return kept.map(({ op, key, value, amount }) => [
    MICRO[String(op)] ?? op!,
    key ?? null,
    op === 'get' ? (reads[String(key)] ?? null) : (value ?? amount ?? null),
  ]);
}
