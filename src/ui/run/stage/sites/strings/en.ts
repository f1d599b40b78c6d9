import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';

const en = {
  hint: {
    mouse: 'Click a site, a line, a server or a message. Draw a line to split the network.',
    touch: 'Tap a site, a line or a server. Draw to split the network.',
    crash: 'Choose the site or the server to crash.',
    partition: 'Draw a line, or choose a site or a server to isolate.',
  },
  /** These follow a site's name or a line's round trip in its accessible name. */
  site: (servers: number) => `site with ${quantity(servers, 'server')}`,
  cutOff: 'cut off',
  between: (a: string, b: string) => `round trip between ${a} and ${b}`,
  slowed: 'slowed down',
  millis: (millis: Millis) => `${millis} ms`,
};

export const siteStrings = defineStrings('stage-sites', en);
