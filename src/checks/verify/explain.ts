/** Adds to a failure what its run shows: the operation with a wrong result, and for the Raft track a diagnosis. */
import { NODE_THREW, PROMISES } from '#checks/properties.ts';
import { replay } from '#kernel/replay.ts';
import type { Choice } from '#model/choice.ts';
import type { OwnPlugin, Test, TestFailure } from '#model/own-tests.ts';
import type { Params } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { diagnose, mayBeUnsafe, mayStall } from './raft/diagnose.ts';

/** A run that is not linearizable ends with the first response that no order explains. */
function lastOperation(plugin: OwnPlugin, moments: readonly Moment[]): Params {
  const { effects, node } = moments.at(-1)!;
  const reply = effects.find((effect) => effect.type === 'reply');
  if (reply?.outcome !== 'ok') return {};
  const calls = moments.flatMap((moment) => moment.effects.filter((effect) => effect.type === 'invoke'));
  const { command } = calls.find(({ op }) => op === reply.op)!;
  return { client: node, command: plugin.commands.print(command), result: JSON.stringify(reply.result) };
}

const isTorn = (choice: Choice | null): boolean => choice !== null && 'cut' in choice;

function tearIn(moments: readonly Moment[]): Pick<TestFailure, 'tear'> {
  const moment = moments.findLast(({ choice, refused }) => isTorn(choice) && refused === null);
  const last = moment?.effects.findLast((effect) => effect.type === 'send' || effect.type === 'persist');
  if (moment === undefined || last === undefined) return {};
  const call =
    last.type === 'send' ? `send(${last.to}, ${(last.message as { readonly type: string }).type})` : 'persist()';
  return { tear: [moment.node!, moment.world.now, call] };
}

export function explainFailure(plugin: OwnPlugin, { track }: Pick<Test, 'track'>, failure: TestFailure): TestFailure {
  const { kind, property, params, trace } = failure;
  const isWrongResult = property === PROMISES.linearizable;
  // An exception and a flood of messages explain themselves, and replaying them can take long.
  const isPlain = property === NODE_THREW || property === 'NoFlood' || kind === 'too-long';
  const needsDiagnosis = track !== undefined && failure.diagnosis === undefined && !isPlain;
  const torn =
    !isPlain && (trace?.script.some((line) => isTorn(line[2])) || trace?.scenario.plan.some((line) => isTorn(line[1])));
  if (trace === null || !(isWrongResult || needsDiagnosis || torn)) return failure;
  const moments = replay(plugin.protocol, trace);
  const isWanted = kind === 'goal' || property === 'Progress' ? mayStall : mayBeUnsafe;
  return {
    ...failure,
    ...(torn && track === undefined && tearIn(moments)),
    ...(isWrongResult && { params: { ...params, ...lastOperation(plugin, moments) } }),
    ...(needsDiagnosis && { diagnosis: diagnose(plugin, trace.scenario, moments, isWanted) }),
  };
}
