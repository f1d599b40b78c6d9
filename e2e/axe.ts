/** Accessibility checks with axe-core. Only serious and critical violations count. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Locator } from '@playwright/test';
import type Axe from 'axe-core';
import { expect, type Lab } from './lab.ts';

/** `getRules()` does not report the impact of a rule; the audit does. */
declare const axe: typeof Axe & { readonly _audit: { readonly rules: readonly Pick<Axe.Rule, 'id' | 'impact'>[] } };

const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * Returns the violations and where they are. `part` is a selector and defaults to the whole page; `rules` defaults to
 * all rules. The pages have no frames, so axe runs in the main frame only.
 */
export async function findings({ page }: Lab, part?: string, rules?: readonly string[]): Promise<readonly string[]> {
  // Many parts of the page are loaded on demand, and axe fails if the selector matches nothing.
  if (part !== undefined) await page.locator(part).first().waitFor({ state: 'attached' });
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(`${AXE_SOURCE};undefined`);
  return page.evaluate(
    async ([selector, only]) => {
      // Contrast is measured on the final colours. The end of one transition can start another in a child element.
      const running = () => document.getAnimations().filter((animation) => animation instanceof CSSTransition);
      for (let left = running(); left.length > 0; left = running()) for (const one of left) one.finish();
      // A violation has the impact of its rule, so these rules could not report anything that counts.
      const { _audit: audit } = axe;
      const minor = audit.rules.filter(({ impact }) => impact === 'minor' || impact === 'moderate');
      const { violations } = await axe.run(selector ?? document, {
        resultTypes: ['violations'],
        rules: only === undefined ? Object.fromEntries(minor.map(({ id }) => [id, { enabled: false }])) : {},
        ...(only === undefined ? {} : { runOnly: [...only] }),
      });
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary ?? ''}`),
      );
    },
    [part, rules] as const,
  );
}

/** Checks all rules in the light theme, and then the contrast in the dark theme: nothing else depends on colour. */
export async function findingsLightAndDark(lab: Lab, part: string): Promise<readonly string[]> {
  const light = await findings(lab, part);
  await lab.page.emulateMedia({ colorScheme: 'dark' });
  const dark = await findings(lab, part, ['color-contrast']);
  await lab.page.emulateMedia({ colorScheme: 'light' });
  return [...light, ...dark.map((finding) => `dark: ${finding}`)];
}

/** Checks every rule of WCAG 2.2 at levels A and AA, including the size of targets, which axe leaves out by default. */
export function wcagFindings(lab: Lab): Promise<readonly string[]> {
  return findings(lab, undefined, ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']);
}

/** Axe ignores labels and text that are scrolled out of sight, so the window must be tall enough for the whole panel. */
export async function expectNotScrolling(panel: Locator): Promise<void> {
  const hidden = await panel.evaluate((element) =>
    [element, ...element.children]
      .filter((part) => getComputedStyle(part).overflowY !== 'visible')
      .map(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight),
  );
  expect(Math.max(0, ...hidden), `pixels of ${panel.toString()} that are out of sight`).toBeLessThanOrEqual(1);
}
