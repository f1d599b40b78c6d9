/** A `defaults`, `frontend`, `backend` or `listen` section while it is being read. */
import { notice, type Notice } from '#balancing/config/parsed.ts';
import { defaultPool, defaultServer, type Pool, type PoolServer } from '#balancing/pool.ts';
import type { en } from '#balancing/strings/en.ts';
import type { Draft } from '#model/protocol.ts';
import { textOf, type Statement } from './syntax.ts';

export type Reason = keyof typeof en.notModelled;

/** A server with the parameters that only the parser needs. */
export type ServerDraft = Draft<PoolServer> & {
  line: number;
  cookie: string | null;
  hasCheckPort: boolean;
  /** The name of its `healthcheck` section. */
  healthcheck?: string;
};

/** What a section takes over from its `defaults`. */
interface Inherited {
  pool: Draft<Pool>;
  defaultServer: ServerDraft;
  /** Null if the section has neither `mode` nor `defaults`. */
  mode: string | null;
  balance: Statement | null;
  isConsistent: boolean;
  cookie: Statement | null;
  hasDynamicCookies: boolean;
  retryOn: Statement | null;
  /** The option that says whether connections are closed after a response, such as 'httpclose'. */
  closingOption: string | null;
  /** True if a check connects to a port of its own. */
  checkConnects: boolean;
  /** False if `option abortonclose` is left to the default, which depends on the version. */
  statesAbort: boolean;
}

export interface Listed extends Notice {
  readonly kind: Reason;
  /** A later line about the same topic replaces this one. */
  readonly topic: string;
}

export interface Section extends Inherited {
  readonly kind: string;
  readonly name: string;
  readonly line: number;
  readonly defaults: Section | null;
  readonly servers: ServerDraft[];
  /** The `use_backend` and `default_backend` lines. */
  readonly routes: Statement[];
  readonly stickRules: Statement[];
  stickTable: Statement | null;
  readonly listed: Listed[];
  /** The line that last set each topic in this section. */
  readonly topics: Map<string, number>;
  readonly warnings: Notice[];
}

export function openSection(kind: string, name: string, line: number, defaults: Section | null): Section {
  const inherited: Inherited = defaults ?? {
    pool: defaultPool('haproxy', []),
    defaultServer: { ...defaultServer('haproxy', '', -1), line, cookie: null, hasCheckPort: false },
    mode: kind === 'defaults' ? 'tcp' : null,
    balance: null,
    isConsistent: false,
    cookie: null,
    hasDynamicCookies: false,
    retryOn: null,
    closingOption: null,
    checkConnects: false,
    statesAbort: false,
  };
  return {
    ...inherited,
    pool: { ...inherited.pool },
    defaultServer: { ...inherited.defaultServer },
    kind,
    name,
    line,
    defaults,
    servers: [],
    routes: [],
    stickRules: [],
    stickTable: null,
    listed: [],
    topics: new Map(),
    warnings: [],
  };
}

/** Lists a statement, or a part of one, as not modelled. 'none' lists nothing. */
export function list(section: Section, statement: Statement, kind: Reason | 'none', topic = ''): void {
  if (topic !== '') section.topics.set(topic, statement.line);
  if (kind === 'none') return;
  section.listed.push({ ...notice(statement.line, textOf(statement), (s) => s.notModelled[kind]), kind, topic });
}

/** The section and its `defaults` sections, innermost first. */
export function lineageOf(section: Section): Section[] {
  const lineage = [section];
  for (let outer = section.defaults; outer !== null; outer = outer.defaults) lineage.push(outer);
  return lineage;
}

/** What is listed for a section, including what it inherits and has not overridden. */
export function listedFor(section: Section): Listed[] {
  const lineage = lineageOf(section);
  const lastLine = new Map(lineage.toReversed().flatMap(({ topics }) => [...topics]));
  return lineage.flatMap(({ listed }) => listed).filter(({ topic, line }) => (lastLine.get(topic) ?? line) === line);
}
