/** Plants a fault in a protocol without touching its code. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Protocol } from '#model/protocol.ts';

/** Returns a plugin whose nodes run `step`. `S`, `M` and `D` are the protocol's own types. */
export function withStep<S, M, D>(
  plugin: ProtocolPlugin,
  wrap: (step: Protocol<S, M, D>['step']) => Protocol<S, M, D>['step'],
): ProtocolPlugin {
  const protocol = plugin.protocol as unknown as Protocol<S, M, D>;
  const step = wrap((state, input) => protocol.step(state, input));
  return { ...plugin, protocol: { ...protocol, step } as unknown as Protocol };
}

/** Returns a plugin whose servers replace the result `from` with `to` in every response. */
export function withWrongResult(plugin: ProtocolPlugin, from: Plain, to: Plain): ProtocolPlugin {
  return withStep<unknown, { readonly type: string; readonly result?: Plain }, unknown>(
    plugin,
    (step) => (state, input) => {
      const [next, effects] = step(state, input);
      return [
        next,
        effects.map((effect) =>
          effect.type === 'send' && effect.message.type === 'ClientReply' && effect.message.result === from
            ? { ...effect, message: { ...effect.message, result: to } }
            : effect,
        ),
      ];
    },
  );
}
