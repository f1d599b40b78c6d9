/** Invariants of the tables of commands and routes that the compiler cannot check. */
import { expect, expectTypeOf, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Dialog, PageName } from '#app/state.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pageNames } from '#ui/root/routes.ts';
import { commandOf, commands, isAvailable, isOffered, menuSections } from './commands.ts';

const duplicates = (values: readonly string[]) => values.filter((value, index) => values.indexOf(value) !== index);

test('ids, labels and shortcuts are unique', () => {
  expect(duplicates(commands.map(({ id }) => id))).toEqual([]);
  expect(duplicates(commands.map(({ label }) => label.en))).toEqual([]);
  expect(duplicates(commands.flatMap(({ keys = [] }) => keys.map((key) => key.toLowerCase())))).toEqual([]);
});

test.each(pageNames)('the route %s has a command that opens its page', (name) => {
  const openDialog = vi.fn<Lab['openDialog']>();
  commandOf(name).run({ openDialog } as unknown as Lab);
  expect(openDialog.mock.calls).toEqual([[{ type: name }]]);
});

test('the name of a page can be used in an address, and is not the type of a dialog', () => {
  expect(pageNames.filter((name) => !/^[a-z][a-z\d-]*$/.test(name))).toEqual([]);
  expectTypeOf<PageName & Dialog['type']>().toBeNever();
});

test('the menu has every command that names a section, and places it before its menuBefore', () => {
  expect(new Set(menuSections.flat())).toEqual(new Set(commands.filter(({ menu }) => menu !== undefined)));
  const misplaced = menuSections.flatMap((section) =>
    section.filter(
      ({ menuBefore }, index) =>
        menuBefore !== undefined && !section.slice(index + 1).some(({ id }) => id === menuBefore),
    ),
  );
  expect(misplaced.map(({ id }) => id)).toEqual([]);
});

test('Edit the start stays in the menu during a comparison, but is disabled', async () => {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  const status = () =>
    [isOffered, isAvailable].map((is) => is(commandOf('editStart'), lab.store.getState(), controllerOf(lab).can));
  expect(status()).toEqual([true, true]);
  await compareWith(lab, lab.store.getState().branch);
  expect(status()).toEqual([true, false]);
});
