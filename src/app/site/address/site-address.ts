/**
 * The readable addresses of the site. A page has the address `#/path` and a scenario has `#/protocol/scenario`. A few
 * addresses open the editor. Addresses with parameters, such as `#s=…` and `#lesson=…`, contain a run; see
 * `address.ts`.
 */
import type { Page, PageName } from '#app/state.ts';

export interface PagePath<Name extends string = PageName> {
  /** `#name` opens the page too, as it did in earlier releases. Saved links depend on it. */
  readonly name: Name;
  /** The page has the address `#/path`. */
  readonly path: string;
  /** The page also handles the addresses below its path. With an empty path, it handles all that no other page does. */
  readonly subpaths?: boolean;
}

export interface ScenarioAddress {
  readonly protocol: string;
  readonly scenario: string;
  /** False for `?view=lab`, which plays the scenario without a guide and with the Timeline open. */
  readonly guided: boolean;
}

/** `#/own`, `#/examples/NAME`, `#/examples/NAME/SCENARIO` and `#/learn/raft/STEP`. The names are not checked yet. */
export type CodeAddress =
  | { readonly kind: 'own' }
  | { readonly kind: 'example'; readonly name: string; readonly scenario: string | null }
  | { readonly kind: 'step'; readonly number: string };

export function addressOfPage({ type, path = '', query = '' }: Page, pages: readonly PagePath[]): string {
  const parts = [pages.find(({ name }) => name === type)!.path, path].filter((part) => part !== '');
  return `#/${parts.join('/')}${query === '' ? '' : `?${query}`}`;
}

export function addressOfScenario({ protocol, scenario, guided }: ScenarioAddress): string {
  return `#/${protocol}/${scenario}${guided ? '' : '?view=lab'}`;
}

/** The handout about network splits, from its start or from the run of one protocol. */
export function addressOfSplits(protocol?: string): string {
  return `#handout=splits${protocol === undefined ? '' : `&run=${protocol}`}`;
}

/** Returns null if the fragment is empty or names a run. `protocols` tells a scenario's address from a page's. */
export function parsePageAddress(
  fragment: string,
  pages: readonly PagePath[],
  protocols: readonly { readonly name: string }[],
): Page | null {
  const parts = split(fragment);
  if (parts === null || parseScenarioAddress(fragment, protocols) !== null) return null;
  if (parseCodeAddress(fragment) !== null) return null;
  const { path, query, rooted } = parts;
  const page = (type: PageName, below = ''): Page => ({
    type,
    ...(below !== '' && { path: below }),
    ...(query !== '' && { query }),
  });
  const exact =
    pages.find(({ name }) => !rooted && name === path) ?? pages.find((candidate) => candidate.path === path);
  if (exact !== undefined) return page(exact.name);
  const parent = pages
    .filter(
      (candidate) => candidate.subpaths === true && (candidate.path === '' || path.startsWith(`${candidate.path}/`)),
    )
    .toSorted((a, b) => b.path.length - a.path.length)[0];
  return parent === undefined ? null : page(parent.name, path.slice(parent.path.length).replace(/^\//, ''));
}

export function parseScenarioAddress(
  fragment: string,
  protocols: readonly { readonly name: string }[],
): ScenarioAddress | null {
  const parts = split(fragment);
  const [protocol = '', ...rest] = parts?.path.split('/') ?? [];
  if (parts === null || rest.length === 0 || !protocols.some(({ name }) => name === protocol)) return null;
  return { protocol, scenario: rest.join('/'), guided: new URLSearchParams(parts.query).get('view') !== 'lab' };
}

export function parseCodeAddress(fragment: string): CodeAddress | null {
  const path = split(fragment)?.path ?? '';
  const [, name, scenario = null] = /^examples\/([^/]+)(?:\/(.+))?$/.exec(path) ?? [];
  const [, number] = /^learn\/raft\/(.+)$/.exec(path) ?? [];
  if (name !== undefined) return { kind: 'example', name, scenario };
  if (number !== undefined) return { kind: 'step', number };
  return path === 'own' ? { kind: 'own' } : null;
}

/** Users often omit the leading slash or add a trailing one, so both are optional. */
function split(fragment: string): { readonly path: string; readonly query: string; readonly rooted: boolean } | null {
  const [, path, query = ''] = /^#([^=?]+)(?:\?(.*))?$/s.exec(fragment) ?? [];
  return path === undefined ? null : { path: path.replace(/^\/|\/$/g, ''), query, rooted: path.startsWith('/') };
}
