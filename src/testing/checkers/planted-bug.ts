/** Plants a bug in a protocol by changing the results of its steps, to test that a checker catches it. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Input, Plain, Step } from '#model/protocol.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';

export function withBug<S, M = unknown>(
  plugin: ProtocolPlugin,
  change: (step: Step<S, M, unknown>, before: S, input: Input<M>) => Step<S, M, unknown>,
): ProtocolPlugin {
  const { protocol } = plugin;
  const step: typeof protocol.step = (state, input) =>
    change(protocol.step(state, input) as Step<S, M, unknown>, state as S, input as Input<M>);
  return { ...plugin, protocol: { ...protocol, step } };
}

/** Changes the result of every successful response. The servers' claims stay correct. */
export function withWrongResults(plugin: ProtocolPlugin, change: (result: Plain) => Plain): ProtocolPlugin {
  return withBug<unknown, ClientMessage>(plugin, ([state, effects]) => [
    state,
    effects.map((effect) =>
      effect.type === 'send' && effect.message.type === 'ClientReply' && effect.message.status === 'ok'
        ? { ...effect, message: { ...effect.message, result: change(effect.message.result) } }
        : effect,
    ),
  ]);
}

/** The observer throws the error `planted` when a run with one of these seeds begins. */
export function withThrowingCheck<P extends ProtocolPlugin>(plugin: P, isHit: (seed: number) => boolean): P {
  const initial: ProtocolPlugin['observer']['initial'] = (scenario, ...rest) => {
    if (isHit(scenario.seed)) throw new Error('planted');
    return plugin.observer.initial(scenario, ...rest);
  };
  return { ...plugin, observer: { ...plugin.observer, initial } };
}
