export interface ExercisePageStrings {
  readonly list: {
    readonly title: string;
    readonly text: string;
    readonly best: (count: number) => string;
    readonly yours: (count: number) => string;
    readonly finished: string;
  };
  readonly bar: {
    readonly exercise: string;
    readonly challenge: (number: number) => string;
    readonly actions: (count: number) => string;
    readonly best: (count: number) => string;
    readonly reach: (goal: string) => string;
    readonly how: string;
    /** A presentation has no card for what is selected. */
    readonly howPresented: string;
    readonly yourAnswer: (option: string) => string;
    readonly right: (option: string) => string;
    readonly shows: (option: string) => string;
    readonly solved: (count: number) => string;
    readonly equalsBest: string;
    readonly beatsBest: string;
    readonly outOfReach: (why: string) => string;
    readonly doesNotCount: (why: string) => string;
    readonly solutionIs: (steps: readonly string[]) => string;
    readonly showResult: string;
    readonly toTask: string;
    readonly run: string;
    readonly stop: string;
    readonly hint: string;
    readonly solution: string;
    readonly startOver: string;
    readonly handIn: string;
    readonly link: string;
    readonly next: string;
    readonly explore: string;
    readonly leave: string;
    readonly leaveChallenge: string;
  };
  readonly form: {
    readonly heading: string;
    readonly text: string;
    readonly title: string;
    readonly start: string;
    readonly starts: {
      readonly exercise: (at: number) => string;
      readonly screen: (at: number) => string;
      readonly action: (at: number) => string;
      readonly beginning: (at: number) => string;
    };
    readonly predict: string;
    readonly question: string;
    readonly questionExample: string;
    readonly option: (number: number) => string;
    readonly condition: (number: number) => string;
    readonly addOption: string;
    readonly solve: string;
    readonly task: string;
    readonly taskExample: string;
    readonly goal: string;
    readonly hint: string;
    readonly link: string;
    readonly grading: string;
    readonly tooLong: string;
    readonly tryIt: string;
    readonly notCopied: string;
  };
  readonly reference: {
    readonly title: string;
    readonly meanings: {
      readonly leads: string;
      readonly operation: string;
      readonly down: string;
      readonly property: string;
      readonly note: string;
      readonly hand: string;
      readonly logic: string;
      readonly time: string;
      readonly otherwise: string;
    };
    readonly always: string;
    readonly sometimes: string;
    readonly notes: string;
    readonly operations: string;
  };
}
