/** The nginx or HAProxy file that the user has pasted or dropped. It is a draft of the tab. */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import type { Notice } from '#balancing/config/parsed.ts';
import { MAX_CONFIG_BYTES } from '#balancing/limits.ts';
import { cachedPerObject } from '#base/maps.ts';

export interface ConfigDraft {
  readonly text: string;
  /** The file's name, or '' for pasted text. */
  readonly name: string;
  /** The chosen pool. Null, or a name that the text does not have, means the first. */
  readonly pool: string | null;
  /** Why the last file was not loaded. The text is then still the previous one. */
  readonly problem: 'tooLarge' | 'unreadable' | 'otherKind' | null;
  readonly isOpen: boolean;
  /** The pool whose settings were last handed over, with the directives that those settings lack. */
  readonly applied: { readonly pool: string; readonly notModelled: readonly Notice[] } | null;
}

export const configDraftOf = cachedPerObject((lab: Lab) => {
  const store = createStore<ConfigDraft>(() => ({
    text: '',
    name: '',
    pool: null,
    problem: null,
    isOpen: false,
    applied: null,
  }));
  draftsOf(lab).follow('balancer file', store, ['text', 'name', 'pool']);
  return store;
});

/** Replaces the text, unless the new one is too large. */
export function setConfigText(lab: Lab, text: string, name: string): void {
  configDraftOf(lab).setState(text.length > MAX_CONFIG_BYTES ? { problem: 'tooLarge' } : { text, name, problem: null });
}
