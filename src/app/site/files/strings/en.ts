import { defineStrings } from '#model/language.ts';

/** Why a file cannot be opened. The page capitalises each text and adds a full stop. */
const en = {
  empty: 'the file is empty',
  report: 'this is the report of a measured run, which is meant for other programs; to repeat the run, open its link',
  progress: 'this file holds your progress in the course; import it on the Learn page',
  unknown:
    'the lab does not recognise its contents, so it was not opened. The lab opens runs, scenarios, plans, client histories, logs, nginx or HAProxy files, and protocols in TypeScript or JavaScript',
};

export const unopenableStrings = defineStrings('unopenable', en);
