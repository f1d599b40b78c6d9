/** Explains why no run can produce a scenario's initial disks. */
import { joinSentences } from '#base/prose.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import type { Contradiction } from '#model/start.ts';
import type { Scenario } from '#model/trace.ts';
import { startStrings } from './strings/en.ts';

export function reasonText({ reason: [key, ...params] }: Contradiction, language: Language): string {
  return (startStrings[language].reasons[key] as (...all: readonly unknown[]) => string)(...params);
}

/** Returns null if the lab finds nothing wrong with the start as it runs, with its defaults. */
export async function startWarning(plugin: ProtocolPlugin, scenario: Scenario): Promise<Sentence | null> {
  const { disks, servers } = scenario;
  if (plugin.startModel === undefined || Object.keys(disks).length === 0) return null;
  const [model, env] = [await plugin.startModel(), envOf(plugin.protocol, scenario, servers[0]!)];
  const found = model.findContradiction(disks, env);
  if (found === null) return null;
  const remaining = model.findContradiction(model.fill(disks, env), env);
  return sentence((language) => {
    const { impossible, omitted } = startStrings[language];
    const reason = reasonText(remaining ?? found, language);
    return joinSentences([impossible(plugin.strings[language].name), reason, ...(remaining === null ? [omitted] : [])]);
  });
}
