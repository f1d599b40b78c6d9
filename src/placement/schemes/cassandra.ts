/**
 * Cassandra's Murmur3Partitioner. Tokens are signed 64-bit numbers, and a node owns the range (previous token, its own
 * token].
 */
import { Rng } from '#base/rng.ts';
import { drawnTokens, Points } from './circle.ts';
import { HASHES } from '#placement/hashes/hashes.ts';
import { murmur3x32 } from '#placement/hashes/murmur3.ts';
import { PlacementError, type Member, type RebalanceInput, type Scheme, type Settings } from '#placement/placement.ts';
import { asSigned, RingPlacement } from './ring-placement.ts';

/** Gives each member its own random number generator, so that its tokens do not depend on the other members. */
export const ownRng = (seed: number) => (member: Member) => new Rng(murmur3x32(member.id, seed));

/** The tokens of `n` nodes with one each, evenly spaced: 2^64 / n * i - 2^63, in whole numbers (DataStax, "Generating tokens"). */
export function evenTokens(n: number): bigint[] {
  return Array.from({ length: n }, (_, i) => (2n ** 64n / BigInt(n)) * BigInt(i) - 2n ** 63n);
}

/** Parses tokens in the format of initial_token in cassandra.yaml, with a semicolon between members: '-100,5; 7'. */
function parseTokens(text: string): bigint[][] {
  const tokens = text.split(';').map((own) => own.split(',').map((token) => token.trim()));
  const wrong = tokens
    .flat()
    .find((token) => !/^-?\d{1,19}$/.test(token) || BigInt.asIntN(64, BigInt(token)) !== BigInt(token));
  if (wrong !== undefined) throw new PlacementError('not-a-token', { token: wrong });
  return tokens.map((own) => own.map(BigInt));
}

/**
 * Gives the typed lists to the members in the order in which they join. A later member without a list takes that of a
 * member that leaves at the same time, or else draws as many tokens as the first list has.
 */
function typedTokens(members: readonly Member[], settings: Settings, given?: RebalanceInput): bigint[][] {
  const lists = parseTokens(String(settings['initial']));
  const ids = members.map(({ id }) => id);
  const { roster = ids, before = null } = given ?? {};
  if (lists.length > roster.length || (before === null && lists.length < members.length))
    throw new PlacementError('tokens-of-members', { tokens: lists.length, members: members.length });
  const listOf = (one: Member | undefined): bigint[] | undefined => one && lists[roster.indexOf(one.id)];
  const leaving = before?.members.filter(({ id }) => !ids.includes(id)) ?? [];
  return members.map((one) => {
    const isNew = !before?.members.some(({ id }) => id === one.id);
    const typed = listOf(one) ?? (isNew ? listOf(leaving.shift()) : undefined);
    const rng = ownRng(Number(settings['seed']))(one);
    return typed ?? lists[0]!.map(() => (BigInt(rng.below(2 ** 32)) << 32n) + BigInt(rng.below(2 ** 32)) - 2n ** 63n);
  });
}

function tokensOf(members: readonly Member[], settings: Settings, given?: RebalanceInput): Points {
  const initial = String(settings['initial']).trim();
  if (initial === '' && settings['allocation'] === 'random')
    return drawnTokens(members, Number(settings['tokens']), ownRng(Number(settings['seed'])));
  const tokens =
    initial === '' ? evenTokens(members.length).map((token) => [token]) : typedTokens(members, settings, given);
  const points = new Points(tokens.flat().length);
  for (const [owner, own] of tokens.entries())
    for (const token of own) {
      const place = token + 2n ** 63n;
      points.put(Number(place >> 32n), Number(place & 0xffff_ffffn), owner);
    }
  return points;
}

export const cassandra: Scheme = {
  id: 'cassandra',
  source: 'Apache Cassandra, Murmur3Partitioner',
  shape: 'ring',
  weights: true,
  leaves: 'any',
  onFailure: 'keep',
  settings: [
    { key: 'tokens', kind: 'number', value: 16, min: 1, max: 1536, unit: '' },
    { key: 'allocation', kind: 'choice', value: 'random', options: ['random', 'even'] },
    { key: 'initial', kind: 'text', value: '' },
    { key: 'seed', kind: 'number', value: 1, min: 0, max: 0x7fff_ffff, unit: '' },
  ],
  build(members, settings, given) {
    return new RingPlacement({
      scheme: cassandra,
      members,
      settings,
      hash: HASHES.get('cassandra-murmur3')!,
      write: asSigned,
      circle: tokensOf(members, settings, given).circle(),
    });
  },
};
