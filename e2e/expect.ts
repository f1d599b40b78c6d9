/**
 * Playwright's `expect`, with a cheaper `toBeVisible`. The built-in matcher takes an accessibility snapshot of the whole
 * page after every unsuccessful attempt, which slows down the page that it waits for. `waitFor` checks the same
 * condition without a snapshot.
 */
import { expect as base, type Locator } from '@playwright/test';

export const expect: typeof base = base.extend({
  async toBeVisible(locator: Locator, options: { readonly timeout?: number } = {}) {
    try {
      await locator.waitFor({ state: this.isNot ? 'hidden' : 'visible', timeout: options.timeout ?? this.timeout });
      return { pass: !this.isNot, message: () => '' };
    } catch (error) {
      // Like the built-in matcher, complete at least one check, however short the timeout is.
      return { pass: await locator.isVisible(), message: () => String(error) };
    }
  },
});
