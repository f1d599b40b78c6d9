/**
 * What the user has typed but not saved anywhere else. Drafts belong to the tab: they survive a reload and other links,
 * never enter an address, and are gone when the tab closes. An embedded lab keeps them only in memory.
 * They are not validated, so give a draft another name when you change its shape.
 */
import type { StoreApi } from 'zustand/vanilla';
import { cachedPerObject } from '#base/maps.ts';
import type { Screen } from './screen.ts';
import { Stored, type Format } from './stored.ts';
import { warnBeforeLeaving } from './unsaved.ts';

/** A tab can store about five million characters in all. */
export const MAX_DRAFT_LENGTH = 1_000_000;

/** An empty number field holds NaN, which JSON lacks. */
const NAN = '\0NaN';

const FORMAT: Format<unknown> = {
  parse: (text) => JSON.parse(text, (_, value: unknown) => (value === NAN ? NaN : value)),
  print(draft) {
    let length = 0;
    return JSON.stringify(draft, (_, value: unknown) => {
      // This stops before a huge log is copied.
      if (typeof value === 'string') length += value.length;
      if (length > MAX_DRAFT_LENGTH) throw new RangeError('The draft is too long to store');
      return Number.isNaN(value) ? NAN : value;
    });
  },
};

export class Drafts {
  private readonly stored: Stored<unknown>;
  /** The drafts since the last reload, as the very objects that were given. */
  private readonly known = new Map<string, unknown>();
  private readonly followed = new Set<string>();

  constructor(embedded: boolean) {
    this.stored = new Stored('draft.', FORMAT, embedded ? 'memory' : 'tab');
  }

  get<T>(name: string): T | null {
    if (!this.known.has(name)) this.known.set(name, this.stored.get(name));
    return this.known.get(name) as T | null;
  }

  /** Null discards the draft. A value must be plain data. */
  set(name: string, value: unknown): void {
    this.known.set(name, value);
    // If the new value does not fit, a reload must not bring back the previous one.
    this.stored.set(null, name);
    this.stored.set(value, name);
  }

  /** For pasted text, which may have no other copy: the browser asks before a reload that would lose it. */
  setPasted(name: string, value: unknown): void {
    this.set(name, value);
    warnBeforeLeaving(name, this.stored.area === 'tab' && !this.stored.isSaved(name));
  }

  /** Restores these fields of a store, and saves them whenever they change. Later calls with the same name do nothing. */
  follow<S extends object>(name: string, store: StoreApi<S>, fields: readonly (keyof S)[]): void {
    if (this.followed.has(name)) return;
    this.followed.add(name);
    store.setState(this.get<Partial<S>>(name) ?? {});
    store.subscribe((state, before) => {
      if (fields.some((field) => state[field] !== before[field]))
        this.setPasted(name, Object.fromEntries(fields.map((field) => [field, state[field]])));
    });
  }
}

const draftsOfScreen = cachedPerObject((screen: Screen) => new Drafts(screen.store.getState().embedded));

export const draftsOf = (lab: { readonly screen: Screen }): Drafts => draftsOfScreen(lab.screen);
