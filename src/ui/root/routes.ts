/**
 * The table of routes, with one entry per page. Addresses, menu items, shortcuts and palette entries derive from it; see
 * `docs/add-a-page.md`. The table is not part of the first load.
 */
import type { ComponentType } from 'react';
import type { PageName } from '#app/state.ts';
import type { Localized } from '#model/language.ts';
import { learnRouteStrings } from '#ui/pages/course/strings/route.ts';
import { searchRouteStrings } from '#ui/pages/explore/strings/route.ts';
import { historyRouteStrings } from '#ui/pages/histories/strings/route.ts';
import { homeRouteStrings } from '#ui/pages/home/strings/route.ts';
import { locksRouteStrings } from '#ui/pages/lock-services/strings/route.ts';
import { placementRouteStrings } from '#ui/pages/placement/strings/route.ts';
import { rulesRouteStrings } from '#ui/pages/rule-lab/strings/route.ts';
import { traceRouteStrings } from '#ui/pages/traces/strings/route.ts';
import type { CommandOptions } from '#ui/shared/command.ts';
import type { PageProps } from '#ui/shared/page/ViewFrame.tsx';

/** A page. The inherited options apply to the command that opens it. */
export interface Route<Name extends string = PageName> extends CommandOptions {
  /** The page has the address `#name`, and its command has this id. Saved links depend on it. */
  readonly name: Name;
  /** `title` is the page's heading. `label` is the label of its command, and defaults to the title. */
  readonly strings: Localized<{ readonly title: string; readonly label?: string }>;
  readonly load: () => Promise<ComponentType<PageProps>>;
}

/** Keeps the name of an entry in its type. */
const route = <Name extends string>(entry: Route<Name>): Route<Name> => entry;

const table = [
  route({
    name: 'home',
    strings: homeRouteStrings,
    load: async () => (await import('#ui/pages/home/Home.tsx')).Home,
    keys: ['g'],
    menu: 'run',
    unavailableIn: ['embedded', 'live'],
  }),
  route({
    name: 'search',
    strings: searchRouteStrings,
    load: async () => (await import('#ui/pages/explore/Explore.tsx')).Explore,
    keys: ['e'],
    menu: 'pages',
    unavailableIn: ['embedded', 'attached'],
  }),
  route({
    name: 'learn',
    strings: learnRouteStrings,
    load: async () => (await import('#ui/pages/course/Learn.tsx')).Learn,
    menu: 'pages',
    menuBefore: 'search',
    unavailableIn: ['embedded', 'live'],
  }),
  route({
    name: 'rules',
    strings: rulesRouteStrings,
    load: async () => (await import('#ui/pages/rule-lab/RuleLab.tsx')).RuleLab,
    keys: ['u'],
    menu: 'pages',
    unavailableIn: ['embedded', 'live'],
  }),
  route({
    name: 'placement',
    strings: placementRouteStrings,
    load: async () => (await import('#ui/pages/placement/Placement.tsx')).Placement,
    keys: ['p'],
    menu: 'pages',
    unavailableIn: ['embedded', 'live'],
  }),
  route({
    name: 'locks',
    strings: locksRouteStrings,
    load: async () => (await import('#ui/pages/lock-services/LockServices.tsx')).LockServices,
    menu: 'pages',
    unavailableIn: ['embedded', 'live'],
  }),
  // These two pages open when the user opens a file that another program wrote.
  route({
    name: 'history',
    strings: historyRouteStrings,
    load: async () => (await import('#ui/pages/histories/HistoryView.tsx')).HistoryView,
    hidden: true,
  }),
  route({
    name: 'trace',
    strings: traceRouteStrings,
    load: async () => (await import('#ui/pages/traces/TraceView.tsx')).TraceView,
    hidden: true,
  }),
];

declare module '#app/state.ts' {
  interface PageRegistry extends Record<(typeof table)[number]['name'], true> {}
}

export const routes: readonly Route[] = table;

export const pageNames: readonly PageName[] = routes.map(({ name }) => name);
