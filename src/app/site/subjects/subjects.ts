/** All subjects of the site: the listed protocols, and key placement. */
import { inEachLanguage } from '#model/language.ts';
import type { PluginSource } from '#model/plugin.ts';
import { FAMILIES, type Family, type Subject } from '#model/subject.ts';
import { subjectStrings } from './strings/en.ts';

/** The only subject that is not a protocol. Its scenarios are the examples of the placement tool. */
export const KEY_PLACEMENT: Subject = {
  name: 'key-placement',
  family: 'partitioning',
  strings: inEachLanguage((language) => subjectStrings[language].keyPlacement),
};

/** Does not load any plugin. Rejects if the descriptions cannot be fetched. */
export async function describeSubjects(plugins: readonly PluginSource[]): Promise<readonly Subject[]> {
  const protocols = plugins.flatMap(({ name, family, describe }) =>
    family === undefined || describe === undefined
      ? []
      : describe().then((described) => ({ ...described, name, family })),
  );
  return [KEY_PLACEMENT, ...(await Promise.all(protocols))];
}

export interface FamilyMembers {
  readonly family: Family;
  readonly members: readonly Subject[];
}

/** Leaves out the families that have no subject yet. */
export function groupByFamily(subjects: readonly Subject[]): readonly FamilyMembers[] {
  return FAMILIES.map((family) => ({
    family,
    members: subjects.filter((subject) => subject.family === family),
  })).filter(({ members }) => members.length > 0);
}
