/** The ZooKeeper lock's scenarios. Initially n3 is the leader, and c1, c2 and c3 are connected to n1, n2 and n3. */
import { FIXED_LATENCY, preset, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { defineScenarios, without } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { commonScenarios } from '#protocols/shared/locks/scenarios/scenarios.ts';

const THREE = { clients: ['c1', 'c2', 'c3'] };
const FIVE = { clients: ['c1', 'c2', 'c3', 'c4', 'c5'] };

const queue = preset(1_700, FIVE)`
  500ms request c1 lock x
  600ms request c2 lock x
  700ms request c3 lock x
  800ms request c4 lock x
  900ms request c5 lock x
  1200ms request c1 unlock x
  1500ms request c2 unlock x`;

const cutOff = preset(2_200, { config: { work: 1_200 } })`
  500ms request c1 cycle x
  650ms cut c1-n1,c1-n2,c1-n3
  700ms request c2 cycle x`;

const leaderCrashes = preset(2_800)`
  500ms request c1 lock x
  600ms request c2 lock x
  1100ms crash n3`;

const election = preset(2_000, THREE)`
  500ms request c1 elect x
  600ms request c2 elect x
  800ms request c3 leader x
  1000ms pause c2
  1050ms request c1 unlock x
  1250ms request c3 leader x
  1450ms resume c2
  1700ms request c3 leader x`;

const REVOCABLE = { config: { revocable: true } };

const otherSession = preset(3_900, THREE)`
  500ms request c1 lock x
  600ms request c3 lock x
  800ms crash c1
  900ms request c2 use-session 2`;

const delayedEvent = (packet: string): string => `
  500ms request c1 lock x
  700ms request c1 unlock x
  760ms delay ${packet} 200ms`;

const SPECS = {
  ...commonScenarios(1_400, true, 3),
  'waiting-in-line': queue,
  herd: without('watch-predecessor', 'OneWake', queue),
  'readers-together': preset(2_000, FIVE)`
    500ms request c1 rlock x
    600ms request c2 rlock x
    700ms request c3 lock x
    800ms request c4 rlock x
    900ms request c5 rlock x
    1100ms request c2 unlock x
    1400ms request c1 unlock x
    1700ms request c3 unlock x`,
  'holder-cut-off': { ...cutOff, until: 3_300 },
  'holder-cut-off-works-on': without('stop-when-disconnected', 'BeliefInside', cutOff),
  'lock-outlives-leader': leaderCrashes,
  'sessions-end-with-leader': without('full-term-for-new-leader', 'EndsRightly', leaderCrashes),
  'lost-create-reply': without(
    'guid',
    'OneEntry',
    preset(4_400)`
      500ms request c1 lock x
      550ms crash n1
      900ms request c2 lock x
      1000ms restart n1`,
  ),
  'dying-node': without(
    'own-session-only',
    'BeliefInside',
    preset(4_000)`
      500ms request c1 lock x
      550ms crash n1
      550ms crash n3
      1900ms restart n3
      2700ms request c2 lock x`,
  ),
  'watch-lost-with-server': without(
    'watches-again',
    'Watched',
    preset(1_600)`
      500ms request c1 lock x
      600ms request c2 lock x
      1000ms request c1 unlock x
      1030ms crash n2`,
  ),
  'predecessor-gone': without(
    'null-means-again',
    'Watched',
    preset(1_400)`
      500ms request c1 lock x
      800ms request c2 lock x
      830ms request c1 unlock x`,
  ),
  'late-unlock': without(
    'delete-own-node',
    'EndsRightly',
    preset(2_900)`
      500ms request c1 cycle x
      650ms pause c1
      700ms request c2 lock x
      2400ms resume c1`,
  ),
  'number-given-twice': without(
    'sequence-from-parent',
    'OneHolder',
    preset(1_400, THREE)`
      500ms request c1 lock x
      600ms request c2 lock x
      900ms request c1 unlock x
      1200ms request c3 lock x`,
  ),
  'leader-hears-nothing': without(
    'touches-travel',
    'BeliefInside',
    preset(2_200, THREE)`
      500ms request c1 lock x
      600ms request c3 lock x`,
  ),
  'expired-on-one-server': without(
    'expire-by-log',
    'SameTree',
    preset(2_400, THREE)`
      500ms request c1 lock x
      600ms request c3 lock x
      700ms crash c1`,
  ),
  'replaced-leader-answers': without(
    'newer-server-only',
    'NoOlderView',
    preset(1_500)`
      500ms hold n1>n3
      500ms hold n2>n3
      500ms reset n1-n3,n2-n3
      1000ms request c1>n2 lock x
      1070ms reset c1-n2`,
  ),
  'fast-leader-clock': preset(2_000)`
    450ms clock n3 rate 2
    500ms request c1>n3 lock x
    600ms request c2 lock x
    1000ms cut c1-n1,c1-n2,c1-n3`,
  election,
  'leader-unaware': without('acknowledge-election', 'LeaderKnows', election),
  'leader-awaited': preset(1_100, THREE)`
    500ms request c3 await-leader x
    700ms request c1 elect x`,
  'leader-missed': preset(1_600, { ...THREE, config: { reconnectAfter: 600 } })`
    800ms request c3 await-leader x
    850ms reset c3-n1
    900ms request c1 elect x
    1200ms request c1 unlock x`,
  'lock-revoked': preset(1_600, { ...THREE, ...REVOCABLE })`
    500ms request c1 lock x
    600ms request c2 lock x
    800ms request c1 cycle x
    900ms request c3 revoke x`,
  'revocation-needs-consent': preset(1_700, { ...THREE, ...REVOCABLE })`
    500ms request c1 lock x
    600ms request c2 lock x
    850ms pause c1
    900ms request c3 revoke x
    1400ms resume c1`,
  'conditional-delete': preset(1_700, THREE)`
    500ms request c1 lock x
    600ms request c2 lock x
    800ms request c3 revoke x
    1100ms request c3 evict x 1
    1400ms request c3 evict x 1`,
  'own-timeouts': preset(2_000, THREE)`
    500ms request c1 new-session 100ms
    500ms request c2 new-session 9000ms
    700ms request c1 lock x
    700ms request c2 lock y
    900ms request c3 lock x
    1000ms crash c1
    1000ms crash c2`,
  'session-needs-password': { ...otherSession, until: 2_300 },
  'session-taken-over': without('session-password', 'OwnSession', otherSession),
  'answer-overtakes-event': without('event-before-news', 'EventBeforeData', {
    ...REVOCABLE,
    until: 1_200,
    plan: delayedEvent('n1>c1#35'),
    formerly: { plan: delayedEvent('n1>c1#34') },
  }),
  'event-overtakes-answer': without(
    'event-before-news',
    'Watched',
    preset(1_500)`
      500ms request c1 lock x
      800ms request c2 lock x
      885ms slow n2>c2 200ms
      900ms slow n2>c2 off
      900ms request c1 unlock x`,
  ),
};

export type ScenarioId = keyof typeof SPECS;

export const ZOOKEEPER_SCENARIOS = defineScenarios(
  { protocol: 'zookeeper-lock', servers: servers(4), clients: ['c1', 'c2'], network: FIXED_LATENCY },
  SPECS,
);
