/** The state of every property, and the outcome, at one event of a branch. */
import { guaranteeOf, upcoming, type Branch } from '#app/run/branch.ts';
import { lostValue } from '#checks/lost-writes.ts';
import { brokenAssumption, NODE_THREW, PROMISES, type Verdict } from '#checks/properties.ts';
import { propertiesWithoutCase } from '#checks/relevance.ts';
import { propertyResults, worstState, type HistoryResult, type PropertyResult } from '#checks/property-states.ts';
import { checkSilence } from '#checks/silence.ts';
import type { Language } from '#model/language.ts';
import type { Property, PropertyState } from '#model/property.ts';
import { MOST_OPERATIONS } from '#app/run/checkers/guarantee.ts';
import { describeOutcome, type RunOutcome } from './outcome.ts';
import { lostAt, verdictAt } from './verdict.ts';

export function outcomeAt(branch: Branch, seq: number, language: Language): RunOutcome {
  return describeOutcome(branch.plugin, language, resultsAt(branch, seq));
}

export function worstStateAt(runs: readonly { readonly branch: Branch; readonly cursor: number }[]): PropertyState {
  return worstState(runs.flatMap(({ branch, cursor }) => resultsAt(branch, cursor)));
}

export function resultsAt(branch: Branch, seq: number): readonly PropertyResult[] {
  const { plugin, scenario, checkStates, moments } = branch;
  const { state, wrong, returned, unchecked } = verdictAt(branch, seq);
  const command = branch.monitors[seq]?.wrong?.command;
  const keys = command === undefined ? undefined : plugin.spec?.touches?.(command);
  const linearizable: HistoryResult =
    wrong === null
      ? state === 'holds'
        ? null
        : 'unknown'
      : { property: PROMISES.linearizable, seq: wrong.seq, params: {}, keys };
  const lostWrites = lostAt(branch, seq);
  const { world } = moments[seq]!;
  const isSilent = seq === moments.length - 1 && upcoming(branch) === null;
  return propertyResults(plugin, scenario, {
    checkState: isSilent ? checkSilence(plugin, scenario, checkStates[seq]!, world) : checkStates[seq]!,
    world,
    untried: [
      ...untriedAt(branch, seq),
      ...(returned === 0 && unchecked === null && state === 'holds' ? Object.values(PROMISES) : []),
    ],
    undecided: [],
    others: plugin.protocol.attached === undefined ? nodeErrors(branch, seq) : [],
    linearizable,
    guaranteed: guaranteedAt(branch, seq, linearizable),
    lostWrites,
    lostValue: lostValue(branch.writes[seq]!, lostWrites[0]),
  });
}

/** An attached program that exits is reported by a property of its plugin instead. */
function nodeErrors({ moments }: Branch, seq: number): readonly Verdict[] {
  const failed = Object.entries(moments[seq]!.world.nodes).find(([, { error }]) => error !== null);
  if (failed === undefined) return [];
  const [node, { error }] = failed;
  let since = seq;
  while (since > 0 && moments[since - 1]!.world.nodes[node]?.error === error) since -= 1;
  return [{ property: NODE_THREW, seq: since, params: { node, error } }];
}

function guaranteedAt(branch: Branch, seq: number, linearizable: HistoryResult): HistoryResult {
  const guarantee = guaranteeOf(branch);
  if (guarantee !== 'sequential') return guarantee === 'linearizable' ? linearizable : null;
  const property = PROMISES.sequential;
  const violatedAt = branch.promises[seq]!;
  if (violatedAt !== null) return { property, seq: violatedAt, params: {} };
  // A linearizable history is sequentially consistent. For any other, see `needsCheck`.
  const wasChecked =
    branch.monitors[seq] !== null &&
    branch.histories[seq]!.operations.length <= MOST_OPERATIONS &&
    brokenAssumption(branch.checkStates[seq]!, property, seq) === null;
  return linearizable === null || wasChecked ? null : 'unknown';
}

/** For each event that has been looked at, the properties that had nothing to check up to it. Filled on demand. */
const untried = new WeakMap<Branch['moments'], (readonly Property[])[]>();

export function untriedAt({ plugin, moments, checkStates, origin }: Branch, seq: number): readonly string[] {
  const column = untried.get(moments) ?? [
    plugin.properties.filter(({ kind, name }) => kind === 'always' && (origin?.untried.includes(name) ?? true)),
  ];
  untried.set(moments, column);
  for (let at = column.length; at <= seq; at++)
    column.push(
      propertiesWithoutCase(
        column[at - 1]!,
        moments[at]!,
        moments[at - 1]!.world,
        checkStates[at]!,
        checkStates[at - 1]!,
      ),
    );
  return column[seq]!.map(({ name }) => name);
}
