/** Decides whether a location can reuse the connections that its upstream's `keepalive` would keep. */
import { notice, type Notice } from '#balancing/config/parsed.ts';
import { chainOf, type Scope } from './proxy.ts';
import { textOf, type Directive } from './syntax.ts';

/** A block inherits these directives only if it has none of that name itself. */
function inherited(scope: Scope, name: string): readonly Directive[] {
  const levels = chainOf(scope).map(({ directives }) => directives.filter((directive) => directive.name === name));
  return levels.findLast((level) => level.length > 0) ?? [];
}

/** The value of a header in an ordinary request, which has no `Upgrade` header. Null if the file does not tell. */
function valueOf(text: string, scope: Scope): string | null {
  if (!text.includes('$')) return text;
  const isMap = ({ name, args }: Directive): boolean => name === 'map' && args.join(' ') === `$http_upgrade ${text}`;
  const map = chainOf(scope)
    .flatMap(({ directives }) => directives)
    .find(isMap)?.block;
  if (map == null) return null;
  const entry = map.find(({ name }) => name === '') ?? map.find(({ name }) => name === 'default');
  const value = entry?.args[0] ?? '';
  return value.includes('$') ? null : value;
}

export interface Reuse {
  readonly isPossible: boolean;
  readonly warnings: readonly Notice[];
}

type Obstacle = 'reuseNeedsHeaders' | 'reuseNeedsFastcgi' | 'closesConnections' | 'noReuse';

const POSSIBLE: Reuse = { isPossible: true, warnings: [] };

/** It follows nginx before 1.29.7, unless `keepalive … local` shows that the file is for a later version. */
export function reuseIn(scope: Scope, module: string, keepalive: Directive): Reuse {
  const prevented = (by: Directive, why: Obstacle): Reuse => ({
    isPossible: false,
    warnings: [
      why === 'reuseNeedsHeaders'
        ? notice(by.line, textOf(by), (s, names) => s.warnings[why](names), 'keepAlive')
        : notice(by.line, textOf(by), (s) => s.warnings[why]),
    ],
  });
  if (module === 'uwsgi' || module === 'scgi') return prevented(keepalive, 'noReuse');
  if (module === 'fastcgi')
    return inherited(scope, 'fastcgi_keep_conn')[0]?.args[0] === 'on'
      ? POSSIBLE
      : prevented(keepalive, 'reuseNeedsFastcgi');
  if (module !== 'proxy') return POSSIBLE;
  const [version] = inherited(scope, 'proxy_http_version');
  const header = inherited(scope, 'proxy_set_header').find(({ args }) => args[0]?.toLowerCase() === 'connection');
  const value = header === undefined ? '' : valueOf(header.args[1] ?? '', scope);
  if (version?.args[0] === '1.0') return prevented(version, 'closesConnections');
  if (value?.toLowerCase() === 'close') return prevented(header!, 'closesConnections');
  if ((version === undefined || header === undefined) && !keepalive.args.includes('local'))
    return prevented(keepalive, 'reuseNeedsHeaders');
  if (value !== null) return POSSIBLE;
  return { isPossible: true, warnings: [notice(header!.line, textOf(header!), (s) => s.warnings.reuseAssumed)] };
}
