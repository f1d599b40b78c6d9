/** The state of each property in what a search has examined so far. After an error, none is known to hold. */
import type { PropertyResult } from '#checks/property-states.ts';
import { searchResults } from '#checks/search-states.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Job } from './job.ts';

export function jobResults(
  plugin: ProtocolPlugin,
  { request, finding, unguaranteed, cases, status }: Job,
): readonly PropertyResult[] {
  const results = searchResults(plugin, {
    violated: finding === null ? [] : [{ property: finding.property, params: {} }],
    unguaranteed,
    wasTried: (property) => cases[property] !== undefined,
    scenario: request.kind === 'fuzz' ? null : request.setup.scenario,
  });
  if (status !== 'failed') return results;
  return results.map((one) => (one.state === 'holds' ? { ...one, state: 'not-checked' } : one));
}
