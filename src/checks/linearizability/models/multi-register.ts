/** Several registers, read and written by atomic transactions such as `[[read x 1] [write y 2]]`. */
import { stringOrJson } from '#base/value-text.ts';
import { IMPOSSIBLE, sameValue, type Model } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';
import { replayStore } from './store-replay.ts';

type Registers = { readonly [register: string]: Plain };

/** As in Knossos' own test, x and y start at 0. Other registers start as nil. */
const INITIAL: Registers = { x: 0, y: 0 };

/** `fitsNil` says whether a register with this value may be read as nil. */
function createModel(fitsNil: (name: string, value: Plain) => boolean): Model {
  const model: Model = {
    name: 'multi-register',
    initial: INITIAL,
    failed: 'dropped',
    reads: ({ asked }) => parts(asked).every(([f]) => isRead(f)),
    step(state, { asked, answered }) {
      const registers = new Map(Object.entries(state as Registers));
      const said = answered === null ? null : parts(answered);
      const wanted = parts(asked);
      if (!Array.isArray(asked) || (said !== null && said.length !== wanted.length)) return IMPOSSIBLE;
      for (const [i, [f, register, value]] of wanted.entries()) {
        const name = stringOrJson(register);
        const seen = said?.[i]![2] ?? null;
        const stored = registers.get(name) ?? null;
        const fits = said === null || sameValue(stored, seen) || (seen === null && fitsNil(name, stored));
        if (f === 'write' || f === 'w') registers.set(name, value);
        else if (!isRead(f) || !fits) return IMPOSSIBLE;
      }
      return [Object.fromEntries(registers)];
    },
    replay: (initial) =>
      replayStore(
        initial,
        (state, call) => model.step(state, call),
        ({ asked }) => parts(asked).map(([, register]) => stringOrJson(register)),
      ),
  };
  return model;
}

/** A read of nil fits any state. */
export const multiRegister = createModel(() => true);

/** A read of nil fits only the initial value. */
export const checkedMultiRegister: Model = {
  ...createModel((name, value) => value === INITIAL[name]),
  checksNullReads: true,
};

type Part = readonly [f: Plain, register: Plain, value: Plain];

function parts(list: Plain): readonly Part[] {
  return Array.isArray(list) ? (list as readonly Part[]) : [];
}

function isRead(f: Plain): boolean {
  return f === 'read' || f === 'r';
}
