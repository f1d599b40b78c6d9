/** What came of a run of attached programs. */
import { valueTrail } from '#app/attach/value-trail.ts';
import type { Branch } from '#app/run/branch.ts';
import { lawTitle, violationText } from '#app/explore/property-strings.ts';
import { canonical } from '#base/fingerprint.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { items } from '#base/sequence.ts';
import { PROMISES, type Verdict } from '#checks/properties.ts';
import type { WrongOperation } from '#checks/monitor.ts';
import { clientHistory, judgeRunInSlices } from '#checks/whole-run.ts';
import { judgingIsolation } from '#checks/transactions/run.ts';
import type { Plain } from '#model/protocol.ts';
import { figuresOf, unreadPrograms, type Observed } from '#protocols/attached/verify/observer.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { Request } from '#protocols/attached/node/requests.ts';
import { figureTexts } from '#protocols/attached/view/workload-panels.ts';
import { attachedWords } from '#protocols/attached/strings/strings.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

export interface RunVerdict {
  /** undecided: too little was answered to judge by, or a limit was reached first. */
  readonly state: 'pass' | 'fail' | 'undecided';
  /** What broke first, and in which event. */
  readonly broken: { readonly law: string; readonly seq: number } | null;
  /** For people: the verdict, the operation that is wrong, where a lost value went, the figures. */
  readonly lines: readonly string[];
  /** The same for `--json`. */
  readonly document: object;
}

const words = cli.attach.workloads;

const INDENT = '  ';

/** Where the monitor has given up: some seconds, unless it is decided sooner. */
const CONFIGURATIONS = 1_000_000;

/** Of these a short run has so few that a fault may hit all: that none succeeded counts only from `ENOUGH` on. */
const RARE = ['cas', 'commit_offsets', 'list_committed_offsets'];
const ENOUGH = 3;

