/** Puts the faults of one round into words, with the outlook that follows from them. */
import { viewOf } from '#app/plugins/plugin-view.ts';
import { joinSentences } from '#base/prose.ts';
import type { Choice } from '#model/choice.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Moment, World } from '#model/world.ts';
import type { Beat } from './beats.ts';
import { speak, type Wording } from './beat-text.ts';
import type { FaultContext } from './strings/en-faults.ts';
import type { Voice } from './voice.ts';

export interface Fault {
  readonly moment: Moment;
  readonly was: World;
  /** What the node had to say, if it shut itself down. */
  readonly farewell: Beat | null;
  /** False if an assumption of the protocol is broken, for example because a disk was replaced. */
  readonly isPredictable: boolean;
}

export function wordFaults(voice: Voice, faults: readonly Fault[]): Wording {
  const told = faults.map((fault) => tell(voice, fault));
  const last = faults.at(-1)!;
  const outlook = outlookIn(voice, last.moment.world, last.isPredictable);
  return {
    kind: 'fault',
    action: faults[0]!.moment.choice!.type,
    name: told[0]![0],
    text: voice.strings.joinFaults(told.map(([, text]) => text)),
    ...(outlook === '' ? {} : { outlook }),
  };
}

function tell(voice: Voice, { moment, was, farewell }: Fault): readonly [name: string, text: string] {
  const { plugin, language, roundTable, strings } = voice;
  const choice = moment.choice!;
  const node = moment.node ?? ('node' in choice ? choice.node : '');
  const error = moment.world.nodes[node]?.error ?? null;
  if (error !== null && moment.node !== null && choice.type !== 'crash')
    return [strings.names.error, strings.threw(node, error)];
  if (moment.effects.some(({ type }) => type === 'exit'))
    return [strings.names.shutdown, farewell === null ? strings.shutsDown(node) : speak(voice, [farewell]).text];
  const state = was.nodes[node]?.state ?? null;
  const packet = 'packet' in choice ? was.packets.find(({ id }) => id === choice.packet) : undefined;
  const about: FaultContext = {
    node,
    role: state === null ? null : (roundTable?.role?.(state, node) ?? null),
    message:
      packet === undefined
        ? ''
        : packet.reset
          ? strings.names.connectionLost
          : viewOf(plugin, language).message(packet.message).type,
    from: packet?.from ?? '',
    to: packet?.to ?? '',
  };
  const sayings: {
    readonly [type in Choice['type']]: (choice: never, about: FaultContext) => readonly [string, string];
  } = strings.faults;
  return sayings[choice.type](choice as never, about);
}

/** What is still possible in this world, or '' if nothing can be said. */
export function outlookIn({ roundTable, scenario, strings }: Voice, world: World, isPredictable: boolean): string {
  const forecasts = isPredictable ? (roundTable?.outlook?.(world, scenario) ?? []) : [];
  const servers = runningAmong(world, scenario.servers);
  const cutOff = runningAmong(world, scenario.clients).filter(
    (client) => servers.length > 0 && contactsOf(world, client, servers).length === 0,
  );
  return joinSentences([
    ...forecasts.map(({ text }) => text),
    ...(cutOff.length === 0 ? [] : [strings.cutOff(cutOff)]),
  ]);
}
