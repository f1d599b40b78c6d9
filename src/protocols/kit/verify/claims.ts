/** Claims of a protocol's servers with the terms that each has, and properties about them. */
import type { NodeId, Params } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { claims, firstViolation, type PropertyEntry } from './properties.ts';

/** Makes the function that finds those of a moment by their name. `C`: their terms. */
export function claimsOf<C extends object>() {
  return <N extends keyof C & string>(moment: Pick<Moment, 'effects'>, claim: N): readonly C[N][] =>
    claims(moment, claim) as unknown as readonly C[N][];
}

/** Makes properties that must hold for every claim of a name; the first violation is reported. */
export function propertiesOnClaims<S, M, D, G, C extends object>() {
  return <N extends keyof C & string, const T extends Params>(
    source: string,
    claim: N,
    check: (params: C[N], node: NodeId, observed: G, world: World<S, M, D>) => T | null,
  ): PropertyEntry<S, M, D, G, T> => ({
    kind: 'always',
    source,
    of: 'facts',
    appliesTo: (moment) => claims(moment, claim).length > 0,
    check: (moment, _was, observed) =>
      firstViolation(claims(moment, claim), (params) => check(params as C[N], moment.node!, observed, moment.world)),
  });
}
