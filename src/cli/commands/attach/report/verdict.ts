/** What came of a run of attached programs. */
import { valueTrail } from '#app/attach/value-trail.ts';
import type { Branch } from '#app/run/branch.ts';
import { propertyTitle, violationText } from '#app/explore/property-strings.ts';
import { canonical } from '#base/fingerprint.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { items } from '#base/sequence.ts';
import { PROMISES, type Verdict } from '#checks/properties.ts';
import type { WrongOperation } from '#checks/monitor.ts';
import { clientHistory, checkRunInSlices } from '#checks/whole-run.ts';
import { checkingIsolation } from '#checks/transactions/run.ts';
import type { Plain } from '#model/protocol.ts';
import { figuresOf, unreadPrograms, type Observed } from '#protocols/attached/verify/observer.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { Request } from '#protocols/attached/node/requests.ts';
import { figureTexts } from '#protocols/attached/view/workload-panels.ts';
import { attachedStrings } from '#protocols/attached/strings/strings.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

export interface RunVerdict {
  /** undecided: too little was answered to check by, or a limit was reached first. */
  readonly state: 'pass' | 'fail' | 'undecided';
  /** What broke first, and in which event. */
  readonly violated: { readonly property: string; readonly seq: number } | null;
  /** For people: the verdict, the operation that is wrong, where a lost value went, the figures. */
  readonly lines: readonly string[];
  /** The same for `--json`. */
  readonly document: object;
}

const strings = cli.attach.workloads;

const INDENT = '  ';

/** Where the monitor has given up: some seconds, unless it is decided sooner. */
const CONFIGURATIONS = 1_000_000;

/** Of these a short run has so few that a fault may hit all: that none succeeded counts only from `ENOUGH` on. */
const RARE = ['cas', 'commit_offsets', 'list_committed_offsets'];
const ENOUGH = 3;

export async function verdictOf(branch: Branch): Promise<RunVerdict> {
  const { plugin, checkStates, histories, moments } = branch;
  const observed = checkStates.at(-1)!.observed as Observed;
  const order = linearizabilityOf(branch);
  const isolation = runToEnd(checkingIsolation(plugin, histories.at(-1)!, LANGUAGE));
  const violations = [...checkStates.at(-1)!.violated, order.violated ?? [], isolation?.violated ?? []]
    .flat()
    .filter(({ property }, at, all) => all.findIndex((other) => other.property === property) === at)
    .sort((a, b) => a.seq - b.seq);
  const [first] = violations;
  const why =
    first === undefined ? (whyUndecided(branch, observed) ?? order.unknown ?? isolation?.unknown ?? null) : null;
  const state = first !== undefined ? 'fail' : why === null ? 'pass' : 'undecided';
  const properties = [
    ...(plugin.spec === null ? [] : [PROMISES.linearizable]),
    ...plugin.properties.map(({ name }) => name),
  ];
  const remarks = remarksOn(branch, observed, state === 'undecided');
  const figures = figuresOf(observed);
  const head =
    why === null
      ? strings.pass(properties.map((property) => propertyTitle(plugin, LANGUAGE, property)))
      : strings.undecided(why);
  return {
    state,
    violated: first === undefined ? null : { property: first.property, seq: first.seq },
    lines: [
      ...(first === undefined ? [head] : violations.flatMap((violation) => linesOf(branch, violation))),
      ...remarks.map((remark) => INDENT + remark),
      ...figureTexts(figures, attachedStrings[LANGUAGE]).map(([name, value]) => `${INDENT}${name}: ${value}`),
    ],
    document: {
      state,
      workload: observed.workload,
      undecided: why,
      laws: properties,
      violations: violations.map((violation) => ({
        law: violation.property,
        event: violation.seq,
        at: moments[violation.seq]!.world.now,
        operation: violation.params['op'] ?? violation.params['T1'] ?? null,
        text: textOf(branch, violation),
        trail: valueTrail(branch, violation, LANGUAGE)?.lines.map(({ text }) => text) ?? [],
      })),
      remarks,
      figures,
    },
  };
}

/** For the moment in which something has just broken: the lines that say what. */
export function violationLines(branch: Branch, seq: number): readonly string[] {
  const wrong = branch.monitors[seq]?.wrong;
  return [...branch.checkStates[seq]!.violated, ...(wrong == null ? [] : [notLinearizable(branch, wrong)])]
    .filter((violation) => violation.seq === seq)
    .flatMap((violation) => linesOf(branch, violation));
}

