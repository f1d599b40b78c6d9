/** The listings `scenarios`, `rules` and `settings`: what there is to choose from, of all protocols or of one. */
import type { Exhibit, Lesson } from '#model/plugin.ts';
import type { Setting } from '#model/protocol.ts';
import { parsed } from '#cli/arguments.ts';
import { BadInput, exhibitsOf, EXIT, table, writeJson, type Command } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

interface Listing<Item extends object> {
  readonly name: 'scenarios' | 'rules' | 'settings';
  readonly items: (exhibit: Exhibit) => readonly Item[];
  /** For programs, which may know them: what is no longer offered and still opens. */
  readonly earlier?: (exhibit: Exhibit) => readonly Item[];
  /** The columns after the protocol's. */
  readonly columns: (item: Item) => readonly string[];
}

function listing<Item extends object>({ name, items, earlier = () => [], columns }: Listing<Item>): Command {
  return {
    usage: `${name} [<protocol>]`,
    about: cli.commands[name].about,
    options: [['--json', cli.commands[name].options.json]],
    async run(words, context) {
      const {
        values: flags,
        positionals: [protocol, extra],
      } = parsed(words, { json: { type: 'boolean' } });
      if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, name));
      const json = flags.json === true;
      const listed = (await exhibitsOf(context, protocol)).flatMap((exhibit) =>
        [...items(exhibit), ...(json ? earlier(exhibit) : [])].map((item) => ({
          protocol: exhibit.protocol.name,
          item,
        })),
      );
      if (json) writeJson(context, { [name]: listed.map(({ protocol: of, item }) => ({ protocol: of, ...item })) });
      else context.write(table(listed.map(({ protocol: of, item }) => [of, ...columns(item)])));
      return EXIT.ok;
    },
  };
}

interface ListedScenario extends Pick<Lesson, 'id' | 'until' | 'breaks'> {
  readonly title: string;
  readonly watch: string;
  /** Of an earlier name: the scenario that it opens. */
  readonly opens?: string;
}

export const scenarios = listing<ListedScenario>({
  name: 'scenarios',
  items: ({ lessons, words: { [LANGUAGE]: said } }) =>
    lessons.map(({ id, until, breaks }) => ({ id, ...said.lessons[id]!, until, breaks })),
  earlier: ({ lessons, words: { [LANGUAGE]: said } }) =>
    lessons.flatMap(({ id, until, also = [] }) =>
      also.map((name) => ({
        id: name,
        title: said.lessons[id]!.title,
        watch: cli.commands.scenarios.earlier(id),
        until,
        breaks: null,
        opens: id,
      })),
    ),
  columns: ({ id, title, watch }) => [id, title, watch],
});

export const rules = listing({
  name: 'rules',
  items: ({ rules: all, words: { [LANGUAGE]: said } }) =>
    all.map(({ id, source, guards }) => ({ id, ...said.rules[id]!, source, guards })),
  columns: ({ id, title, source }) => [id, title, source],
});

export const settings = listing({
  name: 'settings',
  items: ({ protocol, words: { [LANGUAGE]: said } }) =>
    protocol.settings.map((setting) => ({
      ...setting,
      title: said.settings[setting.key]?.title ?? '',
      text: said.settings[setting.key]?.text ?? '',
    })),
  columns: (setting) => [`${setting.key}=${setting.value}`, valuesOf(setting), setting.title],
});

function valuesOf(setting: Setting): string {
  if (setting.kind === 'number') return cli.range(setting.min, setting.max, setting.unit);
  return setting.kind === 'choice' ? setting.options.join(' | ') : setting.kind;
}
