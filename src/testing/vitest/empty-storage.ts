/** Browser test files take turns in the same tab, so each would otherwise find the drafts of the one before it. */
import { beforeAll } from 'vitest';

beforeAll(() => {
  sessionStorage.clear();
  localStorage.clear();
});
