import { defineStrings } from '#model/language.ts';

const en = {
  /** The name of the header's links for screen readers. */
  site: 'Site',
  search: 'Search or ask…',
  backToRun: 'Back to the run',
  menu: 'Menu',
  language: 'Language',
  theme: 'Theme',
  themes: { system: 'System', light: 'Light', dark: 'Dark' },
  motion: 'Motion',
  motions: { system: 'System', reduced: 'Reduced', full: 'Full' },
  toggles: {
    guides: 'Show scenario guides',
    keys: 'Single-key shortcuts',
    skipQuiet: 'Skip idle time',
    foldHeartbeats: 'Draw heartbeats as thin lines',
    stopAtViolation: 'Stop at a violation',
  },
};

export const navigationStrings = defineStrings('navigation', en);
