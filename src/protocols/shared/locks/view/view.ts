/** Builds a lock service's view from the shared view, the service's additions and the view of its log. */
import type { LegendEntry, LegendMark, View } from '#model/view.ts';
import type { GroupView } from '#protocols/shared/kit/view/group.ts';
import type { LockObserved, ServiceChecker } from '#protocols/shared/locks/verify/observed.ts';
import { logProjection } from '#protocols/shared/locks/log.ts';
import { isLogMessage } from '#protocols/shared/locks/node/replicated.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/shared/locks/node/service.ts';
import type { LockStrings } from '#protocols/shared/locks/strings/en.ts';
import { messageViews } from './messages.ts';
import { nodeView } from './nodes.ts';
import { lockPanel } from './panels.ts';
import type { Scene } from './scene.ts';
import type { ServiceView } from './service-view.ts';

type Types = ServiceTypes;

export function lockView(
  service: ServiceView,
  checker: ServiceChecker,
  log: GroupView<unknown, unknown, unknown, unknown> | undefined,
  { view: strings }: LockStrings,
  properties: Scene['properties'],
): View<StateOf<Types>, MessageOf<Types>, DiskOf<Types>, LockObserved> {
  const ownMessage = messageViews(service, strings);
  const usual = Object.entries(strings.legend).map(([mark, text]) => ({ mark: mark as LegendMark, text }));
  const legend: readonly LegendEntry[] = [...usual, ...(log?.legend ?? []), ...(service.legend ?? [])];
  return {
    node(record) {
      const member = log === undefined ? null : logProjection.record(record);
      return nodeView(record, member === null ? null : log!.node(member), service, strings);
    },
    message: (message) => (isLogMessage(message) ? log!.message(message.message) : ownMessage(message)),
    panels: (moment, observed, _run, spanMs, _topics, failures = []) => [
      lockPanel({ moment, observed, failures, service, checker, properties, strings: strings.picture }, spanMs),
      ...(service.panels?.(moment, observed) ?? []),
      ...(log === undefined ? [] : [log.logs(logProjection.moment(moment), observed.log)]),
    ],
    legend: [...new Map(legend.map((entry) => [entry.mark, entry])).values()],
    ...(log && { decision: (fact) => log.decision(fact) }),
  };
}
