/** Chubby's properties, in addition to those shared by all lock services. */
import type { NodeId } from '#model/protocol.ts';
import type { GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import { conflict } from '#protocols/shared/locks/node/commands.ts';
import { ephemeralFiles, NO_FILE } from '#protocols/chubby/node/files.ts';
import type { Right } from '#protocols/chubby/node/messages.ts';
import { CACHING, CELL, EVENTS, FAIL_OVERS, FILES, LOCKS, SESSIONS } from '#protocols/chubby/node/notes.ts';
import { lockDelayOf, longestLease } from '#protocols/chubby/node/settings.ts';
import type { ChubbyTypes } from '#protocols/chubby/node/state.ts';
import { firstViolation, propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { begunGrants, endedGrants } from '#protocols/shared/locks/verify/breaches.ts';
import {
  DISTURBANCES,
  MOST_DRIFT,
  MOST_LATENCY,
  type DisturbanceKind,
} from '#protocols/shared/locks/verify/disturbances.ts';
import {
  applicableUnless,
  guaranteedUnless,
  latestDisturbance,
  servicePropertyMakers,
} from '#protocols/shared/locks/verify/properties.ts';
import { clientOf, dueOf, serverOf, trueTimeOf, type LockMoment } from '#protocols/shared/locks/verify/records.ts';
import { handleOf, isGrantOf, notesOf } from './expectations.ts';
import { masterIn, type CellObserved, type Observed, type World } from './observer.ts';

type Moment = LockMoment<ChubbyTypes>;

const { always, timed, sometimes, where } = servicePropertyMakers<ChubbyTypes, CellObserved>();

const CLOCKS: readonly DisturbanceKind[] = ['clock-rate', 'clock-jump'];
const BESIDE_THE_CELL = DISTURBANCES.filter((kind) => !kind.startsWith('server-') && kind !== 'lost-write');

/** A reply and the next KeepAlive may be in flight. Then the invalidation is sent and its acknowledgement returns. */
const PROMPT = 5 * MOST_LATENCY;

const libraryOf = (world: World, client: NodeId) => clientOf(world.nodes[client])?.library;
const grants = (_moment: Moment, _was: World, observed: Observed) => begunGrants(observed).length > 0;

const caches = ({ world }: Moment, _was: World, { cluster }: Observed) =>
  cluster.clients.some((client) => Object.keys(libraryOf(world, client)?.cache ?? {}).length > 0);

/** The right that a command needs. */
const NEEDS: { readonly [op: string]: Right } = {
  get: 'read',
  set: 'write',
  lock: 'write',
  rlock: 'write',
  delete: 'write',
  acl: 'acl',
};

const ALONE = ['lease-extended', 'file-read', 'sequencer-checked'] as const;

/**
 * Returns the epoch in which a master has just extended a lease, read a file or checked a sequencer, all of which it
 * does without the other replicas.
 */
function answeredAlone(moment: Moment): number | null {
  if (ALONE.every((note) => notesOf(moment, note).length === 0)) return null;
  return serverOf(moment.world.nodes[moment.node!])?.local.epoch ?? null;
}

/** Returns the time since the latest master took over. */
function sinceFailOver({ world }: Moment, { own }: Observed): number {
  const began = own.spans.find(({ kind, about }) => kind === 'master' && about === String(own.epoch));
  return world.now - (began?.from ?? world.now);
}

const PROPERTIES = {
  CacheTrue: guaranteedUnless(
    [...CLOCKS, 'operator'],
    where(
      caches,
      timed(CACHING, ({ world }, _was, observed) =>
        firstViolation(observed.cluster.clients, (client) =>
          firstViolation(Object.entries(libraryOf(world, client)?.cache ?? {}), ([file, cached]) => {
            const { contents, generation } = observed.own.database.files[file] ?? NO_FILE;
            const leased = (dueOf(world, client, 'local-lease') ?? Infinity) > world.now;
            return leased && cached.generation < generation
              ? { client, file, cached: cached.contents, contents }
              : null;
          }),
        ),
      ),
    ),
  ),

  PromptInvalidation: applicableUnless(
    DISTURBANCES,
    timed(SESSIONS, ({ world }, _was, observed) => {
      const master = masterIn(world, observed);
      return firstViolation(Object.entries(master?.local.sessions ?? {}), ([id, { client, events }]) => {
        const event = events.find(({ kind }) => kind === undefined);
        if (event?.file == null || libraryOf(world, client)?.session !== id) return null;
        const waited = world.now - trueTimeOf(world.nodes[master!.env.self]!, event.at);
        return waited > PROMPT ? { client, file: event.file, waited } : null;
      });
    }),
  ),

  OneMaster: guaranteedUnless(
    CLOCKS,
    where(
      (moment) => answeredAlone(moment) !== null,
      timed(CELL, (moment, _was, observed) => {
        const [epoch, later] = [answeredAlone(moment), observed.own.epoch];
        if (epoch === null || epoch === later) return null;
        return { node: moment.node!, since: sinceFailOver(moment, observed) };
      }),
    ),
  ),

  SessionOutlivesMaster: applicableUnless(
    BESIDE_THE_CELL,
    where(
      (moment, _was, { own }) =>
        notesOf(moment, 'ends-session').length > 0 ||
        (notesOf(moment, 'becomes-master').length > 0 && Object.keys(own.database.sessions).length > 0),
      timed(FAIL_OVERS, (moment, _was, observed) =>
        firstViolation(notesOf(moment, 'ends-session'), ({ client, session }) => {
          const kept = libraryOf(moment.world, client)?.session === session;
          if (!kept) return null;
          return { node: moment.node!, client, since: sinceFailOver(moment, observed) };
        }),
      ),
    ),
  ),

  DelayHeld: guaranteedUnless(
    ['clock-rate'],
    where(
      grants,
      timed(LOCKS, ({ world }, _was, observed) =>
        firstViolation(begunGrants(observed), (grant) => {
          const { client, lock } = grant;
          // A replica may apply several entries in one step: a session may have ended after this grant began.
          const mayBeLater = (one: GrantRecord) =>
            one.serial >= grant.serial || (!conflict(one.mode, grant.mode) && endedGrants(observed).includes(one));
          const failed = observed.ledger.grants.filter(
            (one) =>
              one.lock === lock && (one.end?.why === 'expired' || one.end?.why === 'operator') && !mayBeLater(one),
          );
          return firstViolation(failed, (one) => {
            const { client: other, end } = one;
            const chosen = observed.own.expected.delays.find(({ op }) => isGrantOf(op, one));
            const delay = lockDelayOf(observed.cluster, chosen?.delay);
            const passed = world.now - end!.at;
            return passed < Math.floor(delay * (1 - MOST_DRIFT)) ? { client, lock, other, passed, delay } : null;
          });
        }),
      ),
    ),
  ),

  GenerationRises: where(
    grants,
    always(FILES, (_moment, _was, observed) =>
      firstViolation(begunGrants(observed), ({ client, lock, mode, token, serial }) => {
        const earlier = observed.ledger.grants.filter((one) => one.lock === lock && one.serial < serial);
        const [before, free] = [earlier.at(-1)?.token, earlier.every(({ end }) => end !== null)];
        // A replica may apply several entries in one step, so a reader that left in this step may have left after this
        // one joined.
        const mayJoin =
          mode === 'shared' && endedGrants(observed).some((one) => one.lock === lock && one.mode === mode);
        const right = before == null || token === before + Number(free) || (mayJoin && token === before);
        return right ? null : { client, lock, token, before, free };
      }),
    ),
  ),

  SequencerTrue: guaranteedUnless(
    CLOCKS,
    where(
      (moment) => notesOf(moment, 'sequencer-checked').length > 0,
      always(LOCKS, (moment, _was, observed) =>
        firstViolation(notesOf(moment, 'sequencer-checked'), (checked) => {
          const { file, generation, shared, valid } = checked;
          const fits = ({ lock, token, mode }: GrantRecord) =>
            lock === file && token === generation && shared === (mode === 'shared');
          // The only replica of a cell may begin or end a grant in the same step.
          if ([...begunGrants(observed), ...endedGrants(observed)].some(fits)) return null;
          const held = observed.ledger.grants.some((grant) => grant.end === null && fits(grant));
          return valid === held ? null : { node: moment.node!, file, generation, valid };
        }),
      ),
    ),
  ),

  AccessChecked: guaranteedUnless(
    CLOCKS,
    where(
      (_moment, _was, { own }) => own.expected.denied.length > 0,
      always(FILES, (moment, _was, observed) =>
        firstViolation(observed.own.expected.denied, ({ client, op, command, lacks }) => {
          const reply = moment.effects.find((effect) => effect.type === 'reply' && effect.op === op);
          if (reply?.type !== 'reply' || reply.outcome !== 'ok') return null;
          // A read may come from the cache, which is only valid during a lease.
          if (command.op === 'get' && hasLostSession(client, moment.world, observed)) return null;
          const used = command.op === 'open' ? (reply.result as string).split(' ') : [NEEDS[command.op]];
          const right = lacks.find((one) => used.includes(one));
          return right === undefined ? null : { client, file: command.lock, right };
        }),
      ),
    ),
  ),

  EphemeralKept: where(
    (moment) => notesOf(moment, 'deletes-ephemeral').length > 0,
    always(FAIL_OVERS, (moment, _was, { cluster, own }) =>
      firstViolation(notesOf(moment, 'deletes-ephemeral'), ({ file, instance }) => {
        const { world, node } = moment;
        // A former master's proposals have no effect.
        if (serverOf(world.nodes[node!])?.local.epoch !== own.epoch) return null;
        const client = cluster.clients.find(
          (id) =>
            handleOf(world, id, file)?.instance === instance && libraryOf(world, id)!.session! in own.database.sessions,
        );
        return client === undefined ? null : { node: node!, client, file };
      }),
    ),
  ),

  EphemeralDeleted: applicableUnless(
    DISTURBANCES,
    timed(FILES, ({ world }, _was, { own, cluster }) =>
      firstViolation(own.expected.unused, ({ file, since }) =>
        // A crashed client's session lasts for up to two leases, and an unresponsive cache can add one more.
        world.now - since > 3 * longestLease(cluster) + 2 * PROMPT ? { file, waited: world.now - since } : null,
      ),
    ),
  ),

  PromptEvents: applicableUnless(
    DISTURBANCES,
    timed(EVENTS, ({ world }, _was, { own }) =>
      firstViolation(own.expected.untold, ({ client, file, since }) =>
        world.now - since > PROMPT ? { client, file, waited: world.now - since } : null,
      ),
    ),
  ),

  JeopardyPassed: sometimes(SESSIONS, (moment) =>
    notesOf(moment, 'safe-again').length > 0 ? { client: moment.node! } : null,
  ),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;

export const CHUBBY_PROPERTIES = propertiesFromTable(PROPERTIES, {
  PromptInvalidation: {
    meetsDeadline: ({ choice, world }, was, observed) =>
      choice?.type === 'deliver' && pendingInvalidations(world, observed) < pendingInvalidations(was, observed),
  },
  EphemeralDeleted: {
    meetsDeadline: (_moment, _was, { own }, before) =>
      before.own.expected.unused.some(({ file }) => !ephemeralFiles(own.database).includes(file)),
  },
  PromptEvents: {
    meetsDeadline: (moment, _was, _observed, { own }) =>
      own.expected.untold.length > 0 && notesOf(moment, 'event-received').length > 0,
  },
});

function pendingInvalidations(world: World, observed: Observed): number {
  const sessions = Object.values(masterIn(world, observed)?.local.sessions ?? {});
  return sessions.flatMap(({ events }) => events).filter(({ kind, file }) => kind === undefined && file != null).length;
}

/** Whether an operator may have ended the session that the client is still using. */
function hasLostSession(client: NodeId, world: World, observed: Observed): boolean {
  const session = libraryOf(world, client)?.session ?? '';
  return !(session in observed.own.database.sessions) && latestDisturbance(observed, ['operator']) !== null;
}
