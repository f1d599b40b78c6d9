import type { Lab } from '#app/lab.ts';

/** The address follows, so that a reload stays in the mode. */
export function togglePresentation({ screen }: Lab): void {
  const presenting = !screen.store.getState().presenting;
  screen.store.setState({ presenting });
  const url = new URL(location.href);
  url.searchParams.delete('present');
  if (presenting) url.search += url.search === '' ? 'present' : '&present';
  history.replaceState(history.state, '', url);
}
