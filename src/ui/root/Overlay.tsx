/** Shows the page or dialog that is open, and loads its code on first use. */
import type { ComponentType } from 'react';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { withExplanations } from '#ui/shared/loading/plugins.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLabState } from '#ui/shared/use-lab.ts';
import { routes, type Route } from './routes.ts';

const Dialogs = lazyPart(async () => (await withExplanations(import('./Dialogs.tsx'))).Dialogs);

const pages: readonly (Route & { readonly Page: ComponentType<PageProps> })[] = routes.map((route) => ({
  ...route,
  Page: lazyPart(route.load),
}));

export function Overlay() {
  const { type, language } = useLabState(({ dialog, language }) => ({ type: dialog?.type, language }));
  const page = pages.find(({ name }) => name === type);
  return page === undefined ? <Dialogs /> : <page.Page title={page.strings[language].title} />;
}
