/** The parts of the run screen. `Lab` adds what a user does with them. */
import type { Locator, Page } from '@playwright/test';

export type Drawer = 'Timeline' | 'State' | 'Clients' | 'Checks';

export class ScreenParts {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** The scenario picker. */
  get picker(): Locator {
    return this.page.getByRole('main').getByRole('combobox', { name: 'Scenario' });
  }

  get cluster(): Locator {
    return this.region('Cluster');
  }

  /** The picture beside the stage, with its title. */
  get picture(): Locator {
    return this.region('Main picture');
  }

  /** The text under the stage in a run without a guide or a lesson. */
  get narration(): Locator {
    return this.region('Narration');
  }

  get guide(): Locator {
    return this.region('Guide');
  }

  get lesson(): Locator {
    return this.region('Lesson');
  }

  /** The large sentence of a round, a guide or a lesson. */
  get sentence(): Locator {
    return this.page.locator('main [data-line=say]');
  }

  /** The bar at the foot of the screen. */
  get controls(): Locator {
    return this.page.getByRole('group', { name: 'Controls', exact: true });
  }

  /** The button that reads Next round, Next or Begin. */
  get next(): Locator {
    return this.page.locator('[data-next]');
  }

  /** The button that reads Play or Pause. */
  get playButton(): Locator {
    return this.controls.getByRole('button', { name: /^(Play|Pause)$/ });
  }

  get faults(): Locator {
    return this.page.getByRole('group', { name: 'Faults', exact: true });
  }

  /** The card of the selected node, link or message. On a phone it is a sheet. */
  get selected(): Locator {
    return this.region('Selected').or(this.page.getByRole('complementary', { name: 'Selected' }));
  }

  get timeline(): Locator {
    return this.region('Timeline');
  }

  /** The explanation of the current event, in the Timeline drawer. */
  get why(): Locator {
    return this.region('Why');
  }

  /** The drawer with State, Clients and Checks. On a phone it is a sheet that also has the Timeline. */
  get details(): Locator {
    return this.region('Details');
  }

  get network(): Locator {
    return this.page.getByRole('tabpanel', { name: 'Network' });
  }

  /** The status line at the foot of State, Clients and Checks. */
  get strip(): Locator {
    return this.region('Properties, history and cost');
  }

  /** The properties that Checks lists as violated. */
  get violated(): Locator {
    return this.details.locator('li[data-state=violated]');
  }

  node(id: string): Locator {
    return this.page.getByRole('button').and(this.page.locator(`[data-key="node ${id}"]`));
  }

  /** The nodes with a matching accessible name, which begins with their visible text, as in `n3, leader, term 1`. */
  nodes(name: RegExp): Locator {
    return this.page.getByRole('button', { name }).and(this.page.locator('[data-key^="node "]'));
  }

  get leader(): Locator {
    return this.nodes(/^(?!.*paused).*, (leader, term \d+|term \d+, leader)$/);
  }

  /** A message in flight, by a name like `AppendEntries from n1 to n2` or the start of one. */
  message(name: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`(^|, )message ${name}`) });
  }

  link(a: string, b: string): Locator {
    return this.page.getByRole('button', { name: `link between ${a} and ${b}` });
  }

  /** The cells of the log grid with a matching accessible name. `^` stands for the end of their visible text. */
  entry(says: RegExp): Locator {
    return this.page.getByRole('gridcell', { name: afterVisibleText(says) });
  }

  private region(name: string): Locator {
    return this.page.getByRole('region', { name, exact: true });
  }

  protected get isPhone(): boolean {
    const { width, height } = this.page.viewportSize()!;
    return width < 700 || height < 540;
  }

  /** A phone has only Details. */
  drawerButton(name: Drawer | 'Code' | 'Details'): Locator {
    return this.page.getByRole('group', { name: 'Drawers' }).getByRole('button', { name, exact: true });
  }

  /** The picture's title. If the subject has several pictures, it is their menu. */
  get pictureTitle(): Locator {
    return this.picture.locator('[data-title]');
  }
}

/** Moves the `^` of a pattern to the description, which follows the visible text in the name of a cell or a row. */
export function afterVisibleText({ source, flags }: RegExp): RegExp {
  return new RegExp(source.replace(/^\^/, '(?:^|; )'), flags);
}
