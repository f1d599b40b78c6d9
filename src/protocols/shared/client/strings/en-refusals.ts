/** Why a client's request fails, as a clause, by the code in its result. */
import { defineStrings } from '#model/language.ts';
import type { RefusalCode } from '#protocols/shared/client/node/refusal-codes.ts';

export const failureReasonStrings = defineStrings('failure-reasons', {
  'unknown-server': 'there is no such server',
  'no-voter-left': 'no voter would be left',
  'no-members': 'no member would be left',
  'too-slow': 'a new server did not catch up in time',
  'not-a-voter': 'that server is not a voter',
  'timed-out': 'that server did not take over in time',
  superseded: 'another transfer has replaced it',
  'nobody-on-the-ring': 'no server is on the ring',
  'on-the-ring': 'that server is already on the ring',
  'not-on-the-ring': 'that server is not a full member of the ring',
  'somebody-moves': 'another server is still joining or leaving',
  'last-on-the-ring': 'that server is the last one on the ring',
  'too-few-members': 'too few servers would remain for a read or write quorum',
  'not-in-doubt': 'that server has no transaction in doubt',
  'wrong-type': 'the key holds another type of value',
  NOREPLICAS: 'too few replicas are connected (NOREPLICAS)',
  MASTERDOWN: 'the replica has lost its primary (MASTERDOWN)',
  'connection lost': 'the connection is lost',
  read_only_sql_transaction: 'the server is read-only (read_only_sql_transaction)',
  ER_OPTION_PREVENTS_STATEMENT: 'the server is read-only (ER_OPTION_PREVENTS_STATEMENT)',
  READONLY: 'the server is read-only (READONLY)',
  NotWritablePrimary: 'the server is not a writable primary (NotWritablePrimary)',
  InterruptedDueToReplStateChange: 'the primary stepped down (InterruptedDueToReplStateChange)',
  UNBLOCKED: 'the primary became a replica (UNBLOCKED)',
  Interrupted: 'its wait was cancelled (Interrupted)',
  WriteConcernTimeout: 'too few replicas confirmed it in time (WriteConcernTimeout)',
  'ERR WAIT cannot be used with replica instances': 'only a primary can wait for replicas',
} satisfies Record<RefusalCode, string>);
