/** The models for checking histories, with the names that Jepsen's tools use. */
import type { Model } from '#checks/linearizability/model.ts';
import { bank, overdraftBank } from './bank.ts';
import { fifoQueue, growSet, unorderedQueue } from './collections.ts';
import { consensus } from './consensus.ts';
import { counter } from './counter.ts';
import { getAndAppend } from './get-and-append.ts';
import { keyValue } from './key-value.ts';
import { knossosMultiRegister, multiRegister } from './multi-register.ts';
import { mutex } from './mutex.ts';
import { casRegister, knossosRegister, register, strictCasRegister } from './registers.ts';
import { transactionalStore } from './transactional-store.ts';
import { typedStore } from './typed-store.ts';
import { versionedKeyValue, versionedRegister } from './versioned.ts';

export const MODELS: readonly Model[] = [
  register,
  casRegister,
  strictCasRegister,
  keyValue,
  mutex,
  multiRegister,
  growSet,
  fifoQueue,
  unorderedQueue,
  transactionalStore,
  consensus,
  getAndAppend,
  counter,
  bank,
  overdraftBank,
  typedStore,
  versionedKeyValue,
  versionedRegister,
  knossosRegister,
  knossosMultiRegister,
];

export function modelNamed(name: string): Model | undefined {
  return MODELS.find((model) => model.name === name);
}
