/** What is wrong with the text of a history, and what was expected: one sentence each, with its line, in one line and without a full stop. */

/** Lines are counted from 1. */
export interface HistoryErrorStrings {
  readonly line: (line: number, why: string) => string;
  readonly empty: string;
  readonly notAHistory: (formats: readonly string[]) => string;
  readonly unknownFormat: (name: string, known: readonly string[]) => string;
  readonly unknownModel: (name: string, known: readonly string[]) => string;
  /** `asked`: the words of the history; `known`: models. */
  readonly noUsualModel: (asked: readonly string[], known: readonly string[]) => string;
  /** `strange`: words of the history that the model does not know. */
  readonly strangeWords: (model: string, known: readonly string[], strange: readonly string[]) => string;
  readonly unknownConsistency: (name: string, known: readonly string[]) => string;
  /** `known`: those that the model can be checked by. */
  readonly otherConsistency: (model: string, name: string, known: readonly string[]) => string;
  readonly notAnEvent: string;
  /** `fields`: those of the event. */
  readonly noType: (found: string | null, fields: readonly string[]) => string;
  readonly noValues: (fields: readonly string[]) => string;
  readonly noProcess: (found: string | null) => string;
  readonly noFunction: string;
  readonly notALogLine: (text: string) => string;
  readonly trailing: (text: string) => string;
  /** Of the text of values: EDN and JSON. */
  readonly unclosed: (bracket: string) => string;
  readonly wrongClose: (bracket: string, opened: string, line: number) => string;
  readonly unopened: (bracket: string) => string;
  readonly endlessString: string;
  readonly lonelyKey: (key: string) => string;
  readonly badEscape: (escape: string) => string;
  readonly notAValue: (text: string) => string;
  readonly noValue: string;
  readonly noPorcupineData: string;
  readonly notOfPorcupine: (text: string) => string;
  readonly notATime: (text: string) => string;
  readonly otherDescription: (text: string) => string;
  readonly unknownInput: (text: string) => string;
  readonly tooMany: (count: number, most: number) => string;
  readonly noStart: (model: string) => string;
  readonly badStart: (model: string, text: string, example: string) => string;
  readonly deep: (limit: number) => string;
}