export async function verdictOf(branch: Branch): Promise<RunVerdict> {
  const { exhibit, judgements, histories, moments } = branch;
  const observed = judgements.at(-1)!.observed as Observed;
  const order = linearizabilityOf(branch);
  const isolation = runToEnd(judgingIsolation(exhibit, histories.at(-1)!, LANGUAGE));
  const violations = [...judgements.at(-1)!.broken, order.broken ?? [], isolation?.broken ?? []]
    .flat()
    .filter(({ law }, at, all) => all.findIndex((other) => other.law === law) === at)
    .sort((a, b) => a.seq - b.seq);
  const [first] = violations;
  const why =
    first === undefined ? (whyUndecided(branch, observed) ?? order.unknown ?? isolation?.unknown ?? null) : null;
  const state = first !== undefined ? 'fail' : why === null ? 'pass' : 'undecided';
  const laws = [...(exhibit.spec === null ? [] : [PROMISES.linearizable]), ...exhibit.laws.map(({ name }) => name)];
  const remarks = remarksOn(branch, observed, state === 'undecided');
  const figures = figuresOf(observed);
  const head = why === null ? words.pass(laws.map((law) => lawTitle(exhibit, LANGUAGE, law))) : words.undecided(why);
  return {
    state,
    broken: first === undefined ? null : { law: first.law, seq: first.seq },
    lines: [
      ...(first === undefined ? [head] : violations.flatMap((violation) => linesOf(branch, violation))),
      ...remarks.map((remark) => INDENT + remark),
      ...figureTexts(figures, attachedWords[LANGUAGE]).map(([name, value]) => `${INDENT}${name}: ${value}`),
    ],
    document: {
      state,
      workload: observed.workload,
      undecided: why,
      laws,
      violations: violations.map((violation) => ({
        law: violation.law,
        event: violation.seq,
        at: moments[violation.seq]!.world.now,
        operation: violation.terms['op'] ?? violation.terms['T1'] ?? null,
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
  return [...branch.judgements[seq]!.broken, ...(wrong == null ? [] : [notLinearizable(branch, wrong)])]
    .filter((violation) => violation.seq === seq)
    .flatMap((violation) => linesOf(branch, violation));
}

function linesOf(branch: Branch, violation: Verdict): readonly string[] {
  const { law, seq } = violation;
  const trail = valueTrail(branch, violation, LANGUAGE);
  return [
    words.fail(lawTitle(branch.exhibit, LANGUAGE, law), seq, branch.moments[seq]!.world.now),
    INDENT + textOf(branch, violation),
    ...(trail === null ? [] : [`${INDENT}${trail.title}:`, ...trail.lines.map(({ text }) => INDENT + INDENT + text)]),
  ];
}

function textOf({ exhibit }: Branch, { law, terms }: Verdict): string {
  return law === PROMISES.linearizable ? String(terms['text']) : violationText(exhibit, LANGUAGE, law, terms);
}

/** By the monitor, or by the judge of whole runs where that has given up. */
function linearizabilityOf(branch: Branch): { readonly broken?: Verdict; readonly unknown?: string } {
  const { exhibit, scenario, monitors, moments } = branch;
  const { wrong = null, lost = null } = monitors.at(-1) ?? {};
  if (wrong !== null) return { broken: notLinearizable(branch, wrong) };
  if (lost === null) return {};
  const { events, seqs } = clientHistory(exhibit.spec!, moments);
  const judgement = runToEnd(judgeRunInSlices(exhibit.spec!, scenario.disks, events, CONFIGURATIONS));
  if (judgement.verdict !== false) return judgement.verdict === true ? {} : { unknown: words.why.tooManyOrders };
  const { op, event, states } = judgement;
  const command = events.find(({ process }) => process === op)!.value;
  const found = { op, seq: seqs[event]!, command, result: events[event]!.value, refused: false, states };
  return { broken: notLinearizable(branch, found) };
}

function notLinearizable({ exhibit }: Branch, { op, seq, command, result, refused, states }: WrongOperation): Verdict {
  const { body, server } = command as Request & { readonly server: string };
  const asked = exhibit.commands.print(command);
  const said = (one: Plain) => words.result(body['type'] as string, printJson(one));
  const possible = states.map((state) => exhibit.spec!.apply(state, command)[1]);
  const instead = [...new Set(possible.filter((one) => canonical(one) !== canonical(result)).map(said))];
  const text = refused
    ? words.refusedButSeen(op, asked, server)
    : words.notLinearizable(op, asked, server, said(result), instead);
  return { law: PROMISES.linearizable, seq, terms: { op, text } };
}

/** Laws that hold say nothing about a program that has not done its work. */
function whyUndecided({ histories }: Branch, observed: Observed): string | null {
  const { tally, malformed, availability } = observed;
  const operations = items(histories.at(-1)!.operations);
  if (operations.length === 0) return words.why.nothingAsked;
  const isAnswered =
    malformed !== null || operations.some(({ returned }) => returned?.outcome === 'ok' || returned?.result != null);
  if (!isAnswered) return words.why.nothingAnswered;
  if (tally.ok === 0) return tally.begun === 0 ? words.why.nothingAsked : words.why.nothingSucceeded;
  for (const [type, { ok, fail, unknown }] of Object.entries(tally.types)) {
    const enough = RARE.includes(type) && malformed === null ? ENOUGH : 1;
    if (ok === 0 && fail + unknown >= enough) return words.why.neverSucceeded(type, fail + unknown);
  }
  const unread = unreadPrograms(observed);
  if (unread.length > 0) return words.why.notRead(unread);
  return tally.ok * 100 < availability * (tally.ok + tally.fail + tally.unknown) ? words.why.shareNotJudged : null;
}

/** Malformed replies; and where nothing is decided, the first error, which mostly says why. */
function remarksOn({ histories }: Branch, { malformed }: Observed, isUndecided: boolean): readonly string[] {
  const remarks: string[] = [];
  if (malformed !== null) {
    const { text } = attachedWords[LANGUAGE].notes['malformed-reply'](malformed.first, malformed.first.from);
    remarks.push(words.malformed(malformed.count, text));
  }
  const refused = items(histories.at(-1)!.operations).find(
    ({ returned }) => returned !== null && returned.outcome !== 'ok' && returned.result !== null,
  );
  if (isUndecided && refused !== undefined)
    remarks.push(words.firstError(refused.op, printJson(refused.returned!.result).slice(0, 200)));
  return remarks;
}
