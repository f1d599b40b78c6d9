/** Questions about a server's next step, asked one event before it. */
import { DECISIONS, type Decision, type Decisions } from './decisions.ts';
import { notesAt, notesBefore, outcomeOf } from './notes.ts';
import type { QuestionMaker } from './question.ts';
import { reviewStrings } from './strings/en.ts';

export const decisionQuestions: QuestionMaker = (branch, seq, language) =>
  Object.entries<Decision>(DECISIONS).flatMap(([id, { kind, protocol, options, needs, earlier }]) => {
    if (protocol !== branch.scenario.protocol) return [];
    const names = Object.values(options).map((option) => option.split(' ')[0]);
    const note = notesAt(branch, seq).find(({ name }) => names.includes(name));
    if (note === undefined || note.params['from'] === note.node || (needs !== undefined && note.params[needs] === 0))
      return [];
    const strings = reviewStrings[language].decisions[id as keyof Decisions];
    const before = earlier === undefined ? [] : notesBefore(branch, seq).filter(({ name }) => name === earlier);
    const params = { ...note.params, earlier: [...new Set(before.map(({ node }) => node))] };
    return {
      kind,
      asked: seq - 1,
      answered: seq,
      // The protocol's note table defines the parameters.
      given: strings.given(note.node, params as never, branch.plugin.strings[language]),
      ask: strings.ask(note.node),
      options: Object.entries<string>(strings.options).map(([option, say]) => ({
        say,
        comes: `note ${options[option]!} ${note.node}`,
      })),
      outcome: outcomeOf(branch, note, language),
    };
  });
