/** What the build, the page and the service worker must agree on for the lab to work offline. */

/** The name of the `meta` element that marks a page as the lab. Its content is the build's id. */
export const BUILD_META = 'consensus-lab-build';

/** Returns null if the page is not the lab. */
export function buildOfPage(html: string): string | null {
  const tag = new RegExp(`<meta[^>]*${BUILD_META}[^>]*>`).exec(html)?.[0] ?? '';
  return /content=["']?(\w+)/.exec(tag)?.[1] ?? null;
}

/** Several labs can share an origin, so each folder has its own cache. */
export const cacheNameOf = (folder: string): string => `consensus-lab ${folder}`;

/** Some servers answer a request for a missing file with their start page. */
export function isAsset(response: Response): boolean {
  return response.status === 200 && response.headers.get('content-type')?.startsWith('text/html') !== true;
}

/** Whether the server is failing or overloaded. GitHub Pages answers too many requests with 429. */
export function isOutage({ status }: Response): boolean {
  return status >= 500 || [408, 425, 429].includes(status);
}

/** Whether the answer is an outage or a request to log in, neither of which says what the server has. */
export function isInconclusive(response: Response): boolean {
  return isOutage(response) || [401, 403].includes(response.status) || (response.redirected && !isAsset(response));
}

/** Whether the start page shows that another site has taken the lab's address. */
export async function isOtherSite(startPage: Response, scope: string): Promise<boolean> {
  // Other projects use the same port on localhost, and may begin with a redirect or have no start page.
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(new URL(scope).hostname);
  if (isInconclusive(startPage) || (!isLocal && !startPage.ok)) return false;
  return buildOfPage(await startPage.text()) === null;
}

export const MANIFEST_FILE = 'offline.json';

/** The files that a part of the lab needs, as indexes into `files`. */
export interface Part {
  readonly page: readonly number[];
  readonly workers: readonly number[];
  readonly translations: { readonly [language: string]: readonly number[] };
}

/** The id of the element in `index.html` that holds the `Preloads`. */
export const PRELOADS_ID = 'preloads';

/** Tells the script in `index.html` that the frame has arrived. Its detail is the address's subject, or null. */
export const SUBJECT_EVENT = 'lab-subject-found';
/** The page dispatches this on `window` when it replaces the loading screen. */
export const SHOWN_EVENT = 'lab-shown';

export interface Preloads {
  readonly files: readonly string[];
  /** Each part is needed by the addresses that match its regular expression. A late one follows the first picture. */
  readonly rules: readonly (readonly [pattern: string, part: Part, isLate?: boolean])[];
  /** The page starts with the first subject. */
  readonly subjects: readonly string[];
  /** The tags of the translations. */
  readonly languages: readonly string[];
}

export interface Manifest {
  readonly build: string;
  /** All assets of the build. */
  readonly files: readonly string[];
  /** The scripts that make the offline copy, except those that the page has already loaded. */
  readonly prefetcher: readonly string[];
  /** JSON files that map the names of many small assets to their text, each with the indexes of its assets. */
  readonly packs: { readonly [file: string]: readonly number[] };
  /** The run screen without any subject. */
  readonly screen: Part;
  readonly subjects: { readonly [name: string]: Part };
}
