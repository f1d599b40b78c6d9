/** Mounts a lab for a browser test, with guides switched off. */
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { Lab } from '#app/lab.ts';
import type { OpenHost } from '#app/run/workers.ts';
import { DEFAULT_PREFERENCES } from '#app/state.ts';
import type { PluginSource } from '#model/plugin.ts';
import { App } from './App.tsx';
import { providePlugins } from '#ui/shared/loading/plugins.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import '#ui/shared/theme/tokens.css';
import '#ui/shared/theme/page.css';

/** Starts with the first scenario of the first plugin. */
export async function labOnPage(plugins: readonly PluginSource[], openHost: OpenHost): Promise<Lab> {
  providePlugins(plugins);
  const plugin = await plugins[0]!.load();
  const lab = new Lab(openHost, plugin, plugin.scenarios[0]!.scenario, {
    preferences: { ...DEFAULT_PREFERENCES, guides: false },
  });
  const element = document.createElement('div');
  document.body.append(element);
  createRoot(element).render(createElement(LabContext, { value: lab }, createElement(App)));
  return lab;
}
