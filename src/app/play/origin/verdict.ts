/** Says whether a protocol can produce a scenario's initial disks. It plans a run, but does not play it. */
import { dependsOnSize, findWorkingSize, type WorkingSize } from '#app/play/start/larger.ts';
import { reasonText } from '#app/play/start/warning.ts';
import { factsLeftOutOf } from '#app/share/left-out-facts.ts';
import { joinSentences, withFullStop } from '#base/prose.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import type { Origin, OriginModel } from '#model/origin.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Env } from '#model/protocol.ts';
import type { Phrase } from '#model/question.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import type { Disks, StartModel } from '#model/start.ts';
import { resolveText } from '#model/text-ref.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { originStrings } from './strings/en.ts';

export interface Verdict extends Omit<Origin, 'reason' | 'unchecked'> {
  readonly scenario: Scenario;
  readonly strings: OriginModel['strings'];
  readonly reason: (language: Language) => string;
  /** The typed facts that a "yes", or `possibleWith`, does not cover. */
  readonly unchecked: readonly string[];
  /** Present if a "no" depends on the number of servers: a number with which the answer is "yes", or null if none was found. */
  readonly possibleWith?: number | null;
}

export interface OriginJob extends Pick<Scenario, 'protocol' | 'disks'> {
  readonly env: Env;
}

/** Decides where the search runs. */
export type Explain = (job: OriginJob, inPlace: () => Origin) => Origin | Promise<Origin>;

/** In Node, repeating an import costs more than a verdict. */
const loaded = new WeakMap<ProtocolPlugin, { readonly start: StartModel; readonly model: OriginModel }>();

/** Resolves to null if the protocol has no such check. Rejects if its code cannot be fetched. */
export async function checkOrigin(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  explain: Explain = (_, inPlace) => inPlace(),
): Promise<Verdict | null> {
  const start = loaded.get(plugin)?.start ?? (await plugin.startModel?.());
  if (start?.origin === undefined) return null;
  const model = loaded.get(plugin)?.model ?? (await start.origin());
  loaded.set(plugin, { start, model });
  const { strings } = model;
  const { protocol, disks, servers, off } = scenario;
  const env = envOf(plugin.protocol, { ...scenario, off: [] }, servers[0]!);
  const say = (phrases: readonly Phrase[]) => (language: Language) =>
    joinSentences(phrases.map((phrase) => resolveText(strings[language], phrase as never)));
  const search = (given: Disks, own: Env) =>
    explain({ protocol, disks: given, env: own }, () => model.explain(given, own));
  // In an older file, an omitted field may be the only cause.
  const contradiction = start.findContradiction(disks, env) && start.findContradiction(start.fill(disks, env), env);
  const origin: Origin = contradiction === null ? await search(disks, env) : { answer: 'no', reason: [] };
  const reason =
    contradiction === null ? say(origin.reason) : (language: Language) => reasonText(contradiction, language);
  const verdict = { ...origin, scenario, strings, reason, unchecked: listUnchecked(scenario, origin) };
  if (origin.answer !== 'no') return verdict;
  const isCertain = ['logMatching', 'twoCommands'].includes(contradiction?.reason[0] ?? '');
  const doubt = isCertain ? null : (model.doubt?.(disks, env) ?? null);
  if (doubt !== null) return { ...verdict, answer: 'unknown', reason: say([doubt]) };
  const { harmless } = await plugin.questions!();
  const rule = off.find((id) => !harmless.includes(id));
  if (rule !== undefined)
    return { ...verdict, answer: 'unknown', reason: (language) => originStrings[language].ruleOff(rule) };
  if (contradiction !== null && !dependsOnSize(contradiction)) return verdict;
  return withSize(verdict, await findWorkingSize(plugin, start, scenario, search));
}

function listUnchecked(scenario: Scenario, { answer, unchecked = [] }: Origin): readonly string[] {
  if (answer !== 'yes') return [];
  return [...factsLeftOutOf(scenario), ...unchecked.map(([server, field, value]) => `${server}: ${field} ${value}`)];
}

function withSize(verdict: Verdict, larger: WorkingSize | null): Verdict {
  const { scenario } = verdict;
  return {
    ...verdict,
    possibleWith: larger?.size ?? null,
    unchecked: larger === null ? [] : listUnchecked(scenario, larger.origin),
    reason(language) {
      const { addRows, noLarger } = originStrings[language];
      const advice = larger === null ? noLarger(LIMITS.servers) : addRows(larger.size - scenario.servers.length);
      return joinSentences([verdict.reason(language), advice]);
    },
  };
}

export function titleOf({ answer, strings, scenario, unchecked, possibleWith }: Verdict, language: Language): string {
  const texts = strings[language];
  if (possibleWith !== undefined)
    return originStrings[language].notWithSize(texts.no, scenario.servers.length, possibleWith);
  return unchecked.length > 0 ? texts.yesAlone : texts[answer];
}

/** Resolves to null unless the verdict is "no". */
export async function originWarning(plugin: ProtocolPlugin, scenario: Scenario): Promise<Sentence | null> {
  const verdict = Object.keys(scenario.disks).length === 0 ? null : await checkOrigin(plugin, scenario);
  if (verdict?.answer !== 'no') return null;
  return sentence((language) => joinSentences([withFullStop(titleOf(verdict, language)), verdict.reason(language)]));
}
