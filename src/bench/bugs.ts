/** Measures the events that `fuzz` needs to find each known bug, with and without `--deep`. It prints a Markdown table. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { figure, type Result } from './figures.ts';
import { findBug } from './find-bug.ts';
import { HELD_OUT, KNOWN_BUGS } from './known-bugs.ts';

const DEEP_SECONDS = 120;
const ORDINARY_SECONDS = 30;
/** The search was tuned on lower seeds. */
const FIRST_SEED = 1_001;
const TARGET_BUGS = 13;

export async function* full(asked: readonly string[]): AsyncGenerator<Result> {
  const groups = {
    'Used for tuning': asked.filter((bug) => !HELD_OUT.includes(bug)),
    'Held out': asked.filter((bug) => HELD_OUT.includes(bug)),
  };
  let total = 0;
  for (const [title, bugs] of Object.entries(groups).filter(([, some]) => some.length > 0)) {
    yield `\n| ${title} | Subject | With \`--deep\`, up to ${DEEP_SECONDS} s | Without, up to ${ORDINARY_SECONDS} s |\n|---|---|---|---|`;
    const finds = { deep: 0, ordinary: 0 };
    for (const bug of bugs) {
      const plugin = await plugins.find(({ name }) => name === KNOWN_BUGS[bug])!.load();
      const deep = await measure(plugin, bug, true);
      const ordinary = await measure(plugin, bug, false);
      finds.deep += Number(deep.isFound);
      finds.ordinary += Number(ordinary.isFound);
      yield `| \`${bug}\` | \`${KNOWN_BUGS[bug]}\` | ${deep.text} | ${ordinary.text} |`;
    }
    yield `| Found | | ${finds.deep} of ${bugs.length} | ${finds.ordinary} of ${bugs.length} |\n`;
    total += finds.deep;
  }
  if (asked.length === Object.keys(KNOWN_BUGS).length)
    yield figure('found with --deep', total, 'bugs', TARGET_BUGS, 'at least');
}

/** No figure is cheap enough for the summary. */
export function summary(): readonly Result[] {
  return [];
}

async function measure(
  plugin: ProtocolPlugin,
  bug: string,
  isDeep: boolean,
): Promise<{ isFound: boolean; text: string }> {
  const limit = isDeep ? DEEP_SECONDS : ORDINARY_SECONDS;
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
