/**
 * The table of routes, with one entry per page. Addresses, shortcuts and search entries derive from it; see
 * `docs/contributing/add-a-page.md`. The table is not part of the first load.
 */
import type { ComponentType } from 'react';
import { parsePageAddress, type PagePath } from '#app/site/address/site-address.ts';
import type { Lab } from '#app/lab.ts';
import type { PageName } from '#app/state.ts';
import type { Localized } from '#model/language.ts';
import type { PluginSource } from '#model/plugin.ts';
import { learnRouteStrings } from '#ui/pages/course/strings/route.ts';
import { docsRouteStrings } from '#ui/pages/docs/strings/route.ts';
import { searchRouteStrings } from '#ui/pages/explore/strings/route.ts';
import { historyRouteStrings } from '#ui/pages/histories/strings/route.ts';
import { homeRouteStrings } from '#ui/pages/subjects/strings/home-route.ts';
import { loadRouteStrings } from '#ui/pages/load/strings/route.ts';
import { locksRouteStrings } from '#ui/pages/lock-services/strings/route.ts';
import { pipelineRouteStrings } from '#ui/pages/pipeline/strings/route.ts';
import { placementRouteStrings } from '#ui/pages/placement/strings/route.ts';
import { replicationRouteStrings } from '#ui/pages/replication/strings/route.ts';
import { rulesRouteStrings } from '#ui/pages/rule-lab/strings/route.ts';
import { storeRouteStrings } from '#ui/pages/store/strings/route.ts';
import { subjectRouteStrings, subjectsRouteStrings } from '#ui/pages/subjects/strings/route.ts';
import { commandLineRouteStrings, toolsRouteStrings } from '#ui/pages/tools/strings/route.ts';
import { traceRouteStrings } from '#ui/pages/traces/strings/route.ts';
import type { CommandOptions } from '#ui/shared/command.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { isSavedPage } from '#ui/shared/saved-page.ts';

/** A page. The inherited options apply to the command that opens it, whose id is the page's name. */
export interface Route<Name extends string = PageName> extends PagePath<Name>, CommandOptions {
  /** The part of the header that is highlighted on this page. For a tool, More shows its title. */
  readonly section?: 'learn' | 'tools' | 'docs';
  /** `title` is the page's heading. `label` is the label of its command, and defaults to the title. */
  readonly strings: Localized<{ readonly title: string; readonly label?: string }>;
  readonly load: () => Promise<ComponentType<PageProps>>;
}

/** Preserves the literal type of a route's name. */
const route = <Name extends string>(entry: Route<Name>): Route<Name> => entry;

/** Loads the descriptions of the subjects together with a page that lists them. */
async function withSubjects<T>(page: Promise<T>): Promise<T> {
  const subjects = import('#ui/shared/loading/subjects.ts').then(({ loadSubjects }) => loadSubjects());
  return (await Promise.all([page, subjects]))[0];
}

const loadHome = async (): Promise<ComponentType<PageProps>> =>
  (await withSubjects(import('#ui/pages/home/Home.tsx'))).Home;

