/** Questions about a server's next step, asked one event before it. */
import { DECISIONS, type Decision, type Decisions } from './decisions.ts';
import { notesAt, notesBefore, outcomeOf } from './notes.ts';
import type { QuestionMaker } from './question.ts';
import { reviewWords } from './strings/strings.ts';

export const decisionQuestions: QuestionMaker = (branch, seq, language) =>
  Object.entries<Decision>(DECISIONS).flatMap(([id, { kind, protocol, options, needs, earlier }]) => {
    if (protocol !== branch.scenario.protocol) return [];
    const names = Object.values(options).map((option) => option.split(' ')[0]);
    const note = notesAt(branch, seq).find(({ name }) => names.includes(name));
    if (note === undefined || note.terms['from'] === note.node || (needs !== undefined && note.terms[needs] === 0))
      return [];
    const words = reviewWords[language].decisions[id as keyof Decisions];
    const before = earlier === undefined ? [] : notesBefore(branch, seq).filter(({ name }) => name === earlier);
    const terms = { ...note.terms, earlier: [...new Set(before.map(({ node }) => node))] };
    return {
      kind,
      asked: seq - 1,
      answered: seq,
      // The protocol's table of notes says which terms there are.
      given: words.given(note.node, terms as never, branch.exhibit.words[language]),
      ask: words.ask(note.node),
      options: Object.entries<string>(words.options).map(([option, say]) => ({
        say,
        comes: `note ${options[option]!} ${note.node}`,
      })),
      outcome: outcomeOf(branch, note, language),
    };
  });
