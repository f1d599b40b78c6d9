/**
 * Plans that also ran on real servers. Each row of `testdata/real-locks.tsv` either agrees with them, or quotes the item
 * of its reference page that explains the difference. Those quotations are model-labelled.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { momentsOf } from '#app/tool-pages/experiments/suite.ts';
import { plugins } from '#protocols/index.ts';

const ROWS = readFileSync(new URL('testdata/real-locks.tsv', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .slice(1)
  .map((line) => {
    const [id = '', experiment, , command = '', real = '', , difference, lab = ''] = line.split('\t');
    return { id, experiment, command, real, difference, lab };
  });

/** Real clients take a while to start, and expiry is only checked periodically. */
const TOLERANCE_S = 4;

interface Outcome {
  readonly grants: readonly { readonly client: string; readonly at: number }[];
  /** The clients that learned that they had lost a lock. */
  readonly losers: readonly string[];
}

function parseOutcome(text: string): Outcome {
  return {
    grants: [...text.matchAll(/([\d.]+) (c\d) has/g)].map(([, at, client]) => ({ client: client!, at: Number(at) })),
    losers: [...text.matchAll(/(c\d) (?:lost|exits)/g)].map(([, client]) => client!),
  };
}

function toAgreeWith({ grants, losers }: Outcome): unknown {
  const near = (time: number) => expect.toSatisfy((at: number) => Math.abs(at - time) <= TOLERANCE_S, `near ${time}`);
  return { grants: grants.map(({ client, at }) => ({ client, at: near(at) })), losers };
}

async function runInLab(command: string) {
  const text = { type: 'string' } as const;
  const { values, positionals } = parseArgs({
    args: command.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", '')),
    options: { servers: text, clients: text, until: text, plan: text, set: { ...text, multiple: true } },
    allowPositionals: true,
  });
  const plugin = await plugins.find(({ name }) => name === positionals[2])!.load();
  const { scenario, loadErrors } = assemble(plugin, {
    servers: Number(values.servers),
    clients: Number(values.clients),
    plan: values.plan!.split('; '),
    settings: Object.fromEntries(values.set!.map((pair) => pair.split('='))),
  });
  expect(loadErrors).toEqual([]);
  const notes = [...momentsOf(plugin, scenario, 1_000 * Number.parseInt(values.until!))].flatMap(
    ({ node, world, effects }) =>
      effects.flatMap((one) => (one.type === 'note' ? { note: one.note, client: node!, at: world.now / 1_000 } : [])),
  );
  const outcome: Outcome = {
    grants: notes.filter(({ note }) => note === 'has-lock').map(({ client, at }) => ({ client, at })),
    losers: notes.filter(({ note }) => note === 'lost-lock').map(({ client }) => client),
  };
  return { outcome, differences: plugin.strings.en.differences ?? [] };
}

const agreeing = ROWS.filter(({ difference }) => difference === undefined);
const differing = ROWS.filter(({ difference }) => difference !== undefined);

test.each(agreeing)('$id agrees with the real system: $experiment', async ({ command, real }) => {
  expect((await runInLab(command)).outcome).toEqual(toAgreeWith(parseOutcome(real)));
});

test.each(differing)('$id differs as documented: $experiment', async ({ command, real, difference, lab }) => {
  const { outcome, differences } = await runInLab(command);
  expect(outcome).toEqual(toAgreeWith(parseOutcome(lab)));
  expect(outcome).not.toEqual(toAgreeWith(parseOutcome(real)));
  expect(differences).toContainEqual(expect.stringContaining(difference!));
});

test('the manual gives these totals', () => {
  const manual = readFileSync('docs/trust.md', 'utf8').replaceAll(/\s+/g, ' ');
  expect(manual).toContain(`${ROWS.length} of these plans are tests. In ${agreeing.length},`);
  expect(manual).toContain(`The other ${differing.length} `);
});