const table = [
  route({
    name: 'front',
    path: '',
    strings: homeRouteStrings,
    load: loadHome,
    keys: ['g'],
    needs: ['browse'],
  }),
  // Saved links reach the home page as `#home` and `#/subjects` too.
  route({ name: 'home', path: 'subjects', strings: subjectsRouteStrings, load: loadHome, hidden: true }),
  // This page gets every address that no other page has, and reports the unknown ones.
  route({
    name: 'subject',
    path: '',
    strings: subjectRouteStrings,
    load: async () => (await withSubjects(import('#ui/pages/subjects/SubjectPage.tsx'))).SubjectPage,
    subpaths: true,
    hidden: true,
  }),
  route({
    name: 'placement',
    path: 'placement',
    section: 'tools',
    strings: placementRouteStrings,
    load: async () => (await import('#ui/pages/placement/Placement.tsx')).Placement,
    keys: ['p'],
    needs: ['browse'],
  }),
  route({
    name: 'store',
    path: 'store',
    section: 'tools',
    strings: storeRouteStrings,
    load: async () => (await import('#ui/pages/store/StorePage.tsx')).StorePage,
    needs: ['browse'],
  }),
  route({
    name: 'learn',
    path: 'learn',
    section: 'learn',
    strings: learnRouteStrings,
    load: async () => (await import('#ui/pages/course/Learn.tsx')).Learn,
    subpaths: true,
    needs: ['browse'],
  }),
  route({
    name: 'tools',
    path: 'tools',
    section: 'tools',
    strings: toolsRouteStrings,
    load: async () => (await import('#ui/pages/tools/Tools.tsx')).Tools,
    needs: ['browse'],
  }),
  route({
    name: 'history',
    path: 'tools/history',
    section: 'tools',
    strings: historyRouteStrings,
    load: async () => (await import('#ui/pages/histories/HistoryView.tsx')).HistoryView,
    needs: ['browse'],
  }),
  route({
    name: 'trace',
    path: 'tools/trace',
    section: 'tools',
    strings: traceRouteStrings,
    load: async () => (await import('#ui/pages/traces/TraceView.tsx')).TraceView,
    needs: ['browse'],
  }),
  route({
    name: 'search',
    path: 'tools/violations',
    section: 'tools',
    strings: searchRouteStrings,
    load: async () => (await import('#ui/pages/explore/Explore.tsx')).Explore,
    keys: ['e'],
    needs: ['browse', 'simulate'],
  }),
  route({
    name: 'rules',
    path: 'tools/safeguards',
    section: 'tools',
    strings: rulesRouteStrings,
    load: async () => (await withSubjects(import('#ui/pages/rule-lab/RuleLab.tsx'))).RuleLab,
    subpaths: true,
    keys: ['u'],
    needs: ['browse'],
  }),
  route({
    name: 'replication',
    path: 'tools/replication',
    section: 'tools',
    strings: replicationRouteStrings,
    load: async () => (await import('#ui/pages/replication/Replication.tsx')).Replication,
    needs: ['browse'],
  }),
  route({
    name: 'locks',
    path: 'tools/locks',
    section: 'tools',
    strings: locksRouteStrings,
    load: async () => (await import('#ui/pages/lock-services/LockServices.tsx')).LockServices,
    needs: ['browse'],
  }),
  route({
    name: 'load',
    path: 'load',
    section: 'tools',
    strings: loadRouteStrings,
    load: async () => (await import('#ui/pages/load/LoadPage.tsx')).LoadPage,
    needs: ['browse'],
  }),
  route({
    name: 'pipeline',
    path: 'tools/pipeline',
    section: 'tools',
    strings: pipelineRouteStrings,
    load: async () => (await import('#ui/pages/pipeline/PipelinePage.tsx')).PipelinePage,
    needs: ['browse'],
  }),
  route({
    name: 'command-line',
    path: 'tools/command-line',
    section: 'tools',
    strings: commandLineRouteStrings,
    load: async () => (await import('#ui/pages/tools/CommandLine.tsx')).CommandLine,
    needs: ['browse'],
  }),
  route({
    name: 'docs',
    path: 'docs',
    section: 'docs',
    strings: docsRouteStrings,
    load: async () => (await withSubjects(import('#ui/pages/docs/Docs.tsx'))).Docs,
    subpaths: true,
    needs: ['browse'],
  }),
];

declare module '#app/state.ts' {
  interface PageRegistry extends Record<(typeof table)[number]['name'], true> {}
}

const loadNotIncluded: Route['load'] = async () => (await import('#ui/shared/page/NotIncluded.tsx')).NotIncluded;

export const routes: readonly Route[] = isSavedPage
  ? table.map((entry) => ({ ...entry, hidden: true, load: loadNotIncluded }))
  : table;

export const pageNames: readonly PageName[] = routes.map(({ name }) => name);

/** If the address names a page, opens it before any run has started. */
export function beginOnPage(lab: Lab, plugins: readonly PluginSource[]): void {
  const page = parsePageAddress(location.hash, routes, plugins);
  if (page !== null) lab.screen.store.setState({ page, dialog: page });
}
