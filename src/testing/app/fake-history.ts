/** The `history` and the `location` of a tab whose entries all belong to one document. */
export interface HistoryEntry {
  url: string;
  state: unknown;
}

/** Safari's limit on `pushState` and `replaceState`. */
const MAX_WRITES = 100;
const PERIOD_MS = 10_000;

export class FakeHistory {
  readonly entries: HistoryEntry[];
  index: number;
  /** The most characters that an entry's state may have as JSON. */
  maxStateLength = Infinity;
  private writes: readonly number[] = [];
  private readonly queueEvent: (event: Event) => void;

  constructor(entries: readonly HistoryEntry[], index: number, queueEvent: (event: Event) => void) {
    this.entries = structuredClone([...entries]);
    this.index = index;
    this.queueEvent = queueEvent;
  }

  /** An entry keeps its identity when it is replaced. */
  get entry(): HistoryEntry {
    return this.entries[this.index]!;
  }

  get length(): number {
    return this.entries.length;
  }

  get state(): unknown {
    return structuredClone(this.entry.state);
  }

  pushState(state: unknown, _title: string, address: string | URL = ''): void {
    this.push(this.checkWrite(state, address));
  }

  replaceState(state: unknown, _title: string, address: string | URL = ''): void {
    Object.assign(this.entry, this.checkWrite(state, address));
  }

  /** Does nothing beyond either end. */
  go(delta: number): void {
    const { url } = this.entry;
    if (this.entries[this.index + delta] === undefined) return;
    this.index += delta;
    this.announce(url);
  }

  /** Follows a link to a fragment. */
  navigate(address: string, replaces = false): void {
    const from = this.entry.url;
    const url = new URL(address, from).href;
    if (url !== from && !replaces) this.push({ url, state: null });
    else Object.assign(this.entry, { url, state: url === from ? this.entry.state : null });
    this.announce(from);
  }

  createLocation(): object {
    const navigate = (address: string): void => this.navigate(address);
    const location = { assign: navigate, replace: (address: string) => this.navigate(address, true) };
    const setHash = (hash: string): void => {
      const wanted = hash.replace(/^#?/, '#');
      if (wanted !== new URL(this.entry.url).hash) navigate(wanted);
    };
    for (const part of ['href', 'origin', 'protocol', 'host', 'hostname', 'pathname', 'search', 'hash'] as const)
      Object.defineProperty(location, part, {
        get: () => new URL(this.entry.url)[part],
        ...(part === 'hash' && { set: setHash }),
      });
    return location;
  }

  private push(entry: HistoryEntry): void {
    this.entries.splice(++this.index, Infinity, entry);
  }

  private checkWrite(state: unknown, address: string | URL): HistoryEntry {
    this.writes = [...this.writes.filter((time) => Date.now() - time < PERIOD_MS), Date.now()];
    if (this.writes.length > MAX_WRITES) throw new DOMException('The history changes too often.', 'SecurityError');
    if (JSON.stringify(state ?? null).length > this.maxStateLength)
      throw new DOMException('The state is too large.', 'DataCloneError');
    const { url } = this.entry;
    return { url: address === '' ? url : new URL(address, url).href, state: structuredClone(state) };
  }

  private announce(oldURL: string): void {
    const newURL = this.entry.url;
    this.queueEvent(Object.assign(new Event('popstate'), { state: this.state }));
    if (newURL !== oldURL) this.queueEvent(Object.assign(new Event('hashchange'), { oldURL, newURL }));
  }
}
