import { inEachLanguage, type Localized } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { resultText } from '#model/result.ts';
import type { ShownValue, StageView } from '#model/stage-view.ts';

const DEFAULT_FIELDS = 2;

/**
 * The fallback for plugins without a stage view. It shows a server's badges or first fields, and the labels of
 * messages.
 */
export function defaultStageView({ views, commands }: ProtocolPlugin): Localized<StageView> {
  return inEachLanguage((language) => ({
    server(record, id) {
      const { badges = [], fields } = views[language].node(record, id);
      const texts =
        badges.length > 0 ? badges : fields.slice(0, DEFAULT_FIELDS).map((one) => `${one.name} = ${one.value}`);
      return { values: texts.map((text): ShownValue => ({ text, state: 'plain' })), showsTimer: true };
    },
    message: (message) => ({ text: views[language].message(message).label }),
    request: (command) => ({ text: commands.print(command) }),
    result: (command, result) => ({ text: [commands.print(command), resultText(result)].filter(Boolean).join(' → ') }),
  }));
}
