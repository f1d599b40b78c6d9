/** Variants of Knossos' registers in which a read of null is a result like any other. */
import type { Model } from '#checks/linearizability/model.ts';
import { checkedMultiRegister, multiRegister } from './multi-register.ts';
import { casRegister, register, strictCasRegister } from './registers.ts';

/** Unlike in the strict register, a failed compare-and-set did not happen. */
const checkedCasRegister: Model = {
  ...casRegister,
  checksNullReads: true,
  step: (state, call) => (call.f === 'read' ? strictCasRegister : casRegister).step(state, call),
};

/** Returns any other model as it is. */
export function withNullReadsChecked(model: Model): Model {
  if (model === casRegister || model === register) return checkedCasRegister;
  return model === multiRegister ? checkedMultiRegister : model;
}
