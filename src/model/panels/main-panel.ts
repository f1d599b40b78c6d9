import type { Panel } from './panels.ts';
import type { View } from '#model/view.ts';

/** The panel that gets the large area of the screen, or a placeholder while the run has nothing to draw in it. */
export function mainPanelOf({ main }: Pick<View, 'main'>, panels: readonly Panel[]): Panel | undefined {
  if (main === undefined) return panels[0];
  const { type, title, empty } = main;
  return panels.find((panel) => panel.type === type) ?? { type: 'statements', id: type, title, empty, statements: [] };
}