function linesOf(branch: Branch, violation: Verdict): readonly string[] {
  const { property, seq } = violation;
  const trail = valueTrail(branch, violation, LANGUAGE);
  return [
    strings.fail(propertyTitle(branch.plugin, LANGUAGE, property), seq, branch.moments[seq]!.world.now),
    INDENT + textOf(branch, violation),
    ...(trail === null ? [] : [`${INDENT}${trail.title}:`, ...trail.lines.map(({ text }) => INDENT + INDENT + text)]),
  ];
}

function textOf({ plugin }: Branch, { property, params }: Verdict): string {
  return property === PROMISES.linearizable
    ? String(params['text'])
    : violationText(plugin, LANGUAGE, property, params);
}

/** By the monitor, or by the checker of whole runs where that has given up. */
function linearizabilityOf(branch: Branch): { readonly violated?: Verdict; readonly unknown?: string } {
  const { plugin, scenario, monitors, moments } = branch;
  const { wrong = null, lost = null } = monitors.at(-1) ?? {};
  if (wrong !== null) return { violated: notLinearizable(branch, wrong) };
  if (lost === null) return {};
  const { events, seqs } = clientHistory(plugin.spec!, moments);
  const checkResult = runToEnd(checkRunInSlices(plugin.spec!, scenario.disks, events, CONFIGURATIONS));
  if (checkResult.verdict !== false) return checkResult.verdict === true ? {} : { unknown: strings.why.tooManyOrders };
  const { op, event, states } = checkResult;
  const command = events.find(({ process }) => process === op)!.value;
  const found = { op, seq: seqs[event]!, command, result: events[event]!.value, refused: false, states };
  return { violated: notLinearizable(branch, found) };
}

function notLinearizable({ plugin }: Branch, { op, seq, command, result, refused, states }: WrongOperation): Verdict {
  const { body, server } = command as Request & { readonly server: string };
  const asked = plugin.commands.print(command);
  const said = (one: Plain) => strings.result(body['type'] as string, printJson(one));
  const possible = states.map((state) => plugin.spec!.apply(state, command)[1]);
  const instead = [...new Set(possible.filter((one) => canonical(one) !== canonical(result)).map(said))];
  const text = refused
    ? strings.refusedButSeen(op, asked, server)
    : strings.notLinearizable(op, asked, server, said(result), instead);
  return { property: PROMISES.linearizable, seq, params: { op, text } };
}

/** Properties that hold say nothing about a program that has not done its work. */
function whyUndecided({ histories }: Branch, observed: Observed): string | null {
  const { tally, malformed, availability } = observed;
  const operations = items(histories.at(-1)!.operations);
  if (operations.length === 0) return strings.why.nothingAsked;
  const isAnswered =
    malformed !== null || operations.some(({ returned }) => returned?.outcome === 'ok' || returned?.result != null);
  if (!isAnswered) return strings.why.nothingAnswered;
  if (tally.ok === 0) return tally.begun === 0 ? strings.why.nothingAsked : strings.why.nothingSucceeded;
  for (const [type, { ok, fail, unknown }] of Object.entries(tally.types)) {
    const enough = RARE.includes(type) && malformed === null ? ENOUGH : 1;
    if (ok === 0 && fail + unknown >= enough) return strings.why.neverSucceeded(type, fail + unknown);
  }
  const unread = unreadPrograms(observed);
  if (unread.length > 0) return strings.why.notRead(unread);
  return tally.ok * 100 < availability * (tally.ok + tally.fail + tally.unknown) ? strings.why.shareNotChecked : null;
}

/** Malformed replies; and where nothing is decided, the first error, which mostly says why. */
function remarksOn({ histories }: Branch, { malformed }: Observed, isUndecided: boolean): readonly string[] {
  const remarks: string[] = [];
  if (malformed !== null) {
    const { text } = attachedStrings[LANGUAGE].notes['malformed-reply'](malformed.first, malformed.first.from);
    remarks.push(strings.malformed(malformed.count, text));
  }
  const refused = items(histories.at(-1)!.operations).find(
    ({ returned }) => returned !== null && returned.outcome !== 'ok' && returned.result !== null,
  );
  if (isUndecided && refused !== undefined)
    remarks.push(strings.firstError(refused.op, printJson(refused.returned!.result).slice(0, 200)));
  return remarks;
}
