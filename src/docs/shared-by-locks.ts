/** Generates the page for the table rows that most lock services share, so that their own pages need not repeat them. */
import { plugins } from '#protocols/index.ts';
import { anchorOf, page, table, type Row, type Section } from './markdown.ts';
import { protocolTables, type ProtocolTable } from './protocol-tables.ts';

const ABOUT = `Most [lock services](../locks.md) have these client commands, settings, rules and properties. Each service’s own page
has the rest.`;

const locks = plugins.filter(({ family }) => family === 'locks');

export const isLockService = (name: string): boolean => locks.some((lock) => lock.name === name);

export async function sharedByLocksPage(): Promise<string> {
  const services = await loadServices();
  const sections = services[0]!.tables.map(({ title, heads }): Section => {
    const rows = sharedRows(services, title).map((row) => {
      const others = services.filter((service) => !hasRow(service, title, row));
      return [...row, others.map(({ name }) => `[${name}](${name}.md)`).join(', ')];
    });
    return { title, text: table([...heads, 'missing or different in'], rows) };
  });
  return page('Shared by the lock services', ABOUT, sections);
}

/** Replaces the shared rows of a lock service's tables with a link to them. */
export async function withoutSharedRows(tables: readonly ProtocolTable[]): Promise<ProtocolTable[]> {
  const services = await loadServices();
  return tables.map(({ title, note = '', heads, rows }) => {
    const shared = sharedRows(services, title);
    return {
      title,
      note: `${note} See also [those that the lock services share](locks.md#${anchorOf(title)}).`.trim(),
      heads,
      rows: rows.filter((row) => !shared.some((other) => isSameRow(row, other))),
    };
  });
}

interface Service {
  readonly name: string;
  readonly tables: readonly ProtocolTable[];
}

function loadServices(): Promise<readonly Service[]> {
  return Promise.all(locks.map(async ({ name, load }) => ({ name, tables: protocolTables(await load()) })));
}

/** The rows of this table that more than half of the services have. */
function sharedRows(services: readonly Service[], title: string): readonly Row[] {
  const all = services.flatMap((service) => rowsOf(service, title));
  return all
    .filter((row, index) => all.findIndex((other) => isSameRow(row, other)) === index)
    .filter((row) => services.filter((service) => hasRow(service, title, row)).length > services.length / 2);
}

function rowsOf({ tables }: Service, title: string): readonly Row[] {
  return tables.find((one) => one.title === title)!.rows;
}

function hasRow(service: Service, title: string, row: Row): boolean {
  return rowsOf(service, title).some((other) => isSameRow(row, other));
}

function isSameRow(first: Row, second: Row): boolean {
  return first.every((cell, index) => cell === second[index]);
}
