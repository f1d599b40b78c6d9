/** `npm run bench`: the figures that the lab promises, measured here and now, printed beside their goals and the theory. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import { cpus } from 'node:os';
import { exhibits } from '#protocols/index.ts';
import { attachFigures } from './attach.ts';
import { browserFigures } from './browser.ts';
import { compareFigures } from './compare.ts';
import { COST_CASES } from './cost-cases.ts';
import { costLine, costOf } from './costs.ts';
import { exploreFigures } from './search.ts';
import { fuzzFigures } from './fuzz.ts';
import { historyFigures } from './histories.ts';
import { line, type Figure } from './figures.ts';
import { ketamaFigures } from './ketama.ts';
import { kernelFigures, protocolFigures } from './kernel.ts';
import { publishedLines } from './placement-published.ts';
import { placementFigures, placementTable } from './placement.ts';

const write = (text: string): void => {
  process.stdout.write(`${text}\n`);
};
const print = (figures: readonly Figure[]): void => {
  for (const measured of figures) write(line(measured));
};

write(`${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}, Node ${process.version}`);
const [raft, ...others] = await Promise.all(exhibits.map(({ load }) => load()));
// `npm run bench -- compare` measures only the comparison, `-- attach` the page on attached programs, `-- search` the search.
const only = ['compare', 'attach', 'search'].find((part) => process.argv.includes(part));
if (only === undefined) {
  print(kernelFigures(raft!));
  print(protocolFigures(raft!, others));
  print(historyFigures());
  print(await fuzzFigures([raft!, ...others]));
  for (const exhibit of [raft!, ...others]) {
    for (const chosen of COST_CASES[exhibit.protocol.name] ?? [])
      write(costLine(exhibit.words[FIXED_LANGUAGE].name, chosen, costOf(exhibit, chosen)));
  }
  print(placementFigures());
  print(ketamaFigures());
  for (const text of [...placementTable(), ...publishedLines()]) write(text);
  print(exploreFigures(raft!));
  print(await browserFigures(raft!));
}
if (only === 'search') print(exploreFigures(raft!));
if (only === undefined || only === 'compare') print(await compareFigures(raft!));
if (only === undefined || only === 'attach') print(await attachFigures());
