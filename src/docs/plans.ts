/** Generates the page on plans and files from the texts of the command line's help topics. */
import { cli } from '#cli/strings/strings.ts';
import { FILE, PLAN_WITH_TRAFFIC } from '#cli/topics.ts';
import { block, code, page, table, type Section } from './markdown.ts';

export function plansPage(): string {
  const { help } = cli;
  return page(
    'Plans, files and documents',
    'This page describes the formats that you write yourself, and the JSON output that scripts read.',
    [
      section('Plans', help.planNotes, explain('example', PLAN_WITH_TRAFFIC)),
      section('Scenario and run files', help.fileNotes, block(FILE)),
      section('Node lists for placement', help.nodesNotes, explain('example', help.nodesLines)),
      section('The JSON document of a run', help.documentNotes, explain('field', Object.entries(help.fields))),
      { title: 'The JSON document of place', text: explain('field', Object.entries(help.placeFields)) },
      { title: 'The JSON document of move', text: explain('field', Object.entries(help.moveFields)) },
    ],
  );
}

/** The first note introduces the table or example, and the others follow it. */
function section(title: string, notes: readonly string[], body: string): Section {
  return { title, text: notes.toSpliced(1, 0, body).join('\n\n') };
}

function explain(heading: string, rows: readonly (readonly [name: string, meaning: string])[]): string {
  return table(
    [heading, 'meaning'],
    rows.map(([name, meaning]) => [code(name), meaning]),
  );
}
