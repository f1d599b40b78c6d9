// The screenshots that `npm run pictures` compares: paused runs, and one state of each view. They are not part of `npm
// test`.
import { savedIn } from '#testing/saved-runs/saved.ts';
import { expect, test, type Lab } from './lab.ts';

const runs = new Map(savedIn('scenarios.txt').map(({ name, source }) => [name, source]));

/** Opens a saved run, paused at the given event. */
const run =
  (name: string, seq: number, search = '') =>
  async (lab: Lab): Promise<void> => {
    await lab.open(`${search}#${runs.get(name)!.replace(/&t=\d+$/, '')}&t=${seq}`);
    await lab.rests(seq);
    await lab.settles();
  };

async function selected(lab: Lab): Promise<void> {
  await run('raft/replication', 150)(lab);
  await lab.press('1');
  await lab.settles();
}

async function zoomed(lab: Lab): Promise<void> {
  await run('raft/replication', 150)(lab);
  await expect(lab.page.getByRole('region', { name: 'Timeline', exact: true })).toBeVisible();
  await lab.press('w', 'w', 'w');
}

async function covered(lab: Lab): Promise<void> {
  await expect(lab.page.locator('[role=dialog], [data-page]')).toBeVisible();
  await expect(lab.page.locator('[aria-busy=true]')).toHaveCount(0);
}

const dialog =
  (key: string) =>
  async (lab: Lab): Promise<void> => {
    await run('raft/replication', 150)(lab);
    await lab.press(key);
    await covered(lab);
  };

const view =
  (name: string) =>
  async (lab: Lab): Promise<void> => {
    await lab.open(`#${name}`);
    await covered(lab);
  };

async function placement(lab: Lab): Promise<void> {
  await view('placement')(lab);
  await expect(lab.page.getByRole('region', { name: 'Keys that change owner' })).toBeVisible();
}

const file =
  (name: string, text: string) =>
  async (lab: Lab): Promise<void> => {
    await run('raft/replication', 150)(lab);
    await lab.drop(name, text);
    await covered(lab);
  };

const HISTORY = [
  '0 invoke write 1',
  '1 invoke read nil',
  '0 ok write 1',
  '1 ok read 1',
  '0 invoke write 2',
  '2 invoke read nil',
  '0 ok write 2',
  '2 ok read 2',
  '1 invoke read nil',
  '1 ok read 1',
]
  .map((line) => `INFO jepsen.util - ${line.replace(/ (\w+) (\w+) /, '\t:$1\t:$2\t')}\n`)
  .join('');
const TRACE = `asks
alice {"alice":1}
hears alice
bob {"alice":1,"bob":1}
answers
bob {"alice":1,"bob":2}
hears bob
alice {"alice":2,"bob":2}
`;

const SCREENS: { readonly [name: string]: (lab: Lab) => Promise<void> } = {
  raft: run('raft/leader-crash', 250),
  paxos: run('paxos/duel', 60),
  'multi-paxos': run('multi-paxos/leader-crash', 200),
  'zab, dark': run('zab/leader-crash', 200),
  'two-phase': run('two-phase/coordinator-crash', 60),
  'three-phase': run('three-phase/coordinator-crash', 30),
  'ring, dark': run('ring/partition-siblings', 100),
  sharded: run('sharded/second-join', 300),
  'violated property': run('raft/figure-8-broken', 179),
  embedded: run('raft/replication', 150, '?embed=1'),
  'selected node': selected,
  'timeline zoomed, dark': zoomed,
  help: dialog('Shift+?'),
  'new scenario': dialog('n'),
  home: view('home'),
  'placement, dark': placement,
  rules: view('rules'),
  'search, dark': view('search'),
  history: file('history.log', HISTORY),
  trace: file('talk.log', TRACE),
};

for (const [name, open] of Object.entries(SCREENS))
  test(name, async ({ lab, page }) => {
    await page.emulateMedia({ colorScheme: name.endsWith('dark') ? 'dark' : 'light' });
    await open(lab);
    await expect(page).toHaveScreenshot(`${name}.png`);
  });
