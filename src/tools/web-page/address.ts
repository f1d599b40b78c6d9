/**
 * Decides whether a saved page opens its own run or what its address names. The lab writes every step into the address, so
 * each history entry records which saved run it came from. A reload then keeps the reader's moment, unless the file has changed.
 */
import type { SavedPage } from '#app/share/web-page.ts';
import { entryState, pushEntry, replaceEntry } from '#app/site/address/history.ts';

const NAMES_NOTHING = /^#?\/?[?&]?(lang=[\w-]*)?$/;

const sourceOfEntry = (): unknown => entryState()['savedRun'];

export function followAddress(link: string): Pick<SavedPage, 'isFromSavedRun' | 'openSavedRun' | 'markOfEntry'> {
  let source = sourceOfEntry();
  const writeLink = (write: typeof pushEntry): void => {
    source = link;
    const language = /[#&?](lang=[\w-]+)/.exec(location.hash)?.[1];
    write(language === undefined ? link : `${link}&${language}`, { savedRun: link });
  };
  if (NAMES_NOTHING.test(location.hash) || (source ?? link) !== link) writeLink(replaceEntry);
  addEventListener('popstate', () => {
    if (/^#?\/?$/.test(location.hash)) writeLink(replaceEntry);
    else if (!NAMES_NOTHING.test(location.hash)) source = sourceOfEntry();
  });
  return {
    isFromSavedRun: () => source === link,
    markOfEntry: () => ({ savedRun: source }),
    openSavedRun() {
      writeLink(pushEntry);
      dispatchEvent(new PopStateEvent('popstate'));
    },
  };
}
