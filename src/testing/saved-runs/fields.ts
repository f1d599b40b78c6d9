/** Checks values against field descriptions in text, such as `nodes.*.log[].term: number`. README.md has the syntax. */

export type Block = readonly [title: string, lines: readonly string[]];

/** Splits a data file at its blank lines. The first line of a block is its title; `# ` starts a comment line. */
export function parseBlocks(text: string): readonly Block[] {
  return text
    .trimEnd()
    .split('\n\n')
    .flatMap((block): Block[] => {
      const [title, ...lines] = block.split('\n').filter((line) => !line.startsWith('# '));
      return title === undefined ? [] : [[title, lines]];
    });
}

/** The blocks whose title starts with `kind`, each titled with the rest of that line. */
export function blocksOfKind(blocks: readonly Block[], kind: string): readonly Block[] {
  return blocks.flatMap(([title, lines]): Block[] =>
    title.startsWith(`${kind} `) ? [[title.slice(kind.length + 1), lines]] : [],
  );
}

/** Splits `log[].term` into `log`, `[]` and `term`. */
export function stepsOf(path: string): readonly string[] {
  return path.match(/\[\]|[^.[\]]+/g)!;
}

/** Returns one message for each line that the documents do not satisfy. */
export function fieldMismatches(documents: readonly unknown[], lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => mismatchesOf(documents, line));
}

function mismatchesOf(documents: readonly unknown[], line: string): readonly string[] {
  const [, path = '', optional, sign, text = ''] = /^(.+?)(\?)?(: | = )(.*)$/.exec(line)!;
  const steps = stepsOf(path);
  const last = steps.at(-1)!;
  const parents = steps.slice(0, -1).reduce(childrenOf, documents);
  const values = childrenOf(parents, last);
  if (sign === ' = ') return values.some((value) => String(value) === text) ? [] : [`${line}: no such value`];
  const isRequired = optional === undefined && last !== '[]' && last !== '*';
  if (values.length === 0 || (isRequired && values.length < parents.filter(isObject).length))
    return [`${line}: missing`];
  const types = values.map((value) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value));
  return [...new Set(types)].filter((type) => !text.split(' | ').includes(type)).map((type) => `${line}: is ${type}`);
}

/** All values that one step of a path leads to. Inherited members count, so that methods and getters are found. */
function childrenOf(values: readonly unknown[], step: string): readonly unknown[] {
  if (step === '[]') return values.flatMap((value) => (Array.isArray(value) ? value : []));
  return values
    .filter(isObject)
    .flatMap((object) => (step === '*' ? Object.values(object) : step in object ? [object[step]] : []));
}

function isObject(value: unknown): value is { readonly [name: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
