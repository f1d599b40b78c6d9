/** Questions about the file store: how much of a second version is sent, and whether a file survives some failures. */
import { items } from '#base/sequence.ts';
import { notesAt, outcomeOf } from './notes.ts';
import { lastIntervention, type QuestionMaker } from './question.ts';
import { reviewStrings } from './strings/en.ts';

export const chunksSent: QuestionMaker = (branch, seq, language) => {
  const plan = notesAt(branch, seq).find(({ name }) => name === 'upload-planned');
  if (plan === undefined) return [];
  const { plugin, histories, scenario } = branch;
  const { client, file, missing, total } = plan.params as {
    client: string;
    file: string;
    missing: number;
    total: number;
  };
  const upload = items(histories[seq]!.operations).findLast((operation) => operation.client === client);
  const offset = upload && /insert (\d+)$/.exec(plugin.commands.print(upload.command))?.[1];
  if (upload === undefined || offset === undefined) return [];
  const strings = reviewStrings[language].files;
  const counts = [...new Set([missing, 1, total, Math.ceil(total / 2)])].slice(0, 3).toSorted((a, b) => a - b);
  const { chunker, chunkSize = 256 } = scenario.config;
  return [
    {
      kind: 'answer',
      asked: upload.invoked.seq,
      answered: seq,
      given: strings.inserted(file, Number(offset), chunker === 'fixed' ? Number(chunkSize) : null),
      ask: strings.howMany(total),
      options: counts.map((count) => ({ say: String(count), comes: `note upload-planned missing=${count}` })),
      outcome: outcomeOf(branch, plan, language),
    },
  ];
};

/** With a rule off, a read can succeed with the wrong bytes, so the question is then not asked. */
export const fileSurvives: QuestionMaker = (branch, seq, language) => {
  const end = notesAt(branch, seq).find(({ name }) => name === 'assembles-file' || name === 'request-fails');
  const { scenario, moments, histories } = branch;
  if (end === undefined || scenario.off.length > 0) return [];
  const read = items(histories[seq]!.operations).find(({ returned }) => returned?.seq === seq);
  const down = scenario.servers.filter((id) => moments[seq]!.world.nodes[id]!.status === 'down');
  if (read === undefined || down.length === 0 || !branch.plugin.commands.print(read.command).startsWith('read '))
    return [];
  const strings = reviewStrings[language].files;
  const options = (['ok', 'fail'] as const).map((outcome) => ({
    say: strings[outcome],
    comes: `reply ${read.op} ${outcome}`,
  }));
  return [
    {
      kind: 'answer',
      asked: Math.max(read.invoked.seq, lastIntervention(branch, seq)),
      answered: seq,
      given: strings.down(
        branch.plugin.strings[language].values[String(scenario.config['redundancy'] ?? 'rs-6-3')]!,
        down,
      ),
      ask: strings.canRead(read.client),
      options,
      outcome: outcomeOf(branch, end, language),
    },
  ];
};
