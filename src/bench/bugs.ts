/** Measures the events that `fuzz` needs to find each known bug, with and without `--deep`. It prints a Markdown table. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { PLANTED_BUGS } from '#testing/checkers/planted-bugs.ts';
import { figure, type Result } from './figures.ts';
import { findBug } from './find-bug.ts';
import { HELD_OUT, KNOWN_BUGS } from './known-bugs.ts';

const DEEP_SECONDS = 120;
const ORDINARY_SECONDS = 30;
const PLANTED_SECONDS = 60;
/** The search was tuned on lower seeds. */
const FIRST_SEED = 1_001;
const TARGET_BUGS = 13;

export async function* full(asked: readonly string[]): AsyncGenerator<Result> {
  const groups = {
    'Used for tuning': asked.filter((bug) => bug in KNOWN_BUGS && !HELD_OUT.includes(bug)),
    'Held out': asked.filter((bug) => HELD_OUT.includes(bug)),
  };
  let total = 0;
  for (const [title, bugs] of Object.entries(groups).filter(([, some]) => some.length > 0)) {
    yield `\n| ${title} | Subject | With \`--deep\`, up to ${DEEP_SECONDS} s | Without, up to ${ORDINARY_SECONDS} s |\n|---|---|---|---|`;
    const finds = { deep: 0, ordinary: 0 };
    for (const bug of bugs) {
      const plugin = await plugins.find(({ name }) => name === KNOWN_BUGS[bug])!.load();
      const deep = await measure(plugin, bug, true, DEEP_SECONDS);
      const ordinary = await measure(plugin, bug, false, ORDINARY_SECONDS);
      finds.deep += Number(deep.isFound);
      finds.ordinary += Number(ordinary.isFound);
      yield `| \`${bug}\` | \`${KNOWN_BUGS[bug]}\` | ${deep.text} | ${ordinary.text} |`;
    }
    yield `| Found | | ${finds.deep} of ${bugs.length} | ${finds.ordinary} of ${bugs.length} |\n`;
    total += finds.deep;
  }
  yield* measurePlanted(asked.filter((bug) => bug in PLANTED_BUGS));
  if (Object.keys(KNOWN_BUGS).every((bug) => asked.includes(bug)))
    yield figure('found with --deep', total, 'bugs', TARGET_BUGS, 'at least');
}

async function* measurePlanted(bugs: readonly string[]): AsyncGenerator<Result> {
  if (bugs.length > 0) yield `\n| Planted | Subject | Without \`--deep\`, up to ${PLANTED_SECONDS} s |\n|---|---|---|`;
  for (const bug of bugs) {
    const { subject } = PLANTED_BUGS[bug]!;
    const plugin = await plugins.find(({ name }) => name === subject)!.load();
    const { text } = await measure(plugin, bug, false, PLANTED_SECONDS);
    yield `| \`${bug}\` | \`${subject}\` | ${text} |`;
  }
}

/** No figure is cheap enough for the summary. */
export function summary(): readonly Result[] {
  return [];
}

async function measure(
  plugin: ProtocolPlugin,
  bug: string,
  isDeep: boolean,
  limit: number,
): Promise<{ isFound: boolean; text: string }> {
  const start = process.cpuUsage();
  const seconds = (): number => {
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  };
  function* seeds(): Generator<number> {
    for (let seed = FIRST_SEED; seconds() < limit; seed += 1) yield seed;
  }
  const { found, events, otherFailures } = await findBug(plugin, bug, seeds(), { isDeep });
  const count = `${events.toLocaleString(FIXED_LANGUAGE)} events`;
  const others = otherFailures.length === 0 ? '' : `; other failures with seeds ${otherFailures.join(', ')}`;
  if (found === null || seconds() > limit) return { isFound: false, text: `not found in ${count}${others}` };
  return {
    isFound: true,
    text: `${count}, ${Math.ceil(seconds())} s (\`${found.verdict.property}\`, seed ${found.seed})${others}`,
  };
}
