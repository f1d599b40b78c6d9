/** Uses "Your own cluster" as its dialog does, in a lab without a page. */
import type { Lab } from '#app/lab.ts';
import { formOf, withText, type ClusterForm } from '#app/play/cluster/form.ts';
import { openCluster } from '#app/play/cluster/open-cluster.ts';
import { readForm } from '#app/play/cluster/read-form.ts';
import { assert } from '#base/assert.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { idleLab } from './idle-lab.ts';

/** The form as it opens, after the user has typed these values. */
export function typedForm(lab: Lab, { text, roundTrips, ...others }: Partial<ClusterForm> = {}): ClusterForm {
  const opened = formOf(lab.store.getState());
  const form = withText(opened, text ?? opened.text);
  return { ...form, ...others, roundTrips: { ...form.roundTrips, ...roundTrips } };
}

export async function submitCluster(lab: Lab, typed?: Partial<ClusterForm>): Promise<void> {
  const { scenario, problem, isComplete } = readForm(lab.store.getState(), typedForm(lab, typed));
  assert(isComplete, problem?.en ?? 'the form has every round trip');
  await openCluster(lab, scenario!);
}

export async function labWithStory(plugin: ProtocolPlugin): Promise<Lab> {
  const { id, scenario } = openingScenario(plugin);
  const lab = await idleLab(plugin, scenario);
  await lab.open(plugin, scenario, id);
  return lab;
}

/** By default, it has two servers in Frankfurt, two in Dublin and one in Virginia. */
export async function labWithSites(plugin: ProtocolPlugin, typed?: Partial<ClusterForm>): Promise<Lab> {
  const lab = await labWithStory(plugin);
  await submitCluster(lab, typed);
  return lab;
}
