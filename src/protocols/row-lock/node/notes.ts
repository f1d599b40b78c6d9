/** The notes with which the database and its clients explain their steps. */
import { ruleChecker, type NodeId } from '#model/protocol.ts';
import { notable, noteSources, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';

export const DYNAMODB = 'DynamoDB lock client';
export const KUBERNETES = 'Kubernetes leaderelection';
export const POSTGRESQL = 'PostgreSQL explicit locking';

export type RowRule =
  | 'conditional-take'
  | 'token-rises'
  | 'renew-own-term'
  | 'relative-lease'
  | 'release-own'
  | 'same-transaction';

export const ruleOn = ruleChecker<RowRule>();

const note = noteSources<RowRule, { lock: string }>();

type Asked = { client: NodeId };

export const ROW_NOTES = {
  'row-taken': notable(
    note<Asked & { token: number; from: NodeId | null; blind: boolean }>(DYNAMODB, 'conditional-take'),
  ),
  'row-busy': note<Asked & { owner: NodeId }>(DYNAMODB, 'conditional-take'),
  'take-outdated': note<Asked>(DYNAMODB),
  'row-selected': note<Asked & { owner: NodeId | null }>(DYNAMODB, 'conditional-take'),
  'row-renewed': note<Asked & { version: number; own: boolean }>(DYNAMODB, 'renew-own-term'),
  'renewal-refused': notable(note<Asked>(DYNAMODB, 'renew-own-term')),
  'row-released': note<Asked & { owner: NodeId; deleted: boolean }>(DYNAMODB, 'release-own'),
  'release-refused': note<Asked>(DYNAMODB, 'release-own'),
  'row-freed': notable(note<{ owner: NodeId; why: 'connection' | 'operator' }>(POSTGRESQL)),
  'commits-flushed': noteSources<RowRule>()<Record<string, never>>('PostgreSQL asynchronous commit'),
  'watches-version': note<{ version: number; lease: number }>(KUBERNETES, 'relative-lease'),
  'row-unchanged': notable(note<{ version: number; lease: number }>(KUBERNETES, 'relative-lease')),
  'stamp-passed': notable(note<{ until: number; clock: number }>(KUBERNETES, 'relative-lease')),
};

export type NoteParams = ParamsOf<typeof ROW_NOTES>;
