/** Sends requests as the page's dialog, cards and search do, and reports what their clients receive. */
import type { Lab } from '#app/lab.ts';
import { requestOf } from '#app/play/faults/faults.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { typedLine, type TypedLine } from '#app/play/faults/typed-line.ts';
import { defaultRequest } from '#app/play/requests/defaults.ts';
import { requestIn } from '#app/play/requests/from-line.ts';
import { routeTyped, type TypedRequest } from '#app/play/requests/send.ts';
import { routeAction } from '#app/play/requests/route-action.ts';
import { withClusterSize } from '#app/play/start/cluster-size.ts';
import { momentOf } from '#app/state.ts';
import { canonical } from '#base/fingerprint.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ActionKind } from '#model/actions.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import type { Millis, NodeId, Outcome, Plain } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';

const PATIENCE_MS = 10_000;

export interface Variant {
  readonly size?: number;
  readonly config?: Scenario['config'];
  /** The default is the end of the story. */
  readonly time?: Millis;
}

export async function openFirstStory(name: string, { size, config, time }: Variant = {}): Promise<Lab> {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const { scenario, until } = openingScenario(plugin);
  const sized = size === undefined ? scenario : withClusterSize(plugin, scenario, size);
  return idleLab(plugin, { ...sized, config: { ...sized.config, ...config } }, time ?? until + 200);
}

/** `card` is the node from whose card the dialog is opened. */
export function fromDialog(
  lab: Lab,
  changes: Partial<TypedRequest> = {},
  card: NodeId | null = null,
): readonly Choice[] {
  return routeTyped(lab, { ...defaultRequest(lab, requestOf(lab.store.getState(), card)), ...changes }).choices;
}

/** Empty if the card has no such button. */
export function fromCard(lab: Lab, server: NodeId, ...kinds: readonly ActionKind[]): readonly Choice[] {
  const { branch, cursor } = lab.store.getState();
  const action = serverActions(branch, cursor, server).find(({ kind, refused }) => kinds.includes(kind) && !refused);
  return action === undefined ? [] : routeAction(lab, action);
}

export function fromSearch(lab: Lab, text: string): readonly Choice[] {
  const state = lab.store.getState();
  const line = typedLine(state, text) as TypedLine;
  const request = requestIn(lab, line, text);
  return request === null ? [line.choice] : routeTyped(lab, request).choices;
}

/** Makes the choices, and runs until the last one's client has a result. It leaves the lab as it is. */
export function resultOf(
  lab: Lab,
  choices: readonly Choice[],
): { readonly outcome: Outcome | 'pending'; readonly result: Plain; readonly at: Millis } {
  const {
    branch: { plugin, scenario },
    time,
  } = lab.store.getState();
  const { node, command } = choices.at(-1) as ChoiceOf<'request'>;
  const wanted = canonical(plugin.commands.parse(command));
  const schedule = clockScheduler(scenario);
  let world: World = momentOf(lab.store.getState()).world;
  let op: string | undefined;
  for (let step = 0; world.now < time + PATIENCE_MS; step++) {
    const next = step < choices.length ? ([time, choices[step]!] as const) : schedule(world);
    if (next === null) break;
    const moment = apply(plugin.protocol, scenario, world, next[1], next[0]);
    world = moment.world;
    for (const effect of moment.node === node ? moment.effects : []) {
      if (effect.type === 'invoke' && (step === choices.length - 1 || canonical(effect.command) === wanted))
        op ??= effect.op;
      if (effect.type === 'reply' && effect.op === op)
        return { outcome: effect.outcome, result: effect.result, at: world.now };
    }
  }
  return { outcome: 'pending', result: null, at: world.now };
}
