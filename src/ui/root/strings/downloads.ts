import { defineStrings } from '#model/language.ts';

const en = {
  unreachable: 'You are offline, or the lab’s site is down. Keep this tab open: what has already loaded still works.',
  updated: 'The site has a new version of the lab. Continue in a new tab to use it. This tab stays as it is.',
  restored: 'The lab’s site can be reached now. Try again, or continue in a new tab.',
  // Many browsers never repeat an import that has failed, so trying again would not help.
  reachable: 'Continue in a new tab to load the missing part. This tab stays as it is.',
  offlineReady: 'Ready for offline use',
  newTab: 'Continue in a new tab',
};

export const downloadStrings = defineStrings('downloads', en);
