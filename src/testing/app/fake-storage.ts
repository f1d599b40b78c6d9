/** A `Storage` that can be full or blocked. */
export class FakeStorage {
  readonly items: Map<string, string>;
  /** The most characters that all keys and values may have together. */
  quota = 5_000_000;
  isBlocked = false;
  private readonly onChange: (key: string) => void;

  constructor(onChange: (key: string) => void, items: Iterable<[string, string]> = []) {
    this.onChange = onChange;
    this.items = new Map(items);
  }

  get used(): number {
    return this.items.entries().reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  }

  get length(): number {
    return this.access().size;
  }

  key(index: number): string | null {
    return [...this.access().keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.access().get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    const old = this.getItem(key);
    const growth = old === null ? key.length + value.length : value.length - old.length;
    if (growth > 0 && this.used + growth > this.quota)
      throw new DOMException('The storage is full.', 'QuotaExceededError');
    this.items.set(key, value);
    if (value !== old) this.onChange(key);
  }

  removeItem(key: string): void {
    if (this.access().delete(key)) this.onChange(key);
  }

  private access(): Map<string, string> {
    if (this.isBlocked) throw new DOMException('The storage is blocked.', 'SecurityError');
    return this.items;
  }
}
