/** Checks what the rounds say about the network against the trace. It shares no code with the narrator. */
import { messageName } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Round } from '#model/story/story.ts';
import { linkId, type Moment, type Packet } from '#model/world.ts';
import { nodesIn, type Told } from './story.ts';

export interface NetworkClaim {
  readonly kind: string;
  readonly sentence: string;
  readonly isTrue: boolean;
}

type Run = Pick<Told, 'rounds' | 'moments'>;
type Check = readonly [kind: string, pattern: RegExp, holds: (...parts: string[]) => boolean];

const NODES = String.raw`(?:\d servers|[nc]\d)(?:(?:, | and )[nc]\d)*`;
const GROUP = new RegExp(
  String.raw`(?:(?:[Tt]he|[Aa]nother) ([\w ]+?)|(\d+) (?:more )?(?:([\w ]+?) )??messages) (?:just sent )?(?:from (${NODES}) to (${NODES})|between (${NODES}))`,
  'g',
);

const lostIn = (events: readonly Moment[]): readonly Packet[] =>
  events.flatMap(({ losses }) =>
    losses.filter(({ why }) => why === 'loss' || why === 'drop').map(({ packet }) => packet),
  );

const includes = (list: string, node: string): boolean => list.includes('servers') || nodesIn(list).includes(node);

function checksOf(plugin: ProtocolPlugin, { rounds, moments }: Run, round: Round): readonly Check[] {
  const typeOf = ({ message }: Packet): string => messageName(viewOf(plugin, 'en').message(message).type, 'en');
  const eventsOf = ({ from, to }: Round): readonly Moment[] => moments.slice(from, to + 1);
  const past = moments.slice(0, round.to + 1);
  const { packets, links, nodes } = past.at(-1)!.world;
  const isHeld = ({ held, from, to }: Packet): boolean => held || links[linkId(from, to)]?.held === true;
  const isMoving = (packet: Packet): boolean => !isHeld(packet);
  const isNew = ({ seq }: Packet): boolean => seq >= round.from;
  const timeouts = eventsOf(round).filter(({ choice }) => choice!.type === 'fire');
  const atTimeouts = [...new Set(timeouts.flatMap(({ world }) => moments[world.seq - 1]!.world.packets))];

  function areAmong(phrase: string, candidates: readonly Packet[]): boolean {
    const groups = [...phrase.matchAll(GROUP)];
    const exists = ([text, single, count = '1', type = single, from, to, between]: RegExpExecArray): boolean => {
      const found = candidates
        .filter((one) => includes((from ?? between)!, one.from) && includes((to ?? between)!, one.to))
        .filter((one) => type === undefined || typeOf(one) === type);
      const ends = new Set(found.flatMap((one) => [one.from, one.to]));
      return found.length >= Number(count) && nodesIn(text).every((node) => ends.has(node));
    };
    return groups.length > 0 && groups.every(exists);
  }
  const arrivals = (events: readonly Moment[], type: string, from: string, to: string): readonly Moment[] =>
    events.filter(({ node, packet }) => node === to && packet?.from === from && typeOf(packet) === type);
  const isCopy = (from: string, type: string, to: string): boolean =>
    arrivals(eventsOf(round), type, from, to).some(({ packet, world }) =>
      arrivals(past.slice(0, world.seq), type, from, to).some((first) => first.packet!.seq === packet!.seq),
    );
  const took = (type: string, from: string, age: string, to: string): boolean =>
    arrivals(past, type, from, to).some(({ packet, world }) => world.now - packet!.sent === Number(age));
  const firesAfter = (node: string, millis: string): boolean =>
    eventsOf(round).some(
      ({ choice, world: { seq, now } }) =>
        choice?.type === 'fire' &&
        choice.node === node &&
        now - moments[seq - 1]!.world.nodes[node]!.timers[choice.timer]!.set === Number(millis),
    );
  const hasRate = (node: string, rate: string): boolean => nodes[node]!.clock.rate === Number(rate);
  const lostInRounds = (list: string): readonly Packet[] =>
    lostIn(list.match(/\d+/g)!.flatMap((number) => eventsOf(rounds[Number(number) - 1]!)));
  return [
    ['loss', /^(.*) (?:is|are) lost\.$/, (some) => areAmong(some, lostIn(eventsOf(round)).filter(isNew))],
    ['earlier loss', /^(.*) (?:was|were) lost(?: \(.*\))?\.$/, (some) => areAmong(some, lostIn(past))],
    ['told loss', /^(.*) never arrived \(lost in (.*)\)\.$/, (some, list) => areAmong(some, lostInRounds(list))],
    ['held', /^(.*) (?:is|are) still held\.$/, (some) => areAmong(some, packets.filter(isHeld))],
    ['in flight', /^(.*) (?:is|are) still in flight\.$/, (some) => areAmong(some, packets.filter(isMoving))],
    ['held', /^(.*) (?:was|were) still held\.$/, (some) => areAmong(some, atTimeouts.filter(isHeld))],
    ['in flight', /^(.*) (?:was|were) still in flight\.$/, (some) => areAmong(some, atTimeouts.filter(isMoving))],
    ['delay', /^The (.*) from (\w+) took (\d+) ms to reach (\w+)\.$/, took],
    ['copy', /^A second copy of (\w+)’s (.*) reaches (\w+)\.$/, isCopy],
    ['copy', /^(\w+) is handling a second copy of (\w+)’s (.*)\.$/, (to, from, type) => isCopy(from, type, to)],
    [
      'clock',
      /^(\w+)’s clock runs at (.*)×.* only (\d+) ms\.$/,
      (node, rate, ms) => hasRate(node, rate) && firesAfter(node, ms),
    ],
    ['clock', /^(\w+)’s clock runs at (0.*)×.* late\.$/, hasRate],
  ];
}

/** A sentence that no check recognises counts as false. */
export function checkNetworkClaims(plugin: ProtocolPlugin, run: Run): readonly NetworkClaim[] {
  return run.rounds.flatMap((round) => {
    const sentences = [...(round.text.match(/A second copy.*?\./g) ?? []), ...(round.network?.split(/(?<=\.) /) ?? [])];
    return sentences.map((sentence) => {
      const check = checksOf(plugin, run, round).find(([, pattern]) => pattern.test(sentence));
      if (check === undefined) return { kind: 'unknown', sentence, isTrue: false };
      const [kind, pattern, holds] = check;
      return { kind, sentence, isTrue: holds(...pattern.exec(sentence)!.slice(1)) };
    });
  });
}
