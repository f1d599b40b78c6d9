/** Brings the arguments behind the questions into the conclusion, and tells what became of the entries of the initial logs. */
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { CellStatus, Questioner } from '#model/question.ts';
import { serversIn } from '#model/servers.ts';
import { initialEntryStrings, type NamedEntry } from '#protocols/shared/kit/strings/en-initial-entries.ts';
import { keepsRules } from './conditions.ts';

/** Returns null if the run breaks an assumption of the arguments. */
export type FateOf = (subject: string) => CellStatus | null;

export function argueFates(end: EndOfRun<{ readonly env: Env }>, questioner: Questioner): FateOf {
  const { scenario, moments, world, observed } = end;
  const booted = moments.find(
    (one) => scenario.servers.includes(one.node!) && one.world.nodes[one.node!]!.state !== null,
  );
  if (booted === undefined || !end.isPredictable || !keepsRules(scenario, ...questioner.harmless)) return () => null;
  const env = { ...booted.world.nodes[booted.node!]!.state!.env, servers: serversIn(world, scenario) };
  const questions = questioner.at({ env, start: moments[0]!.world, world, observed, past: () => moments });
  return (subject) => {
    const status = questions.statusOf(subject);
    return status === 'safe' && questions.doubt !== null ? 'open' : status;
  };
}

const KINDS = { lost: 'lost', committed: 'succeeded', safe: 'open', open: 'open', overwritten: 'open' } as const;

/** An `overwritten` entry is in no log, but does not count as lost until a conflicting one is committed. */
export function tellInitialEntries(
  { scenario: { servers }, operations, lastRequest, failures }: EndOfRun,
  logOf: (node: NodeId) => readonly NamedEntry[],
  fateOf: (subject: string) => CellStatus | 'overwritten' | null,
  language: Language,
): readonly Statement[] {
  const logs = servers.map(logOf);
  const entries = [...new Map(logs.flat().map((entry) => [entry.subject, entry])).values()];
  const fates = new Map(entries.map(({ subject }) => [subject, fateOf(subject)]));
  // Equal logs are only the background of a run with requests.
  const isBackground = operations.length > 0 && logs.every(({ length }) => length === entries.length);
  const rank = isBackground ? 'detail' : lastRequest === null ? 'result' : 'state';
  return (['lost', 'committed', 'safe', 'open', 'overwritten'] as const).flatMap((fate) => {
    const hasFate = ({ subject }: NamedEntry): boolean => fates.get(subject) === fate;
    const some = entries.filter(hasFate).sort((a, b) => a.epoch - b.epoch || a.number - b.number);
    const holders = servers.filter((_, place) => logs[place]!.some(hasFate));
    return some.length === 0
      ? []
      : [{ rank, kind: KINDS[fate], text: initialEntryStrings[language][fate](some, holders, failures.length === 0) }];
  });
}
