/** English strings for the store. The plugin adds those of the chosen log. */
import { defineStrings } from '#model/language.ts';
import { titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { successEnglish } from '#protocols/shared/load/strings/en-success.ts';
import { loadEnglish } from '#protocols/shared/load/strings/en.ts';
import { proxySettingsEnglish, proxyValuesEnglish } from '#protocols/shared/proxy/strings/en-settings.ts';
import { proxyEnglish } from '#protocols/shared/proxy/strings/en.ts';
import type { StoreRule } from '#protocols/store/node/notes.ts';
import { notesEnglish } from './en-notes.ts';
import { conditionsEnglish, failuresEnglish, propertiesEnglish } from './en-properties.ts';
import { scenariosEnglish } from './en-scenarios.ts';
import { settingsEnglish, valuesEnglish } from './en-settings.ts';

const rules = titledTexts<StoreRule>({
  'apply-once': `Apply each write once
    A shard remembers the results of writes that may still be retried. Without this rule, a retry can overwrite a later write.`,
  'wait-for-moved-keys': `Wait for moved keys
    A shard serves a key that it gains only after the key has arrived. Without this rule, reads miss earlier writes.`,
  'check-fencing-token': `Check the fencing token
    With fenced locks, a shard rejects a write whose token is out of date. Without this rule, an earlier holder can overwrite an update.`,
  'count-references': `Count references to chunks
    A chunk is deleted only when no file refers to it. Without this rule, replacing one file damages those that share its chunks.`,
  'consistent-backup': `Back up one instant
    A backup rolls the copies of all shards forward to the same time. Without this rule, a restore can mix states from different times.`,
});

const storeEnglish = {
  name: 'The whole store',
  system: 'The store',
  promise: 'A balancer, routers and replicated shards serve many users as if there were one copy of each key.',
  survives: [
    'the crash of a shard’s leader, with consensus or synchronous replication: its requests wait, and no write is lost',
    'new shards under load: keys move while the others are served',
    'a short overload, if the storage nodes limit their queues',
  ],
  fails: [
    'with asynchronous replication, a failover loses acknowledged writes',
    'more shards do not help a single hot key',
    'retries or an empty cache can keep a healthy shard overloaded',
    'service times are settings, so latencies and capacities say nothing about a real product',
  ],
  rules: { ...rules, 'report-failures': proxyEnglish.rules['report-failures'], ...loadEnglish.rules },
  properties: {
    ...propertiesEnglish,
    ...successEnglish.properties,
    BalancerRespondsOnce: proxyEnglish.properties.BalancerRespondsOnce,
    ...loadEnglish.properties,
  },
  failures: { ...failuresEnglish, ...successEnglish.failures },
  conditions: { ...conditionsEnglish, ...loadEnglish.conditions },
  notes: { ...loadEnglish.notes, ...proxyEnglish.notes, ...notesEnglish },
  scenarios: scenariosEnglish,
  settings: { ...proxySettingsEnglish, ...loadEnglish.settings, ...settingsEnglish },
  values: { ...proxyValuesEnglish, ...loadEnglish.values, ...valuesEnglish },
  timers: {
    ...loadEnglish.timers,
    ...proxyEnglish.timers,
    linger: 'group commit',
    resend: 'check for overdue calls',
    ping: 'next ping',
    backup: 'next backup',
    archive: 'archive the log',
    'disk-sync': 'fsync',
  },
};

export const storeStrings = defineStrings('store', storeEnglish);
