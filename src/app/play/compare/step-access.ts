/** Opens the list of steps. */
import type { Lab } from '#app/lab.ts';

export function openSteps({ screen }: Lab): void {
  screen.drawers.setState({ tab: 'steps', item: null });
}
