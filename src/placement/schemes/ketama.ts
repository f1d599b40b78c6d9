/**
 * Ketama (Jones, Last.fm 2007). Each MD5 of a server's name and a number yields four points. Three programs build those
 * names differently, so the same servers produce three different rings.
 */
import { Points } from './circle.ts';
import { md5 } from '#placement/hashes/digests.ts';
import type { Hash } from '#placement/hashes/hashes.ts';
import { TWEMPROXY_HASHES } from '#placement/hashes/twemproxy.ts';
import { littleEndian, set } from '#placement/hashes/words64.ts';
import type { Scheme } from '#placement/placement.ts';
import { RingPlacement } from './ring-placement.ts';

/** MD5's first four bytes, least significant first. */
const md5Little: Hash = {
  id: 'md5 (first 4 bytes, little-endian)',
  bits: 32,
  place: (input, out) => set(out, 0, littleEndian(md5(input), 0), 0),
};

const DEFAULT_PORT = ':11211';
const hasPort = (id: string) => /:\d+$/.test(id);

/**
 * The number of MD5s for a member: 40 × its share of the weight × the number of servers, in the program's own
 * precision.
 */
type Groups = (weight: number, total: number, servers: number) => number;

const f = Math.fround;
/**
 * libmemcached, hosts.cc, `update_continuum`. spymemcached's KetamaNodeLocator uses the same floats. With 25 equal
 * servers each gets 39, because 1/25 · 160 / 4 · 25 is 39.999996 in single precision.
 */
const inFloats: Groups = (weight, total, servers) =>
  Math.floor(f(f(f(f(f(f(weight) / f(total)) * 160) / 4) * f(servers)) + 0.0000000001));
/** ketama.c, `ketama_create_continuum`: floorf( pct * 40.0 * (float)numservers ). */
const inDoubles: Groups = (weight, total, servers) => Math.floor(f(f(f(weight) / f(total)) * 40 * servers));

interface Variant extends Partial<Pick<Scheme, 'settings' | 'onFailure'>> {
  readonly only?: 'last';
}

function ketamaScheme(
  id: string,
  source: string,
  nameOf: (id: string) => string,
  groupsOf: Groups,
  { only, settings: declared = [], onFailure = 'skip' }: Variant = {},
): Scheme {
  const scheme: Scheme = {
    id,
    source,
    shape: 'ring',
    weights: true,
    leaves: 'any',
    onFailure,
    settings: declared,
    build(members, settings) {
      const total = members.reduce((sum, { weight }) => sum + weight, 0);
      const groups = members.map(({ weight }) => groupsOf(weight, total, members.length));
      const points = new Points(4 * groups.reduce((sum, count) => sum + count, 0));
      for (const [owner, member] of members.entries()) putPoints(points, owner, nameOf(member.id), groups[owner]!);
      const hash = TWEMPROXY_HASHES.find((known) => known.id === settings['hash']) ?? md5Little;
      return new RingPlacement({ scheme, members, settings, hash, circle: points.circle(only) });
    },
  };
  return scheme;
}

function putPoints(points: Points, owner: number, name: string, groups: number): void {
  for (let group = 0; group < groups; group += 1) {
    const digest = md5(`${name}-${group}`);
    for (let i = 0; i < 16; i += 4) points.put(littleEndian(digest, i), 0, owner);
  }
}

/**
 * The default port is left out of names: 'HOST-0', but 'HOST:11212-0'. twemproxy builds the same ring, and the setting
 * `hash` is its choice of a hash for keys. The points always come from MD5.
 */
export const ketama = ketamaScheme(
  'ketama',
  'libmemcached, MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED',
  (id) => (id.endsWith(DEFAULT_PORT) ? id.slice(0, -DEFAULT_PORT.length) : id),
  inFloats,
  {
    onFailure: 'rebuild',
    settings: [
      { key: 'hash', kind: 'choice', value: 'md5', options: ['md5', ...TWEMPROXY_HASHES.map(({ id }) => id)] },
    ],
  },
);

/**
 * libmemcached's imitation of spymemcached uses Java's notation for a socket address: '/HOST:11211-0'. spymemcached
 * itself drops the slash. A later point replaces an earlier one at the same position.
 */
export const ketamaSpymemcached = ketamaScheme(
  'ketama-spymemcached',
  'libmemcached, MEMCACHED_DISTRIBUTION_CONSISTENT_KETAMA_SPY',
  (id) => `/${hasPort(id) ? id : id + DEFAULT_PORT}`,
  inFloats,
  { only: 'last' },
);

/** Uses names exactly as they appear in the server list: 'HOST:11211-0'. */
export const ketamaOriginal = ketamaScheme(
  'ketama-original',
  'RJ/ketama, libketama/ketama.c; spymemcached, KetamaNodeLocator',
  (id) => id,
  inDoubles,
);
