/** The table of the messages that have carried the latest request through the layers. */
import type { TablePanel } from '#model/panels/panels.ts';
import type { MessageView } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import type { StoreViewStrings } from '#protocols/store/strings/view.ts';
import { requestsOf } from './messages.ts';
import { runLogOf } from './run-log.ts';

/** Enough for the way to a shard and back. A longer path begins with an ellipsis. */
const MOST_ROWS = 6;

export function pathPanel(
  { world }: Moment,
  run: readonly Moment[],
  strings: StoreViewStrings,
  describe: (message: Message) => MessageView,
): TablePanel {
  const hops = hopsOfLatest(run, world.seq).map(({ at, from, to, message }) => {
    const { type, label } = describe(message);
    return [strings.ms(at), `${from} → ${to}`, `${type} · ${label}`];
  });
  const shown = hops.length > MOST_ROWS ? [['…', '', ''], ...hops.slice(1 - MOST_ROWS)] : hops;
  return tablePanel(
    strings,
    'path',
    ['sent', 'hop', 'message'],
    shown.map((cells) => ({ node: null, cells })),
  );
}

function hopsOfLatest(run: readonly Moment[], until: number) {
  const { begun, byId } = runLogOf(run);
  const latest = begun.findLast(({ seq }) => seq <= until);
  if (latest === undefined) return [];
  const end = Math.min(until, byId.get(latest.id)?.seq ?? until);
  return run.slice(latest.seq, end + 1).flatMap(({ node, effects, world }) =>
    effects.flatMap((effect) => {
      if (effect.type !== 'send') return [];
      const message = effect.message as Message;
      return requestsOf(message).includes(latest.id) ? [{ at: world.now, from: node!, to: effect.to, message }] : [];
    }),
  );
}
