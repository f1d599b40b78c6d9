/**
 * The script at the end of `index.html`, which requests all the files for the address's first picture before any other script has
 * arrived. Otherwise each file would have to arrive before the page learns of the next. `tools/site/preloads.ts` bundles it
 * and writes its table. Failures are left to the code that needs the file.
 */
import { SMALL_WINDOW } from '#app/screen/drawers.ts';
import { provideTranslations } from '#app/screen/languages.ts';
import { storedPreferences } from '#app/screen/preferences.ts';
import { fromBase64url } from '#app/share/base64url.ts';
import { findFirstLanguage, splitLanguage } from '#app/site/address/link-language.ts';
import { parseScenarioAddress } from '#app/site/address/site-address.ts';
import { DEFAULT_PREFERENCES } from '#app/state.ts';
import { PRELOADS_ID, SHOWN_EVENT, SUBJECT_EVENT, type Part, type Preloads } from '#hosts/offline/site.ts';

type Priority = 'high' | 'low';

const DIGEST_BYTES = 4;

const { files, rules, subjects, languages } = JSON.parse(document.getElementById(PRELOADS_ID)!.textContent) as Preloads;
const query = new URLSearchParams(location.search);
const embedded = query.get('embed') === '1';
// Only the tags matter, because this script loads no translation itself.
provideTranslations(Object.fromEntries(languages.map((tag) => [tag, () => Promise.reject(new Error(tag))])));
const language = findFirstLanguage(embedded ? DEFAULT_PREFERENCES : storedPreferences(), embedded);
const requested = new Set<number>();

/** `subject` is null for a page, and undefined if it is not known. */
function findRules(subject: string | null | undefined): Preloads['rules'] {
  const fragment = withDefaultDrawers(splitLanguage(location.hash).rest);
  const addresses = [fragment, subject === null ? 'no subject' : `#/${subject ?? ''}/${fragment}`];
  return rules.filter(([pattern]) => addresses.some((address) => new RegExp(pattern).test(address)));
}

function requestForPage({ page, translations }: Part, priority: Priority): void {
  for (const index of [...page, ...(translations[language] ?? [])]) request(index, priority, true);
}

function preloadFirstPicture(subject: string | null | undefined): void {
  for (const [, part, isLate] of findRules(subject)) if (isLate !== true) requestForPage(part, 'high');
}

/** These wait until the frame has arrived, because many servers ignore priorities and would let them delay it. */
function preloadRest(subject: string | null): void {
  preloadFirstPicture(subject);
  const parts = findRules(subject).map(([, part]) => part);
  for (const part of parts) requestForPage(part, 'low');
  const requestForWorkers = (): void => {
    for (const index of parts.flatMap(({ workers }) => workers)) request(index, 'low', false);
  };
  // Even requesting these takes processor time, so they also wait until the first picture has been painted.
  addEventListener(SHOWN_EVENT, () => requestAnimationFrame(() => setTimeout(requestForWorkers)));
}

/** A link without `open=` opens the Timeline, unless it names a mode or the screen has no room (`screen-place.ts`). */
function withDefaultDrawers(fragment: string): string {
  const isPlain = fragment.startsWith('#s=') && !/&(open|g|ask|lesson|exercise|challenge)=/.test(fragment);
  const hasRoom = !embedded && !query.has('present') && !matchMedia(SMALL_WINDOW).matches;
  return isPlain && hasRoom ? `${fragment}&open=timeline` : fragment;
}

function request(index: number, priority: Priority, isForPage: boolean): void {
  if (requested.has(index)) return;
  requested.add(index);
  const href = new URL(files[index]!, location.href).href;
  if (isForPage && href.endsWith('.js')) {
    const attributes = { rel: 'modulepreload', fetchPriority: priority, href };
    document.head.append(Object.assign(document.createElement('link'), attributes));
  } else {
    // A `preload` link would not reach the workers, and logs a warning if its style sheet is not used soon.
    fetch(href, { priority })
      .then((response) => response.arrayBuffer())
      .catch(() => undefined);
  }
}

/** Lessons and exercises are left to the page, which reports their subject when it has found it. */
async function findSubject(fragment: string): Promise<string | null | undefined> {
  if (fragment === '') return subjects[0];
  const packed = /[#&]s=\d+\.([\w-]+)/.exec(fragment)?.[1];
  if (packed !== undefined) return readSubjectOfLink(packed).catch(() => undefined);
  if (/^#[^?]*=/.test(fragment)) return undefined;
  const protocols = subjects.map((name) => ({ name }));
  return parseScenarioAddress(fragment, protocols)?.protocol ?? null;
}

/** After its digest, a link is a deflated JSON array that begins with the subject (`codec.ts`). */
async function readSubjectOfLink(packed: string): Promise<string | undefined> {
  const { readable, writable } = new DecompressionStream('deflate-raw');
  const writing = writable.getWriter().write(fromBase64url(packed)!.subarray(DIGEST_BYTES));
  writing.catch(() => undefined); // Reading fails too.
  const { value } = await readable.getReader().read();
  return /^\["([\w-]+)"/.exec(new TextDecoder().decode(value))?.[1];
}

// The live page has no address, and loads its own code.
if (!query.has('live')) {
  addEventListener(SUBJECT_EVENT, (event) => preloadRest((event as CustomEvent<string | null>).detail));
  void findSubject(splitLanguage(location.hash).rest).then(preloadFirstPicture);
}
