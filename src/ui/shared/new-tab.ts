import { savedPage } from './saved-page.ts';

/**
 * Opens the lab at a fragment, without its `#`. Call this during a click: WebKit allows a new tab only then, so a fragment
 * that takes time to compute is given as a promise.
 */
export function openInNewTab(fragment: string | Promise<string>, page = addressOfLab()): void {
  if (typeof fragment === 'string') return void window.open(`${page}#${fragment}`, '_blank', 'noopener');
  const tab = window.open();
  void fragment.then(
    (ready) => tab?.location.replace(new URL(`${page}#${ready}`, location.href)),
    (error: unknown) => {
      tab?.close();
      throw error;
    },
  );
}

/** A saved page in a `srcdoc` frame has no address, so it opens a copy of itself. */
function addressOfLab(): string {
  return savedPage === undefined || /^(https?|file):$/.test(location.protocol)
    ? location.pathname
    : URL.createObjectURL(new Blob([savedPage.html], { type: 'text/html' }));
}
