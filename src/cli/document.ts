/** What the command line says of a run: as a document, and the same in a few lines for people. */
import { violationText } from '#app/explore/property-strings.ts';
import type { RunRecord } from '#library/record.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { EXIT, writeJson, type Context } from './command.ts';
import type { RunDocument } from './documents.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

/** Prints what came of the run, and returns the exit code. */
export function printReport(
  context: Context,
  exhibit: Exhibit,
  scenario: Scenario,
  record: RunRecord,
  { link, json }: { readonly link: string; readonly json: boolean },
): number {
  const { broken, laws, nothingToJudge, linearizable, undecided, lostWrites } = record.verdicts();
  const { now, leaders, committed, ...report } = record.report();
  const said = Object.entries(laws).map(([law, state]) => {
    const verdict = broken.find((one) => one.law === law);
    if (verdict === undefined) return [law, state] as const;
    const { seq, terms } = verdict;
    return [law, words.brokenAt(seq, record.timeOf(seq), violationText(exhibit, LANGUAGE, law, terms))] as const;
  });
  const document: RunDocument = {
    protocol: scenario.protocol,
    events: record.world.seq,
    now,
    leaders,
    committed,
    nodes: record.servers(),
    ...report,
    laws: Object.fromEntries(said),
    nothingToJudge,
    linearizable,
    undecided,
    lostWrites,
    withoutEffect: record.withoutEffect,
    link,
  };
  if (json) writeJson(context, document);
  else context.write(summary(exhibit, scenario, document));
  return broken.length > 0 ? EXIT.broken : EXIT.ok;
}

function summary(exhibit: Exhibit, scenario: Scenario, document: RunDocument): string {
  const { events, now, leaders, committed, nodes, messages, forcedWrites, operations, link } = document;
  const { name, epoch } = exhibit.words[LANGUAGE];
  const isJudgedByLaws = exhibit.protocol.attached !== undefined && document.undecided === 'no-specification';
  const ended = (wanted: string) => operations.filter(({ outcome }) => outcome === wanted).length;
  return [
    words.title(name, scenario.servers.length, scenario.clients.length, scenario.seed, events, now),
    headed(
      'leaders',
      Object.entries(leaders)
        .map(([at, id]) => `${id} (${epoch} ${at})`)
        .join(', ') || words.none,
    ),
    headed('decided', committed.length === 0 ? words.nothing : shortened(committed)),
    ...Object.entries(nodes).map(
      ([id, fields]) =>
        `${id.padEnd(WIDTH)}${Object.entries(fields)
          .map(([field, value]) => fieldText(field, value))
          .join(', ')}`,
    ),
    headed('messages', words.messages(messages.sent, messages.delivered, messages.lost, forcedWrites)),
    headed('operations', words.operations(operations.length, ended('ok'), ended('fail'), ended('unknown'))),
    ...document.withoutEffect.map(({ line, why }) => headed('idle', words.withoutEffect(line, why))),
    ...lawLines(isJudgedByLaws ? { ...document, undecided: null } : document),
    ...operations
      .filter(({ op }) => document.lostWrites.includes(op))
      .map(({ op, command }) => headed('lost', words.lostWrite(op, command))),
    headed('link', link),
  ]
    .map((line) => `${line}\n`)
    .join('');
}

function lawLines({ laws, nothingToJudge, linearizable, undecided, operations }: RunDocument): readonly string[] {
  const all = Object.entries(laws);
  const unjudged = all.filter(([, said]) => said === 'unjudged').map(([law]) => law);
  const broken = all.filter(([, said]) => said !== 'holds' && said !== 'unjudged');
  // Where it was promised it stands among the laws.
  const isOnlyNoted = linearizable === false && !('linearizability' in laws);
  return [
    ...(broken.length === 0
      ? [headed('laws', words.allHold(all.length - unjudged.length - nothingToJudge.length, unjudged, nothingToJudge))]
      : []),
    ...broken.map(([law, said]) => headed('broken', `${law}: ${said}`)),
    ...(isOnlyNoted ? [headed('clients', words.notLinearizable)] : []),
    ...(undecided === null || operations.length === 0 ? [] : [headed('clients', words.undecided[undecided])]),
  ];
}

const SHOWN = 8;
/** Of the first column, in characters. */
const WIDTH = 12;
const words = cli.summary;

function shortened(texts: readonly string[]): string {
  const hidden = texts.length - SHOWN;
  return hidden <= 0 ? texts.join(' · ') : `${words.hidden(hidden)} · ${texts.slice(-SHOWN).join(' · ')}`;
}

function headed(head: keyof typeof words.heads, text: string): string {
  return `${words.heads[head].padEnd(WIDTH)}${text}`;
}

function fieldText(field: string, value: Plain): string {
  if (field === 'status') return String(value);
  if (Array.isArray(value)) return words.listOf(field, value.length);
  return `${field} ${value !== null && typeof value === 'object' ? JSON.stringify(value) : String(value)}`;
}
