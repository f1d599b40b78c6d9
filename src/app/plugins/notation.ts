/** Replaces the lab's internal notation in what a plugin draws and says. */
import { appStrings } from '#app/strings/en.ts';
import { getOwn } from '#base/own.ts';
import type { Language } from '#model/language.ts';
import { isOwnName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { StageView } from '#model/stage-view.ts';
import {
  CLIENT_AND_NUMBER,
  rewriteNotation,
  showValues,
  showValuesAmongIds,
  WORD_END,
  WORD_START,
} from '#model/workload-values.ts';

const OPERATION_ID = new RegExp(WORD_START + CLIENT_AND_NUMBER + WORD_END, 'g');

/** The texts of users' own protocols and programs are shown as they were written. */
export function isBuiltIn({ protocol }: ProtocolPlugin): boolean {
  return protocol.attached === undefined && !isOwnName(protocol.name);
}

/** For rounds, conclusions and labels. Only subjects under load have ids in those, and they have no workload values. */
export function readable<T>(plugin: ProtocolPlugin, shown: T): T {
  if (!isBuiltIn(plugin)) return shown;
  return rewriteNotation(shown, plugin.measurable ? (text) => text.replaceAll(OPERATION_ID, '$1 #$2') : showValues);
}

/** For panels, which have both values and ids. A view that shows a value on its own calls `showValues` itself. */
export function readablePicture<T>(plugin: ProtocolPlugin, language: Language, shown: T): T {
  if (!isBuiltIn(plugin) || plugin.measurable) return readable(plugin, shown);
  return rewriteNotation(shown, (text, field) =>
    field === 'value'
      ? showValues(text)
      : showValuesAmongIds(text).replaceAll(OPERATION_ID, (_, client: string, number: string) =>
          field === 'title' || /[.。]$/.test(text)
            ? appStrings[language].request(client, number)
            : `${client} #${number}`,
        ),
  );
}

export function readableStage(plugin: ProtocolPlugin, stage: StageView): StageView {
  return {
    ...stage,
    ...(stage.client && { client: (...args) => readable(plugin, stage.client!(...args)) }),
    server: (...args) => readable(plugin, stage.server(...args)),
    message: (message) => readable(plugin, stage.message(message)),
    request: (command) => readable(plugin, stage.request(command)),
    result: (...args) => readable(plugin, stage.result(...args)),
  };
}

/** What a sentence calls a message. Those between clients and servers have no name in any paper. */
export function messageName(type: string, language: Language): string {
  return getOwn(appStrings[language].clientMessages, type) ?? type;
}

/** The same with an article, if it needs one. */
export function messagePhrase(type: string, language: Language): string {
  const name = messageName(type, language);
  return name === type ? type : appStrings[language].oneMessage(name);
}
