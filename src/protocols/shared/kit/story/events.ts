/** What the lines of a story read from the effects of an event. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene } from '#model/story/story.ts';

/** The receivers of the event's messages of one type. */
export function receiversOf<M extends { readonly type: string }>(
  { moment }: Pick<Scene<unknown, unknown, M>, 'moment'>,
  type: M['type'],
): readonly NodeId[] {
  return moment.effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === type ? [effect.to] : [],
  );
}
