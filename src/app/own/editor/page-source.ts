/**
 * The page's source of own protocols. Every link, file, exercise, comparison and embedding page finds its protocol
 * through this list entry, so none of them can run code without the question in `consent.ts`.
 */
import type { Lab } from '#app/lab.ts';
import { OWN_PREFIX } from '#model/own-name.ts';
import type { PluginSource } from '#model/plugin.ts';

const consent = () => import('./consent.ts');

export function ownSourceOfPage(lab: Lab): PluginSource {
  return {
    name: OWN_PREFIX,
    unlisted: true,
    load: async (name = OWN_PREFIX) => (await consent()).loadWithConsent(lab, name.slice(OWN_PREFIX.length)),
    tryRun: async (trace) => (await consent()).trySharedRun(lab, trace),
  };
}
