/** The lock properties of format 7: they followed the claims alone, and any earlier damage could excuse a failure. */
import type { Rule } from '#model/property.ts';
import type { ServiceChecker } from './observed.ts';
import { lockProperties, withAssumptions, withoutObstacles, type ServiceProperty } from './properties.ts';

/** `own` lists the service's own properties as they were then. */
export function olderPartsOf(
  { name }: ServiceProperty,
  present: ServiceChecker,
  rules: readonly Rule[],
  own: readonly ServiceProperty[],
): Partial<ServiceProperty> {
  const checker = { ...present, canExplain: () => true };
  const properties = [...lockProperties(checker), ...own.map((one) => withAssumptions(checker, rules, one))];
  const older = properties.find((one) => one.name === name);
  return older === undefined ? {} : { ...older, ...withoutObstacles(checker, older) };
}
