/** Why a client's request fails, as a clause, by the code in its result. */
import { defineStrings } from '#model/language.ts';

export const failureReasonStrings = defineStrings('failure-reasons', {
  'unknown-server': 'there is no such server',
  'no-voter-left': 'no voter would be left',
  'no-members': 'no member would be left',
  'too-slow': 'a new server did not catch up in time',
  'not-a-voter': 'that server is not a voter',
  'timed-out': 'that server did not take over in time',
  superseded: 'another transfer has replaced it',
  'nobody-on-the-ring': 'no server is on the ring',
  'last-on-the-ring': 'that server is the last one on the ring',
  'too-few-members': 'too few servers would remain for a read or write quorum',
  'not-in-doubt': 'that server has no transaction in doubt',
  'connection lost': 'the connection is lost',
});
