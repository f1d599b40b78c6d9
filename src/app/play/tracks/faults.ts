/** Turns each action in a run into a flag, and each period with network faults into a band. */
import { reasonWithoutEffect } from '#kernel/idle-lines.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Millis } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Moment, World } from '#model/world.ts';

export interface Flag {
  readonly seq: number;
  readonly at: Millis;
  /** The choice in plan syntax. */
  readonly text: string;
  /** True for actions that are not faults, such as client requests. */
  readonly harmless: boolean;
  /** The reason why the action could not be applied, if any. */
  readonly refused: Refusal | null;
  /** The error that the node's code threw, if any. */
  readonly error: string | null;
}

export interface Band {
  readonly seq: number;
  readonly at: Millis;
  readonly index: number;
  readonly text: string;
  /** True if a link is cut, and false if links are only slow, lossy or held. */
  readonly cut: boolean;
  /** The links that are not healthy. */
  readonly links: World['links'];
  end: Millis | null;
}

/** Returns null for an ordinary event. Interrupted steps and crashes caused by a node's own error also get flags. */
export function flagOf(moment: Moment, was: World): Flag | null {
  const { choice, world, node } = moment;
  if (choice === null) return null;
  const refused = CATEGORY[choice.type] === 'step' ? moment.refused : reasonWithoutEffect(moment, was);
  const { seq, now: at } = world;
  const text = print(choice);
  // Apart from an explicit crash, a step leaves its node down only if it was interrupted or threw an error.
  if (node !== null && choice.type !== 'crash' && world.nodes[node]?.status === 'down')
    return { seq, at, text, harmless: false, refused, error: world.nodes[node].error };
  const isFirstStart = choice.type === 'restart' && was.nodes[choice.node]?.boots === 0;
  return refused === null && (CATEGORY[choice.type] === 'step' || isFirstStart)
    ? null
    : { seq, at, text, harmless: isHarmless(choice), refused, error: null };
}

/** Returns true if the choice ends a fault by resetting its value. */
function isEnd(choice: Choice): boolean {
  return (
    ('latency' in choice && choice.latency === null) ||
    ('loss' in choice && choice.loss === null) ||
    ('probability' in choice && choice.probability === 0)
  );
}

/**
 * Returns the band from this moment on, or null if the network is healthy. A band keeps its name until an action
 * changes the network.
 */
export function bandOf({ choice, world }: Moment, index: number, before: Band | null): Band | null {
  const links = Object.values(world.links);
  if (links.length === 0) return null;
  const { seq, now: at } = world;
  const cut = links.some((link) => link.cut);
  const text = choice === null || CATEGORY[choice.type] === 'step' ? (before?.text ?? '') : print(choice);
  return { seq, at, index, text, cut, links: world.links, end: null };
}

function isHarmless(choice: Choice): boolean {
  if (choice.type === 'restart') return choice.disk === undefined;
  return CATEGORY[choice.type] !== 'fault' || choice.type === 'backup' || isEnd(choice);
}
