/**
 * The page's only access to the browser's storage. Every read goes to the storage, so a tab never works on a value that
 * another tab has replaced. A value that the browser refuses to store stays in memory.
 */

/** `device` is shared by all tabs, `tab` survives a reload, and `memory` is for an embedded lab, which stores nothing. */
export type Area = 'device' | 'tab' | 'memory';

export interface Format<T> {
  /** Throws if the text is damaged, and the value then counts as missing. */
  readonly parse: (text: string) => T;
  readonly print: (value: T) => string;
}

const CHANGE_EVENTS = ['storage', 'pageshow'];

export const TEXT: Format<string> = { parse: String, print: String };

/** `check` throws if the parsed value is not a `T`. */
export function json<T>(check: (value: unknown) => T): Format<T> {
  return { parse: (text) => check(JSON.parse(text)), print: JSON.stringify };
}

/** One value, or several with an `id` each. The key in the storage is `consensus-lab.`, the name and the id. */
export class Stored<T> {
  readonly area: Area;
  private readonly prefix: string;
  private readonly format: Format<T>;
  private readonly unsaved = new Map<string, T | null>();
  private readonly listeners = new Set<() => void>();

  constructor(name: string, format: Format<T>, area: Area = 'device') {
    this.prefix = `consensus-lab.${name}`;
    this.format = format;
    this.area = area;
  }

  get(id = ''): T | null {
    if (this.unsaved.has(id)) return this.unsaved.get(id)!;
    return this.access((storage) => {
      const text = storage.getItem(this.prefix + id);
      return text === null ? null : this.format.parse(text);
    });
  }

  /** Null deletes the value. */
  set(value: T | null, id = ''): void {
    this.unsaved.set(id, value);
    this.access((storage) => {
      if (value === null) storage.removeItem(this.prefix + id);
      else storage.setItem(this.prefix + id, this.format.print(value));
      this.unsaved.delete(id);
    });
    for (const listener of this.listeners) listener();
  }

  /** False if the value is only in memory, and so is lost when the page closes. */
  isSaved(id = ''): boolean {
    return !this.unsaved.has(id) && this.access(() => true) !== null;
  }

  /** The ids that may have a value. */
  ids(): readonly string[] {
    const keys = this.access((storage) => Array.from({ length: storage.length }, (_, index) => storage.key(index)!));
    const ids = (keys ?? []).filter((key) => key.startsWith(this.prefix)).map((key) => key.slice(this.prefix.length));
    return [...new Set([...this.unsaved.keys(), ...ids])];
  }

  /** Calls `listener` when a value may have changed, here or in another tab. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    // The key is missing if the storage was cleared, or if the page returns from the back/forward cache.
    const onChange = ({ key }: Event & { readonly key?: string | null }): void => {
      if (key?.startsWith(this.prefix) !== false) listener();
    };
    this.listeners.add(listener);
    for (const type of CHANGE_EVENTS) globalThis.addEventListener?.(type, onChange);
    return () => {
      this.listeners.delete(listener);
      for (const type of CHANGE_EVENTS) globalThis.removeEventListener?.(type, onChange);
    };
  }

  /** Returns null if the storage is blocked or full, or if its text is damaged. */
  private access<R>(action: (storage: Storage) => R): R | null {
    try {
      const storage = this.area === 'memory' ? null : this.area === 'tab' ? sessionStorage : localStorage;
      return storage ? action(storage) : null;
    } catch {
      return null;
    }
  }
}
