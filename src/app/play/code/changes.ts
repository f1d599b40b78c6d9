/** Finds out whether a rule that is off made a difference, by repeating a step with that rule on. */
import type { RunInput } from '#app/plugins/notation.ts';
import { begin, type NodeCall } from '#kernel/begin.ts';
import type { Env, RuleId } from '#model/protocol.ts';
import type { ShownStep } from './steps.ts';

type Event = Pick<ShownStep, 'was' | 'moment'>;

export function callOf({ plugin, scenario }: RunInput, { was, moment }: Event): NodeCall | null {
  return moment.node === null ? null : begin(plugin.protocol, scenario, was, moment.choice!, moment.world.now).call;
}

/** Notes and facts only describe a step, so they do not count. Nor does the memory of a node that crashed during it. */
export function isChangedBy(rule: RuleId, run: RunInput, event: Event): boolean {
  const { protocol } = run.plugin;
  const call = callOf(run, event);
  if (call === null || call.type === 'kill') return false;
  const { choice } = event.moment;
  const cut = 'cut' in choice! ? choice.cut : undefined;
  const state = event.was.nodes[call.node]?.state as { readonly env: Env };
  const resultWith = (off: readonly RuleId[]): string | null => {
    try {
      const [next, effects] =
        call.type === 'boot'
          ? protocol.boot({ ...call.env, off }, call.durable, call.clock)
          : protocol.step({ ...state, env: { ...state.env, off } }, call.input);
      const actions = effects.slice(0, cut).filter(({ type }) => type !== 'note' && type !== 'fact');
      return JSON.stringify([actions, cut ?? { ...(next as object), env: null }]);
    } catch {
      return null; // The correct code may refuse a state that it could never have reached.
    }
  };
  const { off } = run.scenario;
  return resultWith(off) !== resultWith(off.filter((other) => other !== rule));
}
