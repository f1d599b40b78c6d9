/** Lists what an answer assumes where the real program has variants, or leaves a choice to its operator. */
import type { Placement } from './placement.ts';
import type { Assumption } from './strings/en-assumptions.ts';

/** `replicas` is the number of copies that was asked for, and `before` the placement before the latest change. */
export function listAssumptions(
  placement: Placement,
  replicas: number,
  before: Placement | null,
): readonly Assumption[] {
  const { scheme, members, settings } = placement;
  const is = (...ids: readonly string[]): boolean => ids.includes(scheme.id);
  const earlier = new Set((before ?? placement).members.map(({ id }) => id));
  const hasJoin = members.some(({ id }) => !earlier.has(id));
  const isResized = hasJoin || earlier.size !== members.length;
  const hasFailure = [...members, ...(before?.members ?? [])].some(({ up }) => !up);
  const hasNewRack = before?.members.some(({ rack }, index) => rack !== members[index]?.rack) ?? false;
  const racked = members.filter(({ rack }) => rack !== '').length;
  const tokens = is('cassandra') && (String(settings['initial']).trim() === '' ? settings['allocation'] : 'typed');
  const usesWeights = scheme.weights && tokens !== 'even' && tokens !== 'typed';
  const isKetama = is('ketama', 'ketama-spymemcached', 'ketama-original');
  const isEnvoy = is('envoy-ring', 'maglev-envoy');
  const applies: Record<Assumption, boolean> = {
    textKeys: is('cassandra'),
    randomTokens: tokens === 'random',
    respacedTokens: tokens === 'even' && isResized,
    joinerTokens: tokens === 'typed' && hasJoin,
    zonesAreNotDataCentres: is('cassandra') && members.some(({ zone }) => zone !== ''),
    fullReassignment: is('kafka') && (isResized || hasNewRack),
    javaProducer: is('kafka'),
    racksIgnored: is('kafka') && racked > 0 && racked < members.length,
    oneCopy: is('cassandra', 'kafka') && hasFailure && replicas === 1,
    mastersOnly: is('redis'),
    redisRebalance: is('redis') && isResized,
    partialCoverage: is('redis') && hasFailure,
    weightedKetama: is('ketama'),
    bracketsHashed: is('ketama') && members.some(({ id }) => id.startsWith('[')),
    ejection: is('ketama') && hasFailure,
    compatibilityMode: is('ketama-spymemcached'),
    addressNames: is('ketama-original') || isEnvoy,
    noPanic: isEnvoy && hasFailure,
    upstreamNames: is('nginx'),
    jumpKeys: is('jump'),
    rehash: is('jump') && hasFailure,
    sameModulus: is('mod', 'seed-md5') && hasFailure,
    nextServer: is('ketama-spymemcached', 'ketama-original', 'multi-probe', 'range', 'directory') && hasFailure,
    ownCopies: (isKetama || isEnvoy || is('nginx', 'maglev', 'jump')) && replicas > 1,
    equalWeights: !usesWeights && members.some(({ weight }) => weight !== members[0]!.weight),
  };
  return (Object.keys(applies) as Assumption[]).filter((assumption) => applies[assumption]);
}
