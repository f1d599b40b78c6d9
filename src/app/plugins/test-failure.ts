/** Explains why a test of a user's protocol failed. */
import { withLabel } from '#base/prose.ts';
import { NODE_THREW } from '#checks/properties.ts';
import { verifyStrings } from '#checks/verify/strings/en.ts';
import type { Language } from '#model/language.ts';
import type { TestFailure } from '#model/own-tests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { violationText } from './property-strings.ts';

export function failureText(
  plugin: ProtocolPlugin,
  language: Language,
  { kind, property, params }: TestFailure,
): string {
  const { failures } = verifyStrings[language];
  switch (kind) {
    case 'violation':
      return property === NODE_THREW
        ? failures.threw(String(params['node']), String(params['error']))
        : withLabel(property!, violationText(plugin, language, property!, params));
    case 'goal':
      return failures.goal(String(params['goal']));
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
