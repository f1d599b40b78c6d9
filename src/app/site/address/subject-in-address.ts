/** Finds the subject of an address without loading any plugin, so that the page can start with that subject alone. */
import { parsePlace } from '#app/learn/guide/place.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { PluginSource } from '#model/plugin.ts';
import { parseScenarioAddress } from './site-address.ts';

/** Returns null if the address names none of `plugins` or cannot be read. Opening it will then report what is wrong. */
export async function subjectInAddress(
  plugins: readonly PluginSource[],
  fragment: string,
): Promise<PluginSource | null> {
  let name = parseScenarioAddress(fragment, plugins)?.protocol;
  // The readers of links stop at the point where they ask for their plugin.
  const probes = plugins.map((source) => ({
    ...source,
    load: (): Promise<never> => {
      name ??= source.name;
      return Promise.reject(new Error('only the name is needed'));
    },
  }));
  const parameters = new URLSearchParams(fragment.slice(1));
  if (parameters.has('s')) await (await import('#app/share/codec.ts')).decodeLink(probes, fragment);
  else if (parameters.has('lesson')) {
    const { lessonNamed } = await import('#app/learn/course/course.ts');
    name = lessonNamed(parsePlace(parameters.get('lesson')!).scenarioId)?.opens?.split('/')[0];
  } else if (parameters.has('challenge') || parameters.has('exercise')) {
    const { exerciseIn } = await import('#app/learn/exercises/link.ts');
    await exerciseIn(probes, fragment, FIXED_LANGUAGE).catch(() => null);
  }
  return plugins.find((source) => source.name === name) ?? null;
}
