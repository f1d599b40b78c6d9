/** Writes small histories and checks them, for tests. */
import { runToEnd } from '#base/run-to-end.ts';
import { answering, type HistoryAnswer } from '#checks/histories/answer.ts';
import type { Question } from '#checks/histories/question.ts';
import { readHistory } from '#checks/histories/read.ts';
import type { Plain } from '#model/protocol.ts';

/** `summary` is the model and the verdict, such as `counter false`. */
export function checkText(text: string, question: Question = {}): HistoryAnswer & { readonly summary: string } {
  const answer = runToEnd(answering(readHistory(text), question, {}));
  const { choice, checkResult } = answer;
  return { ...answer, summary: `${choice.workload ?? choice.model.name} ${checkResult.verdict}` };
}

/** One operation after another, each in its own process: `write 1`, `read nil -> 1`, `info add 2`, `fail cas [1 2]`. */
export function serial(...operations: readonly string[]): string {
  return operations
    .map((operation, process) => {
      const [, type = 'ok', f, asked, answered = asked] = /^(?:(info|fail) )?(\S+) (.*?)(?: -> (.*))?$/.exec(
        operation,
      )!;
      return `${process} :invoke :${f} ${asked}\n${process} :${type} :${f} ${answered}\n`;
    })
    .join('');
}

/** One operation after another, as Porcupine's JSON. */
export function porcupine(...operations: readonly (readonly [input: Plain, output: Plain])[]): string {
  return JSON.stringify(
    operations.map(([Input, Output], at) => ({ ClientId: 0, Input, Call: 2 * at, Output, Return: 2 * at + 1 })),
  );
}

export function suggested({ suggestions }: HistoryAnswer): readonly string[] {
  return suggestions.map(({ option, value }) => `${option} ${value}`);
}

export function assumed({ coverage }: HistoryAnswer): string {
  return coverage.assumptions.map(({ en }) => en).join('\n');
}

/** A partition of a Porcupine page with one operation after another, of which Porcupine could order the first `ordered`. */
export function pagePartition(descriptions: readonly string[], ordered = descriptions.length): object {
  return {
    History: descriptions.map((Description, at) => ({ ClientId: 0, Start: 2 * at, End: 2 * at + 1, Description })),
    PartialLinearizations: ordered === 0 ? [] : [Array.from({ length: ordered }, (_, Index) => ({ Index }))],
    Largest: {},
  };
}

export function porcupinePage(...Partitions: readonly object[]): string {
  return `<!doctype html>\n<script>\nconst data = ${JSON.stringify({ Partitions, Annotations: [] })}\n</script>`;
}
