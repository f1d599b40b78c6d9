/** Finds the upstreams of an nginx file and the locations that use them. */
import { inFileOrder, notice, refuse, UNNAMED_POOL, type Notice, type ParsedPool } from '#balancing/config/parsed.ts';
import type { Pool } from '#balancing/pool.ts';
import { assembleFiles } from './dump.ts';
import { MODULE_PREFIX } from './known.ts';
import { chainOf, readScope, settingsIn, type Scope } from './proxy.ts';
import { reuseIn } from './reuse.ts';
import { checkSpelling } from './spelling.ts';
import { textOf, type Directive } from './syntax.ts';
import { readUpstream, UPSTREAM_ONLY, type Upstream } from './upstream.ts';

interface Declared {
  readonly name: string;
  readonly line: number;
  readonly scope: Scope;
  readonly upstream: Upstream;
}

/** A directive such as `proxy_pass`. */
interface Use {
  readonly directive: Directive;
  readonly module: string;
  readonly scope: Scope;
  readonly port: string | undefined;
}

interface Found {
  /** Both maps are keyed by `keyOf`. */
  readonly upstreams: Map<string, Declared>;
  readonly uses: Map<string, Use[]>;
  /** False for a fragment, in which anything may be at the top level. */
  readonly isWhole: boolean;
  /** Unknown directives and missing files. They could affect any pool, wherever they are. */
  readonly unread: Notice[];
}

/** The key of uses whose upstream is chosen by a variable. */
const ANY = '$';

/** Names ignore case, and `http` and `stream` each have their own. */
const keyOf = (name: string, { isStream }: Scope): string => `${isStream ? 'stream' : 'http'} ${name.toLowerCase()}`;

function addUpstream(found: Found, directive: Directive, scope: Scope): void {
  const { args, line, block } = directive;
  if (block === null) refuse(line, (s) => s.wrong.needsBlock(textOf(directive)));
  if (args.length !== 1) refuse(line, (s) => s.wrong.invalid(textOf(directive), 'upstream backend { … }'));
  if (scope.name === '' ? found.isWhole : scope.name !== 'http' && scope.name !== 'stream')
    refuse(line, (s) => s.wrong.misplaced('upstream', scope.isStream ? 'stream' : 'http'));
  const name = args[0]!;
  const earlier = found.upstreams.get(keyOf(name, scope));
  if (earlier !== undefined) refuse(line, (s) => s.wrong.duplicate(name, earlier.line));
  found.upstreams.set(keyOf(name, scope), {
    name,
    line,
    scope,
    upstream: readUpstream(name, line, block, scope.isStream),
  });
}

function addUse(found: Found, directive: Directive, module: string, scope: Scope): void {
  const { name, args, line } = directive;
  const [, scheme, host = '', port] = /^(\w+:\/\/)?([^:/]*)(?::(\d+))?/.exec(args[0] ?? '')!;
  const needsScheme = module === 'proxy' && !scope.isStream;
  const hasValidScheme = needsScheme ? /^https?:/i.test(scheme ?? '') : !scope.isStream || scheme === undefined;
  if (args.length !== 1 || !(hasValidScheme || args[0]!.includes('$')))
    refuse(line, (s) => s.wrong.invalid(textOf(directive), `${name} ${needsScheme ? 'http://' : ''}backend;`));
  const isPlaced = scope.isStream ? scope.name === 'server' : /^(?:location|if|limit_except)$/.test(scope.name);
  if (!isPlaced && scope.name !== '')
    refuse(line, (s) => s.wrong.misplaced(name, scope.isStream ? 'server' : 'location'));
  const target = host.startsWith('$') ? ANY : host.split('$', 1)[0]!;
  const key = keyOf(target, scope);
  if (!found.uses.has(key)) found.uses.set(key, []);
  found.uses.get(key)!.push({ directive, module, scope, port });
}

function walk(found: Found, scope: Scope): void {
  for (const listed of readScope(scope).listed)
    if (listed.kind === 'unknown' || listed.kind === 'include') found.unread.push(listed);
  for (const directive of scope.directives) {
    const { name, line, block } = directive;
    const module = MODULE_PREFIX.exec(name)?.[1];
    checkSpelling(directive);
    if (module !== undefined && scope.name === '' && found.isWhole)
      refuse(line, (s) => s.wrong.misplaced(name, 'http'));
    if (name === 'upstream') addUpstream(found, directive, scope);
    else if (name === `${module}_pass`) addUse(found, directive, module!, scope);
    else if (isUpstreamContent(directive)) refuse(line, (s) => s.wrong.misplaced(textOf(directive), 'upstream'));
    else if (block !== null && /^(?:http|stream|server|location|if|limit_except)$/.test(name)) {
      const isStream = name === 'stream' || (name !== 'http' && scope.isStream);
      walk(found, { name, directives: block, isStream, parent: scope });
    }
  }
}

const isUpstreamContent = ({ name, block }: Directive): boolean =>
  UPSTREAM_ONLY.has(name) || (name === 'server' && block === null);

/** Gives loose `server` lines the upstream that they were copied out of. */
function wrapLooseServers(directives: readonly Directive[]): readonly Directive[] {
  const first = directives.find(isUpstreamContent);
  if (first === undefined || directives.some(({ block }) => block !== null)) return directives;
  const isOutside = ({ name }: Directive): boolean => MODULE_PREFIX.test(name);
  const block = directives.filter((directive) => !isOutside(directive));
  return [
    { name: 'upstream', args: [UNNAMED_POOL], line: first.line, argLines: [], block },
    ...directives.filter(isOutside),
  ];
}

