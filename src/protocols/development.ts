/** Exhibits that are in the page during development only. */
import type { ExhibitSource } from '#model/plugin.ts';

export const development: readonly ExhibitSource[] = [
  { name: 'skeleton', load: async () => (await import('./skeleton/index.ts')).default },
];
