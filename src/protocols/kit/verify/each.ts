/** Properties that ask the same of each of several things in a moment (claims, votes, proposals): the property is what it asks of one. */
import type { NodeId, OpId, Params } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { propertyMakers, type PropertyEntry } from './properties.ts';

/**
 * `const onVote = lawsOfEach<State, Message, Durable, Observed>()((moment) => votesIn(moment))` makes properties for a table:
 * `OneVote: onVote.always('Voting.tla', (vote, node, observed) => …terms of the violation, or null…)`. `node`: who acted.
 */
export function propertiesOfEach<S, M, D, G>() {
  type On = Moment<S, M, D>;
  const { always, sometimes, where } = propertyMakers<S, M, D, G>();
  return <E>(list: (moment: On, was: World<S, M, D>) => readonly E[]) => {
    const written =
      (property: typeof always) =>
      <const T extends Params>(
        source: string,
        ask: (one: E, node: NodeId, observed: G, moment: On) => T | null,
      ): PropertyEntry<S, M, D, G, T> =>
        where(
          (moment, was) => list(moment, was).length > 0,
          // A loop, for properties run at every moment.
          property(source, (moment, was, observed) => {
            for (const one of list(moment, was)) {
              const said = ask(one, moment.node!, observed, moment);
              if (said !== null) return said;
            }
            return null;
          }),
        );
    return { always: written(always), sometimes: written(sometimes) };
  };
}

/** What most runs are for: an operation of a client that ended well. */
export function clientAnswered({ effects }: Pick<Moment, 'effects'>): { readonly op: OpId } | null {
  for (const effect of effects) if (effect.type === 'reply' && effect.outcome === 'ok') return { op: effect.op };
  return null;
}
