/** Explains why a test of a user's protocol failed. */
import { joinSentences, withLabel } from '#base/prose.ts';
import { NODE_THREW, PROMISES } from '#checks/properties.ts';
import { describeDiagnosis } from '#checks/verify/raft/diagnose.ts';
import { verifyStrings } from '#checks/verify/strings/en.ts';
import type { Language } from '#model/language.ts';
import type { TestFailure, TestResult } from '#model/own-tests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { resolveText } from '#model/text-ref.ts';
import { violationText } from './property-strings.ts';

export function failureText(
  plugin: ProtocolPlugin,
  language: Language,
  { kind, property, params, tear }: TestFailure,
): string {
  const { failures } = verifyStrings[language];
  switch (kind) {
    case 'violation': {
      if (property === NODE_THREW) return failures.threw(String(params['node']), String(params['error']));
      const { client, command, result } = params;
      const isNamed = property === PROMISES.linearizable && typeof command === 'string';
      const operation = isNamed ? [failures.wrongResult(String(client), command, String(result))] : [];
      const crash = tear === undefined ? [] : [verifyStrings[language].tear(...tear)];
      return withLabel(
        property!,
        joinSentences([...operation, violationText(plugin, language, property!, params), ...crash]),
      );
    }
    case 'goal':
      return 'goal' in params ? failures.goal(String(params['goal'])) : failures.deviates;
    case 'not-violated':
      return failures.notViolated(String(params['property']));
    case 'too-long':
      return failures.tooLong(Number(params['events']));
    case 'hidden-state':
      return failures.hiddenState(String(params['node']));
    case 'stopped':
      return params['wasStarted'] === false ? failures.notRun : failures.stopped(Number(params['seconds']));
    case 'unsuitable':
      return failures.unsuitable(String(params['why']));
  }
}

/** The test's own hint, followed by what the failing run shows. A test that was not run gets no hint. */
export function hintText(hint: string | null, failure: TestFailure | null, language: Language): string | null {
  if (hint === null || failure?.trace === null) return null;
  return failure?.diagnosis === undefined
    ? hint
    : joinSentences([hint, describeDiagnosis(failure.diagnosis, language)]);
}

/** What the reader should know about a test, apart from its verdict. */
export function warningText({ hint, isWarning, coverage, doubts = [] }: TestResult, language: Language): string | null {
  if (isWarning) return hint;
  const strings = verifyStrings[language];
  const warnings = doubts.map((doubt) => resolveText(strings.doubts, doubt));
  if (coverage?.neverDue.length) warnings.push(strings.neverDue(coverage.neverDue));
  return warnings.length === 0 ? null : joinSentences(warnings);
}
