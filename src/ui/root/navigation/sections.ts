import { routes, type Route } from '#ui/root/routes.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';

export interface SectionLink {
  readonly section: Route['section'];
  readonly href: string;
  readonly title: string;
}

/** The links of the header. Each leads to the page whose path is the name of its section. */
export function useSections(): readonly SectionLink[] {
  const { language, isLive } = useLabState(({ language, live }) => ({ language, isLive: live !== undefined }));
  return routes
    .filter(({ path, section }) => path === section && !isLive && !isSavedPage)
    .map(({ section, path, strings }) => ({ section, href: `#/${path}`, title: strings[language].title }));
}

/** The route of the open page, or undefined on the run screen. */
export function useOpenRoute(): Route | undefined {
  return useLabState(({ page }) => routes.find(({ name }) => name === page?.type));
}
