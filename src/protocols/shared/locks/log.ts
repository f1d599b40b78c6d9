/** The replicated log underneath a lock service. The observer and the views see it as if it ran on its own. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Label } from '#model/stage-view.ts';
import type { Language, Localized } from '#model/language.ts';
import {
  diskModelOfGroup,
  projectionOf,
  type LogDiskModel,
  type GroupChecker,
} from '#protocols/shared/kit/verify/group.ts';
import type { GroupView } from '#protocols/shared/kit/view/group.ts';
import type { GroupStrings } from '#protocols/shared/kit/strings/group.ts';
import { isLogMessage, type ReplicaDisk, type ReplicaState } from './node/replicated.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from './node/service.ts';

export interface ServiceLog<G = unknown, M = unknown, D = unknown, O = unknown> {
  readonly checker: GroupChecker<G, M, D, O>;
  readonly strings: Localized<GroupStrings<unknown>>;
  readonly glossary: NonNullable<ProtocolPlugin['glossary']>;
  view(language: Language): GroupView<G, M, D, O>;
  /** Returns the label of a log message on the stage. */
  messageLabel(message: M, language: Language): Label | null;
}

/** Erases a log's type parameters. This is the only place that does so. */
export function serviceLog<G, M, D, O>(log: ServiceLog<G, M, D, O>): ServiceLog {
  return log as ServiceLog;
}

type Types = ServiceTypes;

export const logProjection = projectionOf<StateOf<Types>, MessageOf<Types>, DiskOf<Types>, unknown, unknown, unknown>({
  state: (state) => (state.kind === 'server' ? (state as ReplicaState<unknown>).log : undefined),
  disk: (disk) => (disk.kind === 'server' ? (disk as ReplicaDisk).log : undefined),
  effect(effect) {
    if (effect.type !== 'send') return effect.type === 'fact' || effect.type === 'note' ? effect : undefined;
    return isLogMessage(effect.message) ? { ...effect, message: effect.message.message } : undefined;
  },
});

export function lockLogDiskModel({ checker }: ServiceLog): LogDiskModel<MessageOf<Types>, DiskOf<Types>> {
  return diskModelOfGroup(
    checker.diskModel,
    (disk) => (disk.kind === 'server' ? (disk as ReplicaDisk).log : undefined),
    (message) => (isLogMessage(message) ? message.message : undefined),
  );
}