/** In a fragment, a `server` block that passes to a bare name belongs in `stream`. */
const isStreamServer = ({ name, block }: Directive): boolean =>
  name === 'server' && block?.some((inner) => inner.name === 'proxy_pass' && !inner.args[0]?.includes('://')) === true;

/** Some directives matter only with certain upstreams. */
function isRelevant(kind: string, { pool, hasZone }: Upstream): boolean {
  const key = pool.algorithm === 'source-hash' ? '$remote_addr' : pool.algorithm.endsWith('hash') ? pool.hashKey : '';
  if (kind === 'workers') return !hasZone;
  if (kind === 'source') return key.includes('remote_addr');
  return kind !== 'rewrite' || /\$\{?(?:uri|document_uri|arg|query_string)/.test(key);
}

function finish(found: Found, { name, line, scope, upstream }: Declared): ParsedPool {
  const direct = found.uses.get(keyOf(name, scope)) ?? [];
  const indirect = found.uses.get(keyOf(ANY, scope)) ?? [];
  const withPort = direct.find(({ port }) => port !== undefined);
  if (withPort !== undefined) refuse(withPort.directive.line, (s) => s.wrong.upstreamPort(name));
  const reuseFor = (use: Use | undefined) =>
    use === undefined || !upstream.pool.keepAlive ? null : reuseIn(use.scope, use.module, upstream.keepalive!);
  const poolFor = (use: Use | undefined): Pool => ({
    ...upstream.pool,
    ...settingsIn(use?.scope ?? scope, use?.module ?? 'proxy'),
    keepAlive: reuseFor(use)?.isPossible ?? upstream.pool.keepAlive,
  });
  const first = direct[0] ?? indirect[0];
  const pool = poolFor(first);
  const notModelled = (): Notice[] => {
    const scopes = new Set([scope, ...[...direct, ...indirect].map((use) => use.scope)].flatMap(chainOf));
    const summary = (one: Pool): string => JSON.stringify({ ...one, servers: null });
    const others = direct.filter((use) => summary(poolFor(use)) !== summary(pool));
    return inFileOrder([
      ...upstream.notModelled,
      ...[...scopes].flatMap((one) => readScope(one).listed).filter(({ kind }) => isRelevant(kind, upstream)),
      ...found.unread,
      ...others.map(({ directive }) => notice(directive.line, textOf(directive), (s) => s.notModelled.otherLocation)),
      ...indirect.map(({ directive }) => notice(directive.line, textOf(directive), (s) => s.notModelled.routing)),
    ]);
  };
  const isShadowed = scope.isStream && found.upstreams.has(`http ${name.toLowerCase()}`);
  const method = upstream.method === null ? 'round robin' : textOf(upstream.method);
  const warnings = direct.length + indirect.length > 0 ? [] : unusedWarning(found, name, line);
  return {
    name: isShadowed ? `stream:${name}` : name,
    line,
    method,
    pool,
    notModelled,
    warnings: inFileOrder([
      ...warnings,
      ...defaultReuseWarning({ name, line, scope, upstream }, first),
      ...upstream.warnings,
      ...(reuseFor(first)?.warnings ?? []),
    ]),
  };
}

/** From 1.29.7 on, an HTTP upstream without `keepalive` has `keepalive 32 local`. */
function defaultReuseWarning({ name, line, scope, upstream }: Declared, use: Use | undefined): Notice[] {
  if (upstream.keepalive !== null || scope.isStream) return [];
  const implied: Directive = { name: 'keepalive', args: ['32', 'local'], line, argLines: [], block: null };
  const { isPossible } = reuseIn(use?.scope ?? scope, use?.module ?? 'proxy', implied);
  return isPossible
    ? [notice(line, `upstream ${name}`, (s, names) => s.warnings.defaultReuse(names), 'keepAlive')]
    : [];
}

function unusedWarning({ uses }: Found, name: string, line: number): Notice[] {
  return uses.size === 0 ? [] : [notice(line, `upstream ${name}`, (s) => s.warnings.unused)];
}

/** Says why a file has no pool, if there is a particular reason. */
function refuseWithoutPools(directives: readonly Directive[], isDump: boolean): void {
  const inner = directives.flatMap(({ name, block }) => (name === 'http' || name === 'stream' ? (block ?? []) : []));
  if (isDump) refuse(null, (s) => s.wrong.dumpWithoutPool);
  const include = inner.findLast(({ name, args }) => name === 'include' && args[0]?.includes('*') === true);
  if (include !== undefined) refuse(include.line, (s) => s.wrong.poolsElsewhere);
}

export function readNginx(lines: readonly string[]): ParsedPool[] {
  const { isDump, strays, ...file } = assembleFiles(lines);
  const directives = wrapLooseServers(file.directives);
  const isWhole = directives.some(({ name, block }) => name === 'http' && block !== null);
  const found: Found = { upstreams: new Map(), uses: new Map(), isWhole, unread: [...strays] };
  walk(found, { name: '', directives, isStream: !isWhole && directives.some(isStreamServer), parent: null });
  if (found.upstreams.size === 0) refuseWithoutPools(directives, isDump);
  return [...found.upstreams.values()].map((declared) => finish(found, declared));
}
