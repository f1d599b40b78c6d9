/**
 * Defines when each condition holds. Events come from `goals.ts`, and a state holds from the event that starts it until
 * it ends.
 */
import { items } from '#base/sequence.ts';
import type { History, Operation } from '#checks/history.ts';
import { contains } from '#checks/lost-writes.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { isOwnPlugin } from '#model/own-tests.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import { parseStart, print } from '#model/text.ts';
import { linkId, type NodeRecord } from '#model/world.ts';
import { goalTest, textOf } from './goals.ts';
import type { CheckedRun } from '#checks/checked-run.ts';
import { serversIn } from '#model/servers.ts';
import { actionKind, actionsBetween } from './actions.ts';
import { goalError } from './syntax/errors.ts';
import { compares, listedActions, type Condition, type ConditionKind } from './syntax/forms.ts';

/** Whether something holds at a moment. It is called once per moment and in order, so it may keep state. */
export type Holds = (seq: number) => boolean;

type Meaning = (condition: Condition, run: CheckedRun, from: number) => Holds;

/** The event that led to `from` happened before the goal was set. */
const event: Meaning = ({ text }, { moments, checkStates }, from) => {
  const test = goalTest(text);
  return (seq) =>
    seq > from && test({ moment: moments[seq]!, was: moments[seq - 1]!.world, checkState: checkStates[seq]! });
};

const status: Meaning = ({ kind, node, servers }, run) => {
  // A node that has not started yet does not count as down.
  const has = (record: NodeRecord | undefined) => record?.status === kind && record.boots > 0;
  return (seq) =>
    node === undefined ? isEnough(countServers(run, seq, has), servers) : has(run.moments[seq]!.world.nodes[node]);
};

export const MEANINGS: { readonly [kind in ConditionKind]: Meaning } = {
  note: event,
  asks: event,
  reply: event,
  decides: event,
  mend: event,
  time: event,
  event,
  does: (condition, run, from) =>
    event({ ...condition, text: `does ${print(parseStart(condition.choice!))}` }, run, from),
  up: status,
  down: status,
  cut:
    ({ node, peer }, { moments }) =>
    (seq) =>
      moments[seq]!.world.links[linkId(node!, peer!)]?.cut === true,
  leads(condition, run, from) {
    const begins = event(condition, run, from);
    const candidatesAt = (seq: number) =>
      condition.node === undefined ? serversIn(run.moments[seq]!.world, run.scenario) : [condition.node];
    return (seq) => begins(seq) || epochsLed(run, seq, candidatesAt(seq)).length > 0;
  },
  leaders:
    ({ servers, sameEpoch }, run) =>
    (seq) => {
      const epochs = epochsLed(run, seq, serversIn(run.moments[seq]!.world, run.scenario));
      const counts =
        sameEpoch === undefined
          ? [epochs.length]
          : epochs.map((epoch) => epochs.filter((other) => other === epoch).length);
      return isEnough(Math.max(0, ...counts), servers);
    },
  broken:
    ({ law: property }, run) =>
    (seq) =>
      run.checkStates[seq]!.violated.some((verdict) => verdict.property === property),
  seen:
    ({ law: property }, run) =>
    (seq) =>
      run.checkStates[seq]!.sighted.some((verdict) => verdict.property === property),
  calm: (_, run) => (seq) => run.checkStates[seq]!.violated.length === 0 && run.promises[seq] === null,
  wrong:
    ({ op }, { monitors }) =>
    (seq) => {
      const wrong = monitors[seq]?.wrong ?? null;
      return wrong !== null && (op === undefined || wrong.op === op);
    },
  stored:
    ({ value, servers }, run) =>
    (seq) =>
      isEnough(
        countServers(run, seq, (record) => contains(diskOf(run, record), value!)),
        servers,
      ),
  off:
    ({ rule }, { scenario }) =>
    () =>
      scenario.off.includes(rule!),
  set({ setting, value }, { plugin, scenario }) {
    const isSet = textOf(completeSettings(plugin.protocol, scenario.config)[setting!]) === value;
    return () => isSet;
  },
  hand(condition, run, from) {
    const listed = listedActions(condition);
    return (seq) => {
      const actions = actionsBetween(run, from, seq);
      if (condition.filter === undefined) return compares(condition, actions.length);
      return actions.every((action) => listed.includes(actionKind(action)) === (condition.filter === 'only'));
    };
  },
  any(condition, { histories }) {
    let known: History | undefined;
    let holds = false;
    return (seq) => {
      if (histories[seq] === known) return holds;
      known = histories[seq]!;
      holds = items(known.operations).some((operation) => describes(condition, operation));
      return holds;
    };
  },
  moved() {
    throw goalError((strings) => strings.onlyPlacement);
  },
};

/** The disk of a user's protocol is JSON text, which has to be parsed. */
function diskOf({ plugin }: CheckedRun, record: NodeRecord): unknown {
  return isOwnPlugin(plugin) ? plugin.fieldsOf({ ...record, state: null }) : record.durable;
}

/** A number in a condition is a minimum, except that 0 means exactly none. */
function isEnough(count: number, wanted: string | undefined): boolean {
  return Number(wanted) === 0 ? count === 0 : count >= Number(wanted);
}

function countServers({ scenario, moments }: CheckedRun, seq: number, has: (record: NodeRecord) => boolean): number {
  const { world } = moments[seq]!;
  return serversIn(world, scenario).filter((id) => has(world.nodes[id]!)).length;
}

/** The epochs of those of these nodes that consider themselves leader, including paused ones. */
function epochsLed({ plugin, moments }: CheckedRun, seq: number, nodes: readonly NodeId[]): readonly number[] {
  return nodes.flatMap((id) => {
    const state = moments[seq]!.world.nodes[id]?.state ?? null;
    return state === null ? [] : (plugin.protocol.leads(state) ?? []);
  });
}

function describes({ op, open, outcome, value, number }: Condition, { op: name, returned }: Operation): boolean {
  if (op !== undefined && op !== name) return false;
  if (returned === null) return (open ?? outcome) === 'open';
  const { result } = returned;
  if (number !== undefined) return returned.outcome === 'ok' && isEnough([result ?? []].flat().length, number);
  return returned.outcome === outcome && (value === undefined || spellings(result).includes(value));
}

/** A result as the page shows it, and as JSON. */
function spellings(result: Plain): readonly string[] {
  return [resultText(result), JSON.stringify(result)];
}
