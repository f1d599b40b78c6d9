/** Names the ids of operations in what a plugin draws and says. Keys and values are always shown as they are stored. */
import { appStrings } from '#app/strings/en.ts';
import { cachedPerObject } from '#base/maps.ts';
import { getOwn } from '#base/own.ts';
import type { Choice } from '#model/choice.ts';
import type { Language } from '#model/language.ts';
import { ID, ID_START, WORD_END, WORD_START } from '#model/operation-ids.ts';
import { isOwnName } from '#model/own-name.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { timerText } from '#model/protocol-strings.ts';
import type { NodeId } from '#model/protocol.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Trace } from '#model/trace.ts';

const CLIENT_AND_NUMBER = String.raw`(c\d)\.(0|[1-9]\d*)${WORD_END}`;
const ANY_ID = new RegExp(WORD_START + CLIENT_AND_NUMBER, 'g');
const LIKE_AN_ID = new RegExp(WORD_START + ID + WORD_END, 'g');

const idAmongValues = cachedPerObject((clients: readonly NodeId[]): RegExp => {
  const names = [String.raw`c\d`, ...clients.map((id) => id.replaceAll('.', '[.]'))].join('|');
  return new RegExp(String.raw`${ID_START}(${names})\.(0|[1-9]\d*)${WORD_END}`, 'g');
});

/** The fields that hold values, identify something or are sent as commands. */
const DATA_FIELDS = new Set(['value', 'copies', 'id', 'subject', 'op', 'command', 'choices']);

export interface RunInput extends Pick<Trace, 'scenario' | 'script'> {
  readonly plugin: ProtocolPlugin;
}

/** The texts of users' own protocols and programs are shown as they were written. */
export function isBuiltIn({ protocol }: ProtocolPlugin): boolean {
  return protocol.attached === undefined && !isOwnName(protocol.name);
}

/** Whether the user has typed this id as a key or a value. A text could then mean either, so it must stay as it is. */
export function wasTyped({ scenario, script }: RunInput, id: string): boolean {
  // The store shows the key of a path without its slash, and an id can have a suffix after one.
  const isIn = (text: string): boolean =>
    text.includes(id) && text.replaceAll('/', ' ').match(LIKE_AN_ID)?.includes(id) === true;
  // A heuristic decision is the only command that refers to an operation.
  const hasIt = (choice: Choice): boolean =>
    choice.type === 'request' && isIn(choice.command) && !choice.command.startsWith('heuristic ');
  return (
    scenario.plan.some(([, choice]) => hasIt(choice)) ||
    script.some(([, , choice]) => hasIt(choice)) ||
    isIn(JSON.stringify(scenario.disks))
  );
}

/** For rounds, conclusions and labels. Only subjects under load have ids in those. */
export function readable<T>(run: RunInput, shown: T): T {
  if (!run.plugin.measurable) return shown;
  return rewriteIds(shown, (text) => text.replaceAll(ANY_ID, (id) => (wasTyped(run, id) ? id : id.replace('.', ' #'))));
}

export function readablePanel(run: RunInput, language: Language, panel: Panel): Panel {
  if (!isBuiltIn(run.plugin) || panel.hasNoIds) return panel;
  // Under load, a write stores the id of its request, so here the values are ids too.
  if (run.plugin.measurable && panel.type === 'copies')
    return readable(run, { ...panel, rows: panel.rows.map((row) => ({ ...row, copies: readable(run, row.copies) })) });
  if (run.plugin.measurable) return readable(run, panel);
  return rewriteIds(panel, (text, field) =>
    text.replaceAll(idAmongValues(run.scenario.clients), (id, client: string, number: string) => {
      if (wasTyped(run, id)) return id;
      const isProse = field === 'title' || /[.。]$/.test(text);
      return isProse ? appStrings[language].request(client, number) : `${client} #${number}`;
    }),
  );
}

export function readableStage(run: RunInput, stage: StageView): StageView {
  if (!run.plugin.measurable) return stage;
  return {
    ...stage,
    ...(stage.client && { client: (...args) => readable(run, stage.client!(...args)) }),
    server: (...args) => readable(run, stage.server(...args)),
    message: (message) => readable(run, stage.message(message)),
    result: (...args) => readable(run, stage.result(...args)),
  };
}

/** Changes the texts that may have an id. The other parts are not copied, because caches are keyed by them. */
function rewriteIds<T>(value: T, change: (text: string, field: string) => string, field = ''): T {
  if (typeof value === 'string') return /\w\.\d/.test(value) ? (change(value, field) as T) : value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown) => rewriteIds(item, change, field));
    return items.every((item, index) => item === value[index]) ? value : (items as T);
  }
  let result = value;
  for (const key in value) {
    const before = value[key];
    const after = DATA_FIELDS.has(key) ? before : rewriteIds(before, change, key);
    if (after === before) continue;
    if (result === value) result = { ...value };
    result[key] = after;
  }
  return result;
}

/** What a round calls a timer, whose name may end in the id of a request. */
export function timerName(plugin: ProtocolPlugin, language: Language, timer: string): string {
  return timerText(plugin.strings[language], isBuiltIn(plugin) ? timer.replace(/(?<=:c\d)\./, ' #') : timer);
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

/** Whether a label or a title begins with the name of a message, which then need not be shown beside it. */
export function startsWithName(text: string, type: string): boolean {
  return new RegExp(`^${type.replaceAll(/[^\p{L}\d]/gu, '.')}(?!\\w)`, 'i').test(text);
}
