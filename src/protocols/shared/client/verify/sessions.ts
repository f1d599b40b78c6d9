/** A command of the store is executed exactly once only if its client has a session. */
import { exemptionOf } from '#model/property.ts';
import type { Env } from '#model/protocol.ts';
import { hasChangedMembers, NO_CHANGES, type MembershipChanges } from './membership-changes.ts';

/** Marks a property as not applicable in a run without sessions, unless the members have changed. */
export function needsSessions<P extends object>(property: P): P {
  return {
    ...property,
    notApplicable: (
      { config }: Pick<Env, 'config'>,
      { changes = NO_CHANGES }: { readonly changes?: MembershipChanges },
    ) => (config['sessions'] === false && !hasChangedMembers(changes) ? exemptionOf('no-sessions') : null),
  };
}
