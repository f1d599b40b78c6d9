/** The descriptions of the subjects agree with their plugins, and a new subject gets a complete page. */
import { expect, test } from 'vitest';
import { addressOfSubject } from '#app/tool-pages/load/load-address.ts';
import { parsePageAddress, parseScenarioAddress } from '#app/site/address/site-address.ts';
import { Thumbnail } from '#app/play/scenarios/thumbnail.ts';
import { COMMON_QUESTIONS } from '#app/site/subjects/questions.ts';
import { describeSubjects, groupByFamily, KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { routes } from '#ui/root/routes.ts';
import { outlineOfProtocol, teachingOf } from './outline.ts';
import { outlineOfPlacement } from './placement-outline.ts';

const sources = [...plugins, ...draftPlugins()];
const subjects = await describeSubjects(sources);
const protocols = await Promise.all(
  sources.map(async ({ name, load }) => ({
    name,
    plugin: await load(),
    subject: subjects.find((one) => one.name === name)!,
  })),
);

test.each(protocols)('the description of $name matches its plugin', ({ plugin, subject }) => {
  const { name, survives, fails } = plugin.strings.en;
  const { picture = null, featured = [], groups = {}, guarantees = [], limits = [] } = subject;
  expect(subject.strings.en.title).toBe(name);
  const named = [picture, ...featured, ...Object.values(groups).flat(), ...guarantees, ...limits].filter(
    (id) => id !== null,
  );
  expect(plugin.scenarios.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
  expect(guarantees, 'one entry for each line of `survives`').toHaveLength(survives.length);
  expect(limits, 'one entry for each line of `fails`').toHaveLength(fails.length);
});

test.each(protocols)(
  'the page of $name shows six scenarios, stories first, and folds the rest',
  ({ plugin, subject }) => {
    const { start, featured, groups: rest } = outlineOfProtocol(subject, plugin, 'en');
    const stories = plugin.scenarios.filter(({ isStory }) => isStory).map(({ id }) => `#/${subject.name}/${id}`);
    expect(featured).toHaveLength(Math.min(6, plugin.scenarios.length));
    expect(featured[0]!.address).toBe(start);
    expect(featured.slice(0, stories.length).map(({ address }) => address)).toEqual(stories);
    expect(
      [...featured, ...rest.flatMap(({ scenarios }) => scenarios)].map(({ address }) => address).toSorted(),
    ).toEqual(plugin.scenarios.map(({ id }) => `#/${subject.name}/${id}`).toSorted());
  },
);

test('the hash ring is listed beside key placement', () => {
  const { members } = groupByFamily(subjects).find(({ family }) => family === 'partitioning')!;
  expect(members.slice(0, 2).map(({ name }) => name)).toEqual(['key-placement', 'ring']);
});

test.each(protocols)('the picture of $name begins with its servers running', ({ plugin, subject }) => {
  const preset = presetNamed(plugin, subject.picture ?? '') ?? plugin.scenarios[0]!;
  const { nodes } = new Thumbnail(plugin, preset).world;
  expect(preset.scenario.servers.filter((id) => nodes[id]!.status === 'down')).toEqual([]);
});

test('the address of every subject leads to the subject page', () => {
  for (const { name } of subjects)
    expect(parsePageAddress(addressOfSubject(name), routes, sources)).toEqual({
      type: 'subject',
      path: name === 'store' ? 'subjects/store' : name,
    });
});

test('a new subject is listed in its family, and its scenarios get default groups', () => {
  const { subject, plugin } = protocols.find(({ name }) => name === 'skeleton')!;
  expect(groupByFamily(subjects).find(({ family }) => family === 'replication')!.members).toContain(subject);
  const { groups, start } = outlineOfProtocol({ ...subject, featured: [] }, plugin, 'en');
  expect(start).toBe('#/skeleton/first-message');
  expect(groups.map(({ group, scenarios }) => [group, ...scenarios.map(({ address }) => address)])).toEqual([
    ['failures', '#/skeleton/sender-crashes'],
    ['bugs', '#/skeleton/told-twice'],
  ]);
});

test('a family without subjects is left out', () => {
  expect(groupByFamily([KEY_PLACEMENT]).map(({ family }) => family)).toEqual(['partitioning']);
});

test('if the lines of a guarantee do not match the description, none is linked to a run', () => {
  const { subject, plugin } = protocols[0]!;
  const { guarantees } = outlineOfProtocol({ ...subject, guarantees: ['leader-crash'] }, plugin, 'en');
  expect(guarantees.map(({ run }) => run)).toEqual(plugin.strings.en.survives.map(() => null));
});

test('a guarantee that links to a failing run says that a rule is off', () => {
  const { subject, plugin } = protocols[0]!;
  const titles = outlineOfProtocol(subject, plugin, 'en').guarantees.map(({ run }) => run!.title);
  expect(titles.map((title) => title.startsWith('Without its rule: '))).toEqual([false, true, false]);
});

test('key placement has scenarios, sources, a lesson and myths', () => {
  const { groups, sources: cited } = outlineOfPlacement('en');
  const { lessons, myths } = teachingOf(KEY_PLACEMENT, 'en');
  for (const list of [...groups.map(({ scenarios }) => scenarios), cited, myths]) expect(list).not.toEqual([]);
  expect(lessons.map(({ address }) => address)).toEqual(['#lesson=adding-a-node']);
});

test.each(COMMON_QUESTIONS)('$address exists', ({ address }) => {
  const run = parseScenarioAddress(address, sources);
  if (run === null) expect(parsePageAddress(address, routes, sources)?.type).toMatch(/^(placement|history)$/);
  else expect(presetNamed(protocols.find(({ name }) => name === run.protocol)!.plugin, run.scenario)).toBeDefined();
});
